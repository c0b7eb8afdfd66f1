import type { Message } from '../../../../base/index.ts';
import type {
  AppliedObject,
  ScenarioKey,
  ScenarioRecord,
  TrialTarget,
  Weakness,
} from '../../../../formats/messages/index.ts';
import type { Pod } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import type { Clock } from '../../../../platform/index.ts';

/** One way to disturb an app. It begins with a calm app under traffic, and may be run several times. */
export interface Scenario {
  readonly key: ScenarioKey;
  /** A rejection ends the trial as "could not be tried". Use a MessageError to say why. */
  run(context: ScenarioContext): Promise<ScenarioOutcome>;
}

/** What one run of a scenario works with. Its waits reject when the trial is cancelled, and at their deadline. */
export interface ScenarioContext {
  readonly client: Client;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly targets: readonly TrialTarget[];
  /** For limits: it stands still while the computer sleeps or stalls. */
  readonly awakeMs: number;
  /** As a watch shows them: with those that are stopping, and without those that have ended. */
  podsOf(workload: AppliedObject): readonly Pod[];
  /** Adds what the trial does now to the record, and returns its time there. */
  act(title: Message): number;
  /** `awaited` says what has not happened, should the deadline pass. */
  waitUntil(holds: () => boolean | Promise<boolean>, awaited: Message): Promise<void>;
  /**
   * Waits until no pod is stopping, all are ready and listen, and requests are answered. Resolves with nothing then, or
   * else with the workloads that will not get there by themselves. It reads the lab afresh, so call it right after a write.
   */
  awaitCalm(): Promise<readonly Trouble[]>;
  /** The record so far. */
  read(): ScenarioRecord;
  /** Ends the traffic, and resolves with the whole record. Judge by this one. */
  finish(): Promise<ScenarioRecord>;
  /** Registers what undoes a change. It runs after the weaknesses are explained. Broken pods are replaced anyway. */
  onCleanUp(undo: () => Promise<unknown>): void;
}

/** A workload that does not become calm, and the uids of its pods that show it. */
export interface Trouble {
  readonly workload: AppliedObject;
  readonly pods: readonly string[];
}

/** What one run of a scenario has measured. */
export interface ScenarioOutcome {
  readonly weaknesses: readonly Weakness[];
  /** Weaknesses that a busy computer could have caused too. They count only if they recur in each repetition. */
  readonly doubts?: readonly Weakness[];
  readonly notes: readonly Message[];
  /** Set if the lack of a weakness shows nothing. The notes say why. */
  readonly isUntried?: boolean;
}
