import type { JSX } from 'preact';
import type { AnsweredQuestion, Passage } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown, Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { CommandList, FileListing } from './listings.tsx';
import { anchorOf, type Medium } from './medium.ts';

interface PassageProps {
  readonly lessonId: string;
  readonly number: number;
  readonly passage: Passage;
  readonly medium: Medium;
}

/** One step: what it says, what one does in it, and what that shows. */
export function PassageSection({ lessonId, number, passage, medium: { Picture, startAt } }: PassageProps): JSX.Element {
  const {
    id,
    kind,
    title,
    body,
    task,
    values,
    commands,
    questions,
    hints,
    picture,
    figures = [],
    files = [],
  } = passage;
  const images = new Map(figures.map((figure) => [figure.path, <Picture key={figure.path} {...figure} />]));
  return (
    <section id={anchorOf(lessonId, id)} class={kind}>
      {startAt && number > 1 && (
        <button
          type="button"
          class="link start-here"
          aria-label={`${translate('Start here')}: ${title}`}
          onClick={() => startAt(id)}
        >
          {translate('Start here')}
        </button>
      )}
      <h2 tabIndex={-1}>
        <span class="ordinal">{number}</span> {title}
      </h2>
      {passage.isOptional && <p class="muted">{translate('Optional step')}</p>}
      <Markdown text={body} images={images} />
      {kind === 'quiz' && picture && <Picture {...picture} />}
      {files.map((file) => (
        <FileListing key={file.path} anchor={anchorOf(lessonId, file.path)} {...file} />
      ))}
      <Box look="task" title={translate('Task')} text={task} />
      <CommandList commands={commands.map((run, index) => ({ run, ...passage.outputs?.[index] }))} />
      {values.map(({ name, text }) => (
        <p key={name} class="muted">
          {passage.outputs && `${translate('Example value')} `}
          <code>{name}</code>: <InlineMarkdown text={text} />
        </p>
      ))}
      {hints.length > 0 && (
        <details>
          <summary>{translate('Hints and solution')}</summary>
          <Markdown text={hints.join('\n\n')} />
        </details>
      )}
      <Box look="result" title={translate('A possible answer')} text={passage.answer} />
      {questions.map((question, index) => (
        <Question key={index} {...question} />
      ))}
      {kind === 'quiz' ? (
        <Markdown text={passage.result} />
      ) : (
        <Box look="result" title={translate('What this shows')} text={passage.result} />
      )}
      {kind !== 'quiz' && picture && <Picture {...picture} />}
      <Box look="today" title={translate('Then and now')} text={passage.today} />
      {passage.notes.map((note) => (
        <div key={note.id} id={anchorOf(lessonId, note.id)} class="side-note" role="note">
          <h3 tabIndex={-1}>
            <span class="muted">{translate('Good to know')} · </span>
            <InlineMarkdown text={note.title} />
          </h3>
          <Markdown text={note.body} />
        </div>
      ))}
    </section>
  );
}

const Box = ({ look, title, text }: Readonly<Record<'look' | 'title' | 'text', string>>) =>
  text === '' ? null : (
    <div class={`box ${look}`}>
      <h3>{title}</h3>
      <Markdown text={text} />
    </div>
  );

const Question = ({ text, options }: AnsweredQuestion) => (
  <div class="question">
    <Markdown text={text} />
    <ul>
      {options.map((option, index) => (
        <li key={index} class={option.isRight ? 'right' : undefined}>
          <span class="verdict">{option.isRight ? translate('Right answer') : translate('Wrong answer')}</span>{' '}
          <div>
            <InlineMarkdown text={option.text} />
            <div class="muted">
              <InlineMarkdown text={option.reply} />
            </div>
          </div>
        </li>
      ))}
    </ul>
  </div>
);
