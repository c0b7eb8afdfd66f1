/** What the lesson's page has for a puzzle, a task and the mock exam. */
import type { JSX } from 'preact';
import type { ExamView, ExerciseView, LessonPanelMessage, LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { type ButtonsProps, HintButton, leadLabels } from './footer.tsx';
import { PostButton, usePost } from './post.tsx';

/** From here on, a screen reader hears each minute. */
const lastMinutes = 5;

/** An exercise's code, or an exam's clock and tasks. */
export function ExerciseHeader({ lesson: { id, exercise, exam } }: { readonly lesson: LessonView }): JSX.Element {
  return (
    <header>
      <div class="facts">
        {exam === undefined ? (
          <span>
            {translate('Code')} <span class="code">{exercise?.code}</span>{' '}
            <PostButton name="copy" look="plain" label={translate('Copy the code')} message={{ type: 'copyCode' }}>
              {translate('Copy')}
            </PostButton>
          </span>
        ) : (
          <span class="clock" role="timer" aria-live={exam.minutesLeft <= lastMinutes ? 'polite' : 'off'}>
            {translate('Mock exam: {0} min left', exam.minutesLeft)}
          </span>
        )}
        <PostButton look="plain" message={{ type: 'openPractice' }}>
          {translate('Practise')}
        </PostButton>
        <PostButton name="reset" look="plain" message={{ type: 'reset' }}>
          {translate('Start over')}
        </PostButton>
      </div>
      {exam && <ExamTasks exam={exam} lessonId={id} />}
    </header>
  );
}

interface ExamProps {
  readonly exam: ExamView;
  /** The task that is shown. */
  readonly lessonId: string;
}

function ExamTasks({ exam, lessonId: shown }: ExamProps): JSX.Element {
  const post = usePost();
  return (
    <ol class="exam-tasks" aria-label={translate('Tasks')}>
      {exam.tasks.map(({ lessonId, isSolved }, index) => (
        <li key={lessonId}>
          <button
            type="button"
            aria-label={`${translate('Task')} ${index + 1}, ${isSolved ? translate('solved') : translate('not solved')}`}
            aria-current={lessonId === shown ? 'step' : undefined}
            onClick={() => post({ type: 'openExamTask', lessonId })}
          >
            {index + 1}
            {isSolved && <span class="solved">✓</span>}
          </button>
        </li>
      ))}
    </ol>
  );
}

/** The buttons to the lessons that explain an exercise. */
export const ExerciseLessons = ({ lessons }: Pick<ExerciseView, 'lessons'>): JSX.Element => (
  <>
    {lessons.map(({ id, title, step }) => (
      <p key={id}>
        <PostButton name="lesson" message={{ type: 'readLesson', lessonId: id, step }}>
          {translate('The lesson that explains it · {0}', title)}
        </PostButton>
      </p>
    ))}
  </>
);

/** Hint and Next. An exercise can be left at any time, also one whose scene can't be set. */
export function ExerciseButtons({ lesson, offersHint, readOn, goOn }: Omit<ButtonsProps, 'showsSummary'>): JSX.Element {
  const { step, exercise, obstacle } = lesson;
  const post = usePost();
  const isFromCourse = exercise?.wayBack !== undefined;
  const another = exercise?.kind === 'task' ? translate('Next task') : translate('Next puzzle');
  const leave = isFromCourse ? translate('Back to the course') : step.isDone ? another : translate('Skip');
  return (
    <div class={isFromCourse ? 'slots for-exercise to-course' : 'slots for-exercise'}>
      <LeadButton readOn={readOn} />
      {obstacle === undefined && <HintButton step={step} isOffered={offersHint} />}
      <button
        type="button"
        class={step.isDone ? 'button primary' : 'button'}
        data-focus="next"
        onClick={step.isDone ? goOn : () => post(messageToLeave(exercise))}
      >
        {step.isDone && readOn.below ? leadLabels.rest() : leave}
      </button>
    </div>
  );
}

/** What leaves an exercise: for the course if it came from there, and otherwise for another one. */
export function messageToLeave(exercise: ExerciseView | undefined): LessonPanelMessage {
  const wayBack = exercise?.wayBack;
  if (wayBack === undefined) return { type: 'nextExercise' };
  return wayBack === 'map' ? { type: 'openCourse' } : { type: 'openLesson', lessonId: wayBack.id };
}

/** It never takes the place of Skip, where one click too many would leave the exercise. */
const LeadButton = ({ readOn: { below, leadToNext } }: Pick<ButtonsProps, 'readOn'>): JSX.Element | null =>
  below === undefined || below === 'rest' ? null : (
    <button type="button" class="button primary" data-focus="lead" onClick={leadToNext}>
      {leadLabels[below]()}
    </button>
  );

/** Next leads to the following task that is not solved, and from the last one back to those that were skipped. */
export function ExamButtons({
  exam: { tasks },
  lessonId,
  readOn,
}: ExamProps & Pick<ButtonsProps, 'readOn'>): JSX.Element {
  const at = tasks.findIndex((task) => task.lessonId === lessonId);
  const next = [...tasks.slice(at + 1), ...tasks.slice(0, at)].find(({ isSolved }) => !isSolved);
  const isSolved = tasks[at]?.isSolved === true;
  return (
    <div class="slots for-exam">
      <PostButton name="end" look={isSolved && !next ? 'button primary' : 'button'} message={{ type: 'endExam' }}>
        {translate('End the exam')}
      </PostButton>
      <LeadButton readOn={readOn} />
      {next && (
        <PostButton
          name="next"
          look={isSolved ? 'button primary' : 'button'}
          message={{ type: 'openExamTask', lessonId: next.lessonId }}
        >
          {isSolved ? translate('Next task') : translate('Skip')}
        </PostButton>
      )}
    </div>
  );
}
