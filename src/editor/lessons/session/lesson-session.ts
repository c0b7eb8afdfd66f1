import { type Disposable, DisposableStore, Emitter, type Listen } from '../../../base/index.ts';
import { repeatAfterSleep } from '../../../platform/index.ts';
import { isApiDown } from './api-outage.ts';
import { isEndless } from '../command-line.ts';
import { withRunCounted } from '../damage/repeated-commands.ts';
import { withTypedValues } from './infer-values.ts';
import { withChoice, withCompared, withNextHint, withText } from './learner-input.ts';
import { isAtFinish, newStepsOf } from '../progress/new-steps.ts';
import { isSkippedStep, needsEarlierLab, withStepSkipped } from '../progress/optional-steps.ts';
import { untracedCommandsOf } from '../own-commands.ts';
import { PortFollower } from './port-follower.ts';
import { keepsRunningIn } from './program-input.ts';
import { type LessonProgress, noProgress } from '../progress/progress.ts';
import { Resumption } from './resumption.ts';
import type { LessonSessionOptions } from './session-options.ts';
import {
  isShownStepDone,
  type LessonState,
  reduce,
  type SessionEvent,
  type SessionState,
  type SessionStore,
  shownSceneOf,
  stateWithoutCluster,
} from './session-state.ts';
import { StepEvaluator } from './step-evaluator.ts';
import { mayOpen } from '../progress/step-goals.ts';
import type { Lesson } from '../lesson.ts';

/** A running lesson. It watches the cluster. A step that is done stays done, and stays in sight until `next`. */
export interface LessonSession extends Disposable {
  readonly state: LessonState;
  readonly onChange: Listen<LessonState>;
  choose(questionId: string, optionId: string): void;
  /** Saves what the learner writes: a value (LessonAsk), an answer (a check's id), or a sentence (''). */
  write(part: string, text: string): void;
  /** Shows the other answer beside the learner's sentence. */
  compare(): void;
  revealHint(): void;
  writeNote(text: string): void;
  /** Takes the same lesson with other texts. Its steps and checks must be the same. */
  setTexts(lesson: Lesson): void;
  /** Call these for each command of a terminal, if its shell tells them. See ExitCodeTracker. */
  commandStarted(command: string): void;
  commandEnded(command: string, exitCode: number | undefined): Promise<void>;
  /** Call this when the step's `afterRestart` commands have been started, or to skip the state's `wait`. */
  resume(): void;
  /**
   * Resolves after one whole evaluation of the shown step, with objects and answers that were read after this call, or
   * when the step is done. It waits for as long as the checks do, such as for the scene.
   */
  evaluated(): Promise<void>;
  /** Goes to the next step. Does nothing if this one is not done. */
  next(): void;
  /** Goes to the next required step. Does nothing if this one is not optional. */
  skip(): void;
  /** Opens a step if it is done, or its prerequisites are. */
  open(stepId: string): void;
  /** Deletes the lesson's objects in the cluster. The progress stays. Rejects with StatusError. */
  cleanUp(): Promise<void>;
  /** Deletes the progress and the lesson's objects in the cluster, and sets the scene again. The note stays. */
  reset(): Promise<void>;
}

