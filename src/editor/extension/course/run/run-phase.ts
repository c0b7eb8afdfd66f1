import type { DisposableStore } from '../../../../base/index.ts';
import type { Lesson, ReplayTarget } from '../../../lessons/index.ts';
import type { Clearing } from './run-tools.ts';
import type { LabSession } from '../../cluster/connection/session.ts';

/** What a run does now. `own` has the phase's listeners and work, and ends with it. */
export type RunPhase<Live> = { readonly own: DisposableStore } & (
  | { readonly name: 'closed' }
  /** An earlier session, replay or deletion has not ended yet. */
  | { readonly name: 'ending' }
  /** The lab is starting, or stopped. */
  | { readonly name: 'waitingForLab' }
  /** lab: the connection that the session uses. */
  | { readonly name: 'live'; readonly live: Live; readonly lab: LabSession }
  /** hadLab: the rebuild has begun, and the lab was not stopped then. */
  | { readonly name: 'replaying'; readonly abort: AbortController; hadLab: boolean }
  /** Another window replays, or its result has not arrived here. */
  | { readonly name: 'replayingElsewhere' }
  /** A replay has failed, or was cancelled or killed. */
  | { readonly name: 'halfBuilt' }
  | { readonly name: 'clearing' }
);

/** All that can happen to a run. */
export type RunEvent =
  // From the learner
  | { readonly type: 'opened' }
  | { readonly type: 'noteWritten'; readonly note: string }
  | { readonly type: 'sceneAsked' }
  | { readonly type: 'replayAgreed'; readonly target: ReplayTarget; readonly followsReplay: boolean }
  | { readonly type: 'replayCancelled' }
  | { readonly type: 'clearAsked'; readonly clearing: Clearing }
  | { readonly type: 'closed' }
  // From the window
  | { readonly type: 'pageLoaded' }
  | { readonly type: 'labChanged'; readonly isStopping: boolean }
  | { readonly type: 'lessonChanged'; readonly lesson: Lesson }
  | { readonly type: 'progressReplaced' }
  | { readonly type: 'windowFocused' }
  // From the work of a phase
  | { readonly type: 'sessionChanged' }
  | { readonly type: 'replayReported' }
  | { readonly type: 'earlierWorkEnded' }
  | { readonly type: 'replayEnded'; readonly failure: { readonly error: unknown } | undefined }
  | { readonly type: 'otherReplayEnded' }
  | { readonly type: 'cleared' };
