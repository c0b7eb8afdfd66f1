import type { JSX } from 'preact';
import type { LessonLink, ReadPanelMessage, ReadView } from '../../src/editor/protocol/index.ts';
import type { PassageLink } from '../shared/passage-link.ts';
import { Picture } from '../shared/picture.tsx';
import { Term } from '../shared/term.tsx';
import { translate } from '../shared/translate.ts';
import { LessonArticle } from './lesson-article.tsx';
import { TermList } from './listings.tsx';

interface ReadPageProps extends ReadView {
  post(message: ReadPanelMessage): void;
}

/** A lesson to read, below a bar that stays in sight. */
export function ReadPage({
  lesson,
  part,
  previous,
  next,
  variants,
  canReplay,
  missingNeeds,
  post,
}: ReadPageProps): JSX.Element {
  const linkTo = ({ id }: LessonLink, text: string) => (
    <button key={id} type="button" class="link" onClick={() => post({ type: 'readLesson', lessonId: id })}>
      {text}
    </button>
  );
  const read = (link: PassageLink): void => post({ type: 'readLesson', ...link });
  const startAt = (stepId: string): void => post({ type: 'openLesson', lessonId: lesson.id, stepId });
  return (
    <>
      <header>
        <span class="muted">{lesson.title}</span>
        {variants.map((variant) => linkTo(variant, translate('{0} version', variant.title)))}
        <button type="button" class="link" onClick={() => post({ type: 'openCourse' })}>
          {translate('Course Map')}
        </button>
        {missingNeeds === undefined && (
          <button
            type="button"
            class="button primary"
            onClick={() => post({ type: 'openLesson', lessonId: lesson.id })}
          >
            {translate('Take this lesson')}
          </button>
        )}
      </header>
      {missingNeeds && (
        <p class="missing-needs" role="note">
          {missingNeeds}
        </p>
      )}
      <main key={lesson.id} class="book">
        <LessonArticle
          lesson={lesson}
          part={part}
          medium={{ Picture, Term, read, startAt: canReplay ? startAt : undefined }}
        >
          {lesson.terms.length > 0 && (
            <section>
              <h2>{translate('Terms in this lesson')}</h2>
              <TermList terms={lesson.terms} />
            </section>
          )}
          <nav class="neighbours" aria-label={translate('Recommended order')}>
            {previous ? linkTo(previous, translate('Previous lesson · {0}', previous.title)) : <span />}
            {next && linkTo(next, translate('Next lesson · {0}', next.title))}
          </nav>
        </LessonArticle>
      </main>
    </>
  );
}
