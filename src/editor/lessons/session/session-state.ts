import { type Message, shortText } from '../../../base/index.ts';
import { withFailedRequests } from '../checks/request.ts';
import type { LessonCheck } from '../check-table.ts';
import type { Baseline, CheckResult } from '../lesson-check.ts';
import type { Lesson, LessonStep } from '../lesson.ts';
import { isAtFinish, isHalfBuilt, withNewStepsReopened } from '../progress/new-steps.ts';
import { withoutObservations } from '../progress/observations.ts';
import type { LessonProgress } from '../progress/progress.ts';
import type { ProjectState } from '../project.ts';
import { doneStepsOf } from '../progress/readings.ts';
import { personalLesson, shownStepOf } from '../progress/step-goals.ts';
import type { Damage } from '../damage/find-damage.ts';
import { commandsAfterRestart } from './restart-commands.ts';

const terminalLinesMax = 100;
/** The progress stores only the start of a longer line, such as a pasted file. No command of a lesson is as long. */
const terminalLineLengthMax = 4000;

/** The state of a lesson that the panel shows. */
export interface LessonState {
  /** With the learner's own values in it. */
  readonly lesson: Lesson;
  readonly progress: LessonProgress;
  /** The step that the learner looks at. */
  readonly step: LessonStep;
  /** The results of this step's checks, by check id. Empty for a step that is done. */
  readonly results: ReadonlyMap<string, CheckResult>;
  /**
   * Checks wait until the scene is set, because its objects would count as new. An Error says why it is not.
   * lost: what the learner has made in earlier steps is gone, so the lesson has to start over.
   * restarted: the lab has restarted, and the step waits for its `afterRestart` commands.
   */
  readonly scene: 'setting' | 'set' | 'lost' | 'restarted' | Error;
  /** What the scene waits for after a restart of the lab. canSkip: `resume` would end the wait. */
  readonly wait?: { readonly what: Message; readonly canSkip: boolean } | undefined;
  /** What the step needs, and was deleted. */
  readonly damage?: Damage | undefined;
  /** The first added step that has lost its tick, because its objects are gone. */
  readonly reopenedStep?: string | undefined;
  /** The step in which the learner had begun to type when the lab restarted. The restart may have undone that work. */
  readonly interruptedStep?: string | undefined;
  readonly project?: ProjectState | undefined;
  /** True while the ports of the computer in the step's commands may still change. */
  readonly isChoosingPorts?: boolean;
  /** A port that was taken during this step, and the one that the lesson offers in its place. */
  readonly replacedPort?: { readonly id: string; readonly taken: number; readonly offered: number } | undefined;
}

/** All that a session knows. Only `reduce` changes it. */
export interface SessionState extends Omit<LessonState, 'scene' | 'project' | 'isChoosingPorts'> {
  /** unused: the learner only looks back at a finished lesson. */
  readonly scene: 'unused' | 'setting' | 'set' | 'lost' | Error;
  /** When the running lab has started. */
  readonly labStartTime?: string | undefined;
  /** True once the learner has started the step's `afterRestart` commands. */
  readonly hasAcceptedCommands?: boolean;
}

/** All that can happen to a session. */
export type SessionEvent =
  | { readonly type: 'sceneRequested' }
  | { readonly type: 'sceneSet'; readonly sceneId: string; readonly labStartTime: string | undefined }
  | { readonly type: 'sceneFailed'; readonly error: Error }
  | { readonly type: 'waitChanged'; readonly wait: LessonState['wait'] }
  | { readonly type: 'damageChanged'; readonly damage: Damage | undefined }
  | { readonly type: 'commandsAccepted' }
  | { readonly type: 'stepOpened'; readonly progress: LessonProgress }
  | { readonly type: 'progressChanged'; readonly progress: LessonProgress }
  | { readonly type: 'lineStarted'; readonly line: string; readonly isAwaited: boolean }
  | { readonly type: 'lineEnded'; readonly line: string }
  | { readonly type: 'commandFailed'; readonly check: LessonCheck; readonly requestKeys: readonly string[] }
  | { readonly type: 'evaluated'; readonly progress: LessonProgress; readonly results: LessonState['results'] }
  | { readonly type: 'portChanged'; readonly id: string; readonly port: number; readonly taken: number | undefined }
  | { readonly type: 'portsReviewed' }
  | { readonly type: 'textsChanged' }
  | { readonly type: 'projectChanged' };

