import type { ComponentChildren, JSX } from 'preact';
import type { BookLesson, LessonSummaryView } from '../../src/editor/protocol/index.ts';
import { LinkButton, Markdown, type RenderLink, RenderLinkContext } from '../shared/markdown.tsx';
import { parsePassageLink } from '../shared/passage-link.ts';
import { translate } from '../shared/translate.ts';
import { CommandList, FileListing } from './listings.tsx';
import { anchorOf, type Medium } from './medium.ts';
import { PassageSection } from './passage.tsx';

interface ArticleProps {
  readonly lesson: BookLesson;
  /** The title of its part of the course. */
  readonly part: string;
  readonly medium: Medium;
  /** The address that opens the lesson in a lab. */
  readonly labUrl?: string | undefined;
  /** What follows the summary. */
  readonly children?: ComponentChildren;
}

/** No step can have this id. */
const summaryId = '_summary';

/** A whole lesson with its table of contents. */
export function LessonArticle({ lesson, part, medium, labUrl, children }: ArticleProps): JSX.Element {
  const { id, title, description, minutes, passages, summary, problems, isBrokenCluster } = lesson;
  return (
    <RenderLinkContext.Provider value={linksIn(lesson, medium)}>
      <article id={anchorOf(id)}>
        <div class="opening">
          <p class="muted">{`${part} · ${translate('{0} min', minutes)}`}</p>
          <h1 tabIndex={-1}>{title}</h1>
          <Markdown text={description} />
          {labUrl !== undefined && (
            <p class="to-lab">
              <a href={labUrl}>{translate('Take this lesson in the lab')}</a>
            </p>
          )}
        </div>
        {passages.length > 1 && <Contents lesson={lesson} />}
        <div class="passages">
          {problems.map((problem) => (
            <p key={problem} class="box">
              {translate('A part of this lesson can’t be shown: {0}', problem)}
            </p>
          ))}
          {passages.map((passage, index) => (
            <PassageSection key={passage.id} lessonId={id} number={index + 1} passage={passage} medium={medium} />
          ))}
          {isBrokenCluster && (
            <p class="box">{translate('Only the symptom is told here. Take the lesson to find the cause.')}</p>
          )}
          {summary && <Summary anchor={anchorOf(id, summaryId)} {...summary} />}
          {children}
        </div>
      </article>
    </RenderLinkContext.Provider>
  );
}

/** A link leads to a term, to a passage, to a file on this page, or to an https address. All others are plain text. */
function linksIn({ id, terms, passages }: BookLesson, { Term, read }: Medium): RenderLink {
  return (target, words) => {
    const term = terms.find((each) => target === `term:${each.id}`);
    if (term !== undefined) return <Term term={term}>{words}</Term>;
    const link = parsePassageLink(target);
    if (link !== undefined) {
      if (read === undefined || link.lessonId === id)
        return <a href={`#${anchorOf(link.lessonId, link.step)}`}>{words}</a>;
      return <LinkButton onClick={() => read(link)}>{words}</LinkButton>;
    }
    const file = passages.flatMap(({ files = [] }) => files).find(({ path }) => path === target.split('#')[0]);
    if (file !== undefined) return <a href={`#${anchorOf(id, file.path)}`}>{words}</a>;
    return target.startsWith('https://') ? <a href={target}>{words}</a> : <span>{words}</span>;
  };
}

const Contents = ({ lesson: { id, passages, summary } }: Pick<ArticleProps, 'lesson'>) => (
  <nav class="contents" aria-label={translate('Steps')}>
    <ol>
      {passages.map((passage) => (
        <li key={passage.id} class={passage.kind}>
          <a href={`#${anchorOf(id, passage.id)}`}>{passage.title}</a>
        </li>
      ))}
      {summary && (
        <li class="unnumbered">
          <a href={`#${anchorOf(id, summaryId)}`}>{translate('Summary')}</a>
        </li>
      )}
    </ol>
  </nav>
);

const Summary = ({
  anchor,
  definition,
  atWork,
  file,
  commands,
  page,
}: LessonSummaryView & { readonly anchor: string }) => (
  <section id={anchor}>
    <h2 tabIndex={-1}>{translate('Summary')}</h2>
    <Markdown text={definition} />
    <h3>{translate('At work')}</h3>
    <Markdown text={atWork} />
    {file && <FileListing path={file.name} content={file.content} />}
    <CommandList commands={commands} />
    {page !== undefined && (
      <p class="muted">
        {translate('Official documentation')}: <a href={page}>{page}</a>
      </p>
    )}
  </section>
);
