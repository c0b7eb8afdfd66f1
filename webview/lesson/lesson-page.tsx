import type { JSX, RefObject } from 'preact';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LessonStepView, LessonView } from '../../src/editor/protocol/index.ts';
import { parsePassageLink } from '../shared/passage-link.ts';
import { type Links, LinksContext } from '../shared/markdown.tsx';
import { progressRing } from '../shared/toolkit.ts';
import { translate } from '../shared/translate.ts';
import { Checklist, hasPassedAllChecks } from './checklist.tsx';
import { ExamButtons, ExerciseButtons, ExerciseHeader, ExerciseLessons, messageToLeave } from './exercise.tsx';
import { Note } from './fields.tsx';
import { useFocusRecovery } from './focus.ts';
import {
  Buttons,
  Gaps,
  isLabWorkOpen,
  MoreButton,
  OffCoreButton,
  QuietActions,
  RetryButton,
  type Toggle,
} from './footer.tsx';
import { Header } from './header.tsx';
import { Advice, Damage } from './help.tsx';
import { MissedLessons, Notice, type Surroundings } from './notice.tsx';
import { Outcome } from './outcome.tsx';
import { usePinning } from './pinning.ts';
import { type Post, PostButton, PostContext } from './post.tsx';
import { useQuestionDisclosure } from './question.tsx';
import { ReplayNote, ReplayPage } from './replay.tsx';
import { useReadOn, useRepliesInSight } from './scrolling.ts';
import { Skip } from './skip.tsx';
import { Step } from './step.tsx';
import { Summary } from './summary.tsx';
import { VariantChoice } from './variant-choice.tsx';

/** After this time without progress, the page points to the hints. */
const offerHintMs = 60_000;
/** Or after this many tries to go on. */
const triesMax = 2;

/** All that the extension has told the page. */
export interface PageState extends Surroundings {
  readonly lesson?: LessonView;
  /** For screen readers: what has just passed. */
  readonly announcement: string;
}

interface PageProps {
  readonly state: PageState;
  readonly send: Post;
}

/** One step at a time. It stays until the learner presses Next. */
export function LessonPage({ state, send: sendRaw }: PageProps): JSX.Element {
  const { lesson } = state;
  const send: Post = (message) =>
    lesson && sendRaw({ ...message, from: { lessonId: lesson.id, stepId: lesson.step.id } });
  return (
    <>
      {lesson === undefined ? (
        <Loading />
      ) : lesson.replay !== undefined && lesson.replay.phase !== 'done' ? (
        <PostContext.Provider value={send}>
          <ReplayPage lesson={lesson} replay={lesson.replay} />
        </PostContext.Provider>
      ) : (
        <StepPage key={`${lesson.id} ${lesson.step.id}`} lesson={lesson} state={state} send={send} />
      )}
      <div class="sr-only" role="status" aria-live="polite">
        {state.announcement}
      </div>
    </>
  );
}

const Loading = () => (
  <main>
    <p class="muted loading">
      <span ref={(span) => span?.replaceChildren(progressRing())} />
      {translate('Loading')}
    </p>
  </main>
);