/** How the parts of a session read and change its state. */
export interface SessionStore {
  state(): SessionState;
  dispatch(event: SessionEvent): void;
}

/** The state of a lesson whose cluster does not run. */
export function stateWithoutCluster(lesson: Lesson, stored: LessonProgress): LessonState {
  const doneSteps = doneStepsOf(lesson, stored);
  const progress = doneSteps === stored.doneSteps ? stored : { ...stored, doneSteps };
  const filled = personalLesson(lesson, progress);
  return { lesson: filled, progress, step: shownStepOf(filled, progress), results: new Map(), scene: 'set' };
}

/** The state after an event. template: the lesson without the learner's values. */
export function reduce(template: Lesson, state: SessionState, event: SessionEvent): SessionState {
  const next = { ...state, ...changesOf(state, event) };
  if (next.progress === state.progress && event.type !== 'textsChanged') return next;
  const hasSameValues = next.progress.values === state.progress.values;
  const stored = hasSameValues ? next.progress : withoutObservations(next.progress);
  const { lesson, step, progress } = stateWithoutCluster(template, stored);
  return { ...next, lesson, step, progress };
}

function changesOf(state: SessionState, event: SessionEvent): Partial<SessionState> {
  switch (event.type) {
    case 'sceneRequested':
      return { scene: 'setting', wait: undefined, damage: undefined };
    case 'sceneSet': {
      const { sceneId, labStartTime } = event;
      const entered = enterScene(state.lesson, state.progress, sceneId, labStartTime);
      const changes = { results: new Map(), labStartTime, reopenedStep: undefined, ...entered };
      if (!isResuming({ ...state, ...changes })) return { ...changes, wait: undefined, interruptedStep: undefined };
      // The wait stays until the step's own follow, or the panel would hide the step for a moment.
      return { ...changes, interruptedStep: entered.progress.terminalLines?.length ? state.step.id : undefined };
    }
    case 'sceneFailed':
      return { results: new Map(), scene: event.error, wait: undefined };
    case 'waitChanged':
      return { wait: event.wait };
    case 'damageChanged':
      return { damage: event.damage };
    case 'commandsAccepted':
      return { hasAcceptedCommands: true };
    case 'stepOpened': {
      // In a finished lesson, only an optional step can have missed the scene.
      const isUnused = state.scene === 'lost' && isAtFinish(state.lesson, event.progress);
      return {
        results: new Map(),
        progress: event.progress.terminalLines ? { ...event.progress, terminalLines: undefined } : event.progress,
        replacedPort: undefined,
        damage: undefined,
        ...(state.scene === 'set' && { wait: undefined }),
        ...(isUnused && { scene: 'unused' }),
      };
    }
    case 'progressChanged':
      return { progress: event.progress };
    case 'lineStarted': {
      const line = shortText(event.line, terminalLineLengthMax);
      const started = { line, isAwaited: event.isAwaited, isAfterTick: isShownStepDone(state) };
      const earlier = state.progress.terminalLines ?? [];
      // What is typed after the tick must not push out the solution.
      const dropped = Math.max(
        0,
        earlier.findIndex(({ isAfterTick }) => isAfterTick),
      );
      const terminalLines = [...(earlier.length < terminalLinesMax ? earlier : earlier.toSpliced(dropped, 1)), started];
      return { progress: { ...state.progress, terminalLines } };
    }
    case 'lineEnded': {
      const line = shortText(event.line, terminalLineLengthMax);
      const terminalLines = state.progress.terminalLines?.map((one) =>
        one.line === line ? { ...one, isAwaited: false } : one,
      );
      return terminalLines ? { progress: { ...state.progress, terminalLines } } : {};
    }
    case 'commandFailed':
      return { progress: withoutRequests(state, event.check, event.requestKeys) };
    case 'evaluated':
      return { progress: event.progress, results: event.results };
    case 'portChanged': {
      const { id, port, taken } = event;
      const ofOtherPort = state.replacedPort?.id === id ? undefined : state.replacedPort;
      return {
        progress: { ...state.progress, values: { ...state.progress.values, [id]: String(port) } },
        replacedPort: taken === undefined ? ofOtherPort : { id, taken, offered: port },
      };
    }
    case 'portsReviewed':
    case 'textsChanged':
    case 'projectChanged':
      return {};
  }
}

