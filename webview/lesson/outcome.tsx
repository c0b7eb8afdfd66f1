import type { JSX } from 'preact';
import type { LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { StatusIcon } from './status-icon.tsx';

/** Says that the lesson is complete, or with it the whole chapter. It is pinned above the next action. */
export function Outcome({ lesson: { title, chapter } }: { readonly lesson: LessonView }): JSX.Element {
  const lessons = chapter?.lessons ?? [];
  const doneCount = lessons.filter(({ isDone }) => isDone).length;
  const isChapterDone = chapter !== undefined && doneCount === lessons.length;
  return (
    <section class={isChapterDone ? 'outcome right chapter' : 'outcome right'} role="status">
      <StatusIcon status="right" />
      <div>
        <h2>{isChapterDone ? translate('Chapter complete') : translate('Lesson complete')}</h2>
        <p>{chapter ? translate('{0} · {1} of {2} lessons done', chapter.title, doneCount, lessons.length) : title}</p>
      </div>
      <ol aria-hidden="true">
        {lessons.map((each, index) => (
          <li key={index} class={each.isDone ? 'done' : undefined} title={each.title} />
        ))}
      </ol>
    </section>
  );
}