/** Only `main` scrolls, and its first child is the text. The warnings and the checklist are pinned as far as they fit. */
function StepPage({ lesson, state, send }: PageProps & { readonly lesson: LessonView }): JSX.Element {
  const { step, steps, obstacle, nextLesson, newStep, exercise, exam } = lesson;
  const kind = exam === undefined ? exercise?.kind : 'task';
  const main = useRef<HTMLElement>(null);
  const overflow = usePinning(main);
  const { summary, setSummaryOpen } = useSummary(main, lesson);
  const post = useRepliesInSight(main, (message) => {
    if (message.type === 'openStep' && summary !== undefined) setSummaryOpen(false);
    send(message);
  });
  const disclosure = useQuestionDisclosure(main, step);
  const readOn = useReadOn(main, step);
  const isStuck = useIsStuck(step);
  const notes = useNotes(main, lesson.note);
  /** How often the learner has pressed Next before the step was done. */
  const [tries, setTries] = useState(0);
  useFocusRecovery(main);

  const showsSummary = summary !== undefined;
  const goOn = ({ detail: clickCount }: MouseEvent) => {
    if (clickCount === 2) return; // the second click of a double click may land on the next page
    if (readOn.leadToNext()) return;
    if (!disclosure.isShown && hasPassedAllChecks(step)) return disclosure.request();
    if (!step.isDone) return setTries(tries + 1);
    if (exercise !== undefined) post(messageToLeave(exercise));
    else if (step.id !== steps.at(-1)?.id) post({ type: 'next' });
    else if (lesson.summary !== undefined && !showsSummary) setSummaryOpen(true);
    else if (nextLesson !== undefined) post({ type: 'openLesson', lessonId: (lesson.nextCoreLesson ?? nextLesson).id });
  };
  const isLastPage = step.id === steps.at(-1)?.id && (showsSummary || lesson.summary === undefined);
  const isHeldUp = tries > 0 && !step.isDone;
  const offersHint = (isStuck || tries >= triesMax) && step.type !== 'predict';
  const canRetry = lesson.wayOut === 'replay' && isLabWorkOpen(step);
  const showsStep = obstacle === undefined && !showsSummary;
  const showsChecks = showsStep && step.checks.length > 0;
  const isLesson = obstacle === undefined && kind === undefined;
  const isComplete = isLesson && isLastPage && step.isDone;
  const readable = kind === undefined ? lesson.id : undefined;
  const notice = (
    <Notice {...state} obstacle={obstacle} wait={lesson.wait} labWarning={lesson.labWarning} readable={readable} />
  );
  return (
    <PostContext.Provider value={post}>
      <LinksContext.Provider value={linksOf(step, post)}>
        {kind === undefined ? <Header lesson={lesson} /> : <ExerciseHeader lesson={lesson} />}
        <main ref={main} class={kind && 'exercise'}>
          <div class={step.type === 'read' ? 'reading' : step.type}>
            {kind !== undefined && lesson.hasOwnLab && (
              <p class="own-lab">
                {translate('This is a throw-away lab. Yours is untouched, and is back when you close the exercise.')}
              </p>
            )}
            {kind === undefined && newStep && (
              <PostButton look="link" message={{ type: 'openStep', stepId: newStep.id }}>
                {translate('New since you finished: {0}', newStep.title)}
              </PostButton>
            )}
            <MissedLessons {...lesson} />
            {obstacle !== undefined && notice}
            <VariantChoice lesson={lesson} />
            {showsStep && <ReplayNote lesson={lesson} />}
            {obstacle === undefined &&
              (showsSummary ? <Summary {...summary} /> : <Step {...{ step, kind, canRetry, disclosure }} />)}
            {obstacle === undefined && exercise && <ExerciseLessons lessons={exercise.lessons} />}
            {lesson.isInLessonLab && step.id === steps[0]?.id && step.checks.length === 0 && (
              <p class="own-lab">
                {translate(
                  'This lesson runs in a separate lab. Yours is untouched, and is back when you close the lesson.',
                )}
              </p>
            )}
          </div>
          <div class="warnings">
            <Damage {...lesson} />
            {obstacle === undefined && notice}
            {showsStep && <Advice step={step} canRetry={canRetry} />}
          </div>
          {showsChecks && (
            <Checklist checks={step.checks} isHeldUp={isHeldUp} blocksNext={isLesson && !step.isDone}>
              <MoreButton {...overflow} />
            </Checklist>
          )}
          {isComplete && <Outcome lesson={lesson} />}
          {isComplete && <OffCoreButton lesson={lesson} />}
          {!showsChecks && overflow.state !== 'none' && (
            <p class="caption alone" data-pin="caption">
              <MoreButton {...overflow} />
            </p>
          )}
          {isLesson && <Gaps step={step} isHeldUp={isHeldUp} />}
          <div class="page-end">
            {isLesson && <QuietActions lesson={lesson} notes={notes} />}
            {obstacle?.button !== undefined && <RetryButton lesson={lesson} />}
            {obstacle === undefined && <Note note={lesson.note} isOpen={notes.isOpen} />}
          </div>
        </main>
        <footer>
          {obstacle !== undefined && kind === undefined && (
            <div class="slots">
              <Skip lesson={lesson} />
            </div>
          )}
          {exam && <ExamButtons exam={exam} lessonId={lesson.id} readOn={readOn} />}
          {exercise && <ExerciseButtons {...{ lesson, offersHint, readOn, goOn }} />}
          {isLesson && <Buttons {...{ lesson, offersHint, readOn, showsSummary, goOn }} />}
        </footer>
      </LinksContext.Provider>
    </PostContext.Provider>
  );
}

/** The summary is a page after the last step. `summary` is undefined while that page is not open. */
function useSummary(main: RefObject<HTMLElement | null>, lesson: LessonView) {
  /** Undefined until the learner turns the page. */
  const [isOpen, setSummaryOpen] = useState<boolean>();
  useLayoutEffect(() => {
    if (isOpen === undefined) return;
    main.current?.querySelector('h1')?.focus({ preventScroll: true });
    main.current?.scrollTo(0, 0);
  }, [isOpen]);
  // A lesson with one step keeps its page when it starts over.
  useLayoutEffect(() => setSummaryOpen(undefined), [lesson.step.isDone]);
  return { summary: isOpen === true ? lesson.summary : undefined, setSummaryOpen };
}

/** True when no check has passed and no hint was opened for a while. */
function useIsStuck({ checks, hints }: LessonStepView): boolean {
  const [isStuck, setStuck] = useState(false);
  useEffect(() => {
    setStuck(false);
    const timer = setTimeout(() => setStuck(true), offerHintMs);
    return () => clearTimeout(timer);
  }, [checks.filter(({ isPassed }) => isPassed).length, hints.length]);
  return isStuck;
}

/** Notes that have a text are open. When the learner opens them, they get the focus. */
function useNotes(main: RefObject<HTMLElement | null>, note: string): Toggle {
  const [choice, setChoice] = useState<boolean>();
  const [wasFilled] = useState(note !== '');
  useLayoutEffect(() => {
    if (choice === true) main.current?.querySelector<HTMLElement>('.note textarea')?.focus();
  }, [choice]);
  const isOpen = choice ?? wasFilled;
  return { isOpen, toggle: () => setChoice(!isOpen) };
}

function linksOf({ terms }: LessonStepView, post: Post): Links {
  return {
    terms,
    point: (object) => post({ type: 'point', object }),
    open(target) {
      if (target.startsWith('#')) return post({ type: 'showObject', object: target.slice(1) });
      if (/^https?:/.test(target)) return post({ type: 'openLink', url: target });
      const passage = parsePassageLink(target);
      if (passage !== undefined) return post({ type: 'readLesson', ...passage });
      const [path = '', lineWith] = target.split('#');
      post({ type: 'openFile', path, lineWith: lineWith && decodeURIComponent(lineWith) });
    },
  };
}