/** Starts a session. Checks are evaluated when the cluster changes, and when the learner does something. */
export function startLessonSession(given: LessonSessionOptions): LessonSession {
  const options = { ...given };
  const { scene } = options;
  let state: SessionState = { ...stateWithoutCluster(options.lesson, options.progress), scene: 'unused' };
  /** Only the latest call of setScene decides. */
  let setting = new AbortController();
  const store: SessionStore = { state: () => state, dispatch };
  const disposables = new DisposableStore();
  const changed = disposables.add(new Emitter<LessonState>());
  const evaluator = disposables.add(new StepEvaluator(options, store, () => ports.follow()));
  const ports: PortFollower = disposables.add(new PortFollower(options, store, evaluator.view));
  const resumption = disposables.add(new Resumption(options, store, evaluator));
  const shownState = (): LessonState => ({
    ...state,
    scene: shownSceneOf(state),
    project: scene.project?.state,
    isChoosingPorts: ports.isChoosing,
  });

  function dispatch(event: SessionEvent): void {
    const before = state.progress;
    state = reduce(options.lesson, state, event);
    if (disposables.isDisposed) return;
    const beginsStep = event.type === 'stepOpened' || event.type === 'sceneSet';
    // Logs were searched for the old values.
    if (beginsStep || state.progress.values !== before.values) evaluator.poller.reset();
    if (event.type === 'stepOpened' || event.type === 'sceneRequested') resumption.forgetTyping();
    if (beginsStep || event.type === 'commandsAccepted' || event.type === 'sceneRequested') resumption.followStep();
    if (beginsStep) void ports.review();
    const isOnlyResult = event.type === 'evaluated' && state.progress === before;
    if (!isOnlyResult && event.type !== 'lineStarted' && event.type !== 'lineEnded') evaluator.evaluateSoon();
    changed.fire(shownState());
  }

  function save(progress: LessonProgress): void {
    if (progress !== state.progress) dispatch({ type: 'progressChanged', progress });
  }
  const saveInput = (progress: LessonProgress): void => save(evaluator.withInferredValues(progress));

  function openStep(progress: LessonProgress): void {
    if (mayOpen(state.lesson, progress.shownStep ?? '', progress)) dispatch({ type: 'stepOpened', progress });
    if ((state.scene === 'unused' || state.progress.isCleanedUp) && needsScene(state)) void setScene();
  }

  /** Never rejects: an error becomes the state of the scene. */
  async function setScene(before?: () => Promise<void>): Promise<void> {
    setting.abort();
    setting = new AbortController();
    const { signal } = setting;
    dispatch({ type: 'sceneRequested' });
    try {
      await before?.();
      const sceneId = await repeatAfterSleep(options.clock, () => scene.set(), signal);
      const isDown = state.lesson.nodes !== undefined && (await isApiDown(options.client));
      if (disposables.isDisposed) return;
      await evaluator.follow(isDown);
      const labStartTime = await resumption.waitForLab(isDown, signal);
      if (!signal.aborted) dispatch({ type: 'sceneSet', sceneId, labStartTime });
    } catch (error) {
      if (!signal.aborted)
        dispatch({ type: 'sceneFailed', error: error instanceof Error ? error : new Error(String(error)) });
    }
  }

  if (scene.project !== undefined) disposables.add(scene.project.onChange(() => dispatch({ type: 'projectChanged' })));
  if (needsScene(state)) void setScene();
  return {
    get state() {
      return shownState();
    },
    onChange: changed.event,
    choose: (questionId, optionId) => saveInput(withChoice(state.progress, state.step, questionId, optionId)),
    write: (part, text) => saveInput(withText(state.progress, state.step, part, text)),
    compare: () => saveInput(withCompared(state.progress, state.step)),
    revealHint: () => saveInput(withNextHint(state.progress, state.step)),
    writeNote: (note) => saveInput({ ...state.progress, note }),
    setTexts(lesson) {
      options.lesson = lesson;
      dispatch({ type: 'textsChanged' });
    },
    commandStarted(command) {
      const { lesson, results } = state;
      const keepsRunning = isEndless(command) || keepsRunningIn(lesson, command);
      evaluator.exitCodes.start(command, keepsRunning);
      dispatch({ type: 'lineStarted', line: command, isAwaited: !keepsRunning });
      const { progress } = state;
      resumption.commandStarted(command);
      if (!isAtFinish(lesson, progress)) void evaluator.noteCommands(untracedCommandsOf(command));
      if (!options.keepsValues) save(withTypedValues(options.lesson, progress, results, command));
      ports.commandStarted(command);
    },
    async commandEnded(command, exitCode) {
      resumption.commandEnded(command);
      dispatch({ type: 'lineEnded', line: command });
      if (exitCode === 0) save(withRunCounted(state, command));
      await Promise.all([evaluator.exitCodes.end(command, exitCode), ports.commandEnded(command, exitCode)]);
      evaluator.evaluateSoon();
    },
    evaluated: () => evaluator.evaluated(),
    resume: () =>
      shownSceneOf(state) === 'restarted' ? dispatch({ type: 'commandsAccepted' }) : resumption.skipWait(),
    next() {
      const following = followingStepId(state);
      if (following !== undefined) this.open(following);
    },
    skip: () => state.step.isOptional && openStep(withStepSkipped(state.lesson, state.progress, state.step)),
    open: (stepId) => openStep({ ...state.progress, shownStep: stepId }),
    async cleanUp() {
      await scene.clear();
      save({ ...state.progress, isCleanedUp: true });
    },
    reset: () =>
      setScene(async () => {
        await scene.clear();
        dispatch({ type: 'stepOpened', progress: { ...noProgress, note: state.progress.note } });
      }),
    dispose() {
      setting.abort();
      disposables.dispose();
    },
  };
}

/** Looking back at a finished lesson creates nothing in the cluster. */
const needsScene = (state: SessionState): boolean =>
  !isAtFinish(state.lesson, state.progress) || !isShownStepDone(state);

/** The step to which *Next* leads. Undefined while the shown one is not done, and after the last one. */
function followingStepId({ lesson, progress, step }: SessionState): string | undefined {
  if (!progress.doneSteps.includes(step.id)) return undefined;
  const [newStep] = newStepsOf(lesson, progress);
  if (step.added > 0 && newStep !== undefined) return newStep.id;
  const at = lesson.steps.indexOf(step);
  return lesson.steps.find((other, index) => {
    // An earlier step is open if the lesson has got another order since the progress was kept.
    if (index <= at) return !other.isOptional && !progress.doneSteps.includes(other.id);
    if (!mayOpen(lesson, other.id, progress)) return false;
    // One who has come back to optional steps goes on with them, unless that takes a replay.
    if (step.isOptional) return !(lesson.ownLab && needsEarlierLab(lesson, progress, other));
    return !isSkippedStep(lesson, progress, other);
  })?.id;
}
