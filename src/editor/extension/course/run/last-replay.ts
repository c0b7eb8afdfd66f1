import type { Lesson, ReplayTarget } from '../../../lessons/index.ts';
import type { ReplayEntry, ReplayView } from '../../../protocol/index.ts';

/** What a run knows of its latest replay. */
export interface LastReplay {
  readonly target: ReplayTarget;
  /** The step that the player has reached. */
  stepId?: string;
  entries?: readonly ReplayEntry[];
  error?: string | undefined;
  /** The folder that has the learner's own files. */
  backup: string | undefined;
  /** True once the learner has started a command. It may have put their own data into the lab. */
  hasCommandRun: boolean;
  /** The commands that the replay has started in the learner's terminal. */
  restartedLines?: readonly string[];
}

/** What the page shows of a replay. One that is done is shown only with its step. */
export function toReplayView(
  { target, stepId, entries = [], error, backup }: LastReplay,
  phase: ReplayView['phase'],
  { steps }: Lesson,
  shownStepId: string,
): ReplayView | undefined {
  if (phase === 'done' && target.stepId !== shownStepId) return undefined;
  const stepCount = steps.findIndex(({ id }) => id === target.stepId) + (target.isShown ? 1 : 0);
  const reached = steps.find(({ id }) => id === stepId);
  return {
    ...{ phase, target, entries, error, stepCount, backup },
    doneCount: reached === undefined ? 0 : steps.indexOf(reached),
    reached: reached && { id: reached.id, title: reached.title },
  };
}
