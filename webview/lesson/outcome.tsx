import type { JSX } from 'preact';
import type { LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { StatusIcon } from './status-icon.tsx';

/** Says that the lesson is complete, or with it the chapter or the core path. It is pinned above the next action. */
export function Outcome({ lesson: { title, chapter, corePath } }: { readonly lesson: LessonView }): JSX.Element {
  const lessons = corePath ?? chapter?.lessons ?? [];
  const doneCount = lessons.filter(({ isDone }) => isDone).length;
  const isChapterDone = chapter !== undefined && doneCount === lessons.length;
  const part = corePath ? translate('Core path') : chapter?.title;
  const partDone = corePath ? translate('Core path complete') : translate('Chapter complete');
  return (
    <section
      class={isChapterDone && !corePath ? 'outcome right chapter' : 'outcome right'}
      data-pin="outcome"
      role="status"
    >
      <StatusIcon status="right" />
      <div>
        <h2>{isChapterDone ? partDone : translate('Lesson complete')}</h2>
        <p>{part ? translate('{0} · {1} of {2} lessons done', part, doneCount, lessons.length) : title}</p>
        {corePath && <p>{translate('Your app is deployed. Go on, or pick a topic in the course map.')}</p>}
      </div>
      {!corePath && (
        <ol aria-hidden="true">
          {lessons.map((each, index) => (
            <li key={index} class={each.isDone ? 'done' : undefined} title={each.title} />
          ))}
        </ol>
      )}
    </section>
  );
}