/** True if the shown step is done. */
export const isShownStepDone = ({ step, progress }: SessionState): boolean => progress.doneSteps.includes(step.id);

/** The baseline of the shown step, if it has one yet. */
export const baselineOf = ({ step, progress: { baseline } }: SessionState): Baseline | undefined =>
  baseline?.stepId === step.id ? baseline.value : undefined;

/** True if the lab has restarted since the learner last worked on the lesson. */
export const hasRestarted = (progress: LessonProgress, labStartTime: string | undefined): boolean =>
  progress.labStartTime !== undefined && labStartTime !== undefined && progress.labStartTime !== labStartTime;

/** True while the shown step has to be taken over a restart of the lab. A reading leaves that to the next step. */
export const isResuming = (state: SessionState): boolean =>
  state.scene === 'set' &&
  state.step.type !== 'read' &&
  hasRestarted(state.progress, state.labStartTime) &&
  !isShownStepDone(state);

/** The scene as the panel shows it. */
export function shownSceneOf(state: SessionState): LessonState['scene'] {
  if (!isResuming(state)) return state.scene === 'unused' ? 'set' : state.scene;
  return commandsAfterRestart(state).length > 0 && !state.hasAcceptedCommands ? 'restarted' : 'setting';
}

/** The progress in which a check does not count some requests. The same progress if its step is no longer open. */
function withoutRequests(
  { step, progress }: SessionState,
  check: LessonCheck,
  keys: readonly string[],
): LessonProgress {
  const { baseline } = progress;
  if (baseline?.stepId !== step.id || !step.checks.some(({ id }) => id === check.id)) return progress;
  return { ...progress, baseline: { ...baseline, value: withFailedRequests(baseline.value, check.id, keys) } };
}

/** What becomes of the progress when the scene with this id is set. */
function enterScene(
  lesson: Lesson,
  progress: LessonProgress,
  sceneId: string,
  labStartTime: string | undefined,
): Pick<SessionState, 'scene' | 'progress' | 'reopenedStep'> {
  const isOther = (progress.sceneId ?? sceneId) !== sceneId;
  const isAfterCleanUp = progress.isCleanedUp && isAtFinish(lesson, progress);
  // Only the learner's own clean-up opens done steps again.
  const revisions = new Set(isAfterCleanUp ? [0] : lesson.steps.map(({ added }) => added));
  if (isOther && [...revisions].some((revision) => isHalfBuilt(lesson, progress, revision)))
    return { scene: 'lost', progress };
  if (isOther || isAfterCleanUp) {
    const reopened = withNewStepsReopened(lesson, progress);
    return {
      scene: 'set',
      progress: {
        ...reopened,
        isCleanedUp: false,
        sceneId,
        labStartTime,
        baseline: undefined,
        inventory: undefined,
        terminalLines: undefined,
        runCounts: undefined,
        solvedStep: undefined,
      },
      reopenedStep: reopened === progress ? undefined : reopened.shownStep,
    };
  }
  if (progress.sceneId === sceneId && progress.labStartTime !== undefined) return { scene: 'set', progress };
  return { scene: 'set', progress: { ...progress, sceneId, labStartTime } };
}
