import { Fragment, type JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ClassLesson, ClassView, PupilView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { sayStanding } from './class-states.ts';

/** A row, a column or a cell of the grid, by its indexes. */
export interface Selection {
  readonly pupil: number | undefined;
  readonly lesson: number | undefined;
}

interface Props {
  readonly view: ClassView;
  readonly selection: Selection;
  readonly onClose: () => void;
}

/** A dialog with the written answers and the progress of what is selected. */
export function ClassDetails({
  view,
  selection: { pupil: row = -1, lesson: column = -1 },
  onClose,
}: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const [pupil, lesson] = [view.pupils[row], view.lessons[column]];
  return (
    <dialog ref={dialog} onClose={onClose} aria-labelledby="details-title">
      <div class="row">
        <h2 id="details-title">
          <bdi>{lesson?.title ?? pupil?.name}</bdi>
        </h2>
        <button type="button" class="button" onClick={() => dialog.current?.close()}>
          {translate('Close')}
        </button>
      </div>
      {lesson ? (
        <LessonDetails lesson={lesson} column={column} pupils={pupil ? [pupil] : view.pupils} />
      ) : (
        pupil && <PupilDetails pupil={pupil} lessons={view.lessons} />
      )}
    </dialog>
  );
}

interface LessonProps {
  readonly lesson: ClassLesson;
  readonly column: number;
  readonly pupils: readonly PupilView[];
}

function LessonDetails({ lesson, column, pupils }: LessonProps): JSX.Element {
  const rows = pupils.flatMap(({ name, standings }) => {
    const standing = standings[column];
    return standing === undefined ? [] : { name, state: sayStanding(standing), answers: standing.answers };
  });
  const states = [...new Set(rows.map(({ state }) => state))].map((state): Pair => {
    const names = rows.filter((row) => row.state === state).map(({ name }) => name);
    return [`${state} (${names.length})`, names.join(', ')];
  });
  return (
    <>
      <Pairs title={translate('Progress in the lesson')} pairs={states} />
      {lesson.questions.map(({ title, text }, index) => (
        <Pairs key={index} title={title} note={text} pairs={rows.map(({ name, answers }) => [name, answers[index]])} />
      ))}
      {!rows.some(({ answers }) => answers.some(Boolean)) && <p class="muted">{translate('No written answers.')}</p>}
    </>
  );
}

function PupilDetails({ pupil, lessons }: Pick<ClassView, 'lessons'> & { readonly pupil: PupilView }): JSX.Element {
  const answers = lessons.flatMap(({ title, questions }, column) =>
    questions.map(({ text }, index): Pair => {
      const answer = pupil.standings[column]?.answers[index];
      return [title, answer && `${text}\n→ ${answer}`];
    }),
  );
  const exams = pupil.exams.map(
    ({ code = '', percent, time, tasks }): Pair => [
      `${translate('{0}% of {1} tasks, {2}', percent, tasks.length, time)}\n${code}`,
      tasks.join('\n'),
    ],
  );
  const running: readonly Pair[] = pupil.runningExam
    ? [[`${pupil.runningExam.time}\n${pupil.runningExam.code ?? ''}`, translate('under way')]]
    : [];
  const overview: readonly Pair[] = [
    [translate('Stopped at'), pupil.stops.join('\n')],
    [translate('Needed help'), pupil.skills.join('\n')],
    [translate('Latest codes'), pupil.codes.join('\n')],
  ];
  return (
    <>
      <p class="muted">{translate('Lessons done: {0}', pupil.doneCount)}</p>
      <Pairs pairs={overview} />
      <Pairs title={translate('Mock exam')} pairs={[...running, ...exams]} />
      <Pairs title={translate('Written answers')} pairs={answers} />
    </>
  );
}

type Pair = readonly [name: string, text: string | undefined];

interface PairsProps {
  readonly title?: string;
  readonly note?: string;
  readonly pairs: readonly Pair[];
}

/** A list of the pairs that have a text. Without any, it has no title either. */
export function Pairs({ title, note, pairs }: PairsProps): JSX.Element | null {
  const filled = pairs.filter(([, text]) => text);
  if (filled.length === 0) return null;
  return (
    <section>
      {title && <h3>{title}</h3>}
      {note && <p class="muted">{note}</p>}
      <dl>
        {filled.map(([name, text], index) => (
          <Fragment key={index}>
            <dt>{name}</dt>
            <dd>{text}</dd>
          </Fragment>
        ))}
      </dl>
    </section>
  );
}
