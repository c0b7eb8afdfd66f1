import type { Message } from '../../base/index.ts';
import type { SourcePlace } from '../index.ts';
import type { AppliedObject } from './applied-sources.ts';
import type { RunEvent, RunRequest } from './run.ts';
import type { ScenarioKey, ScenarioRecord, TrialTarget, Weakness } from './trial-record.ts';

/** What a trial is started for. Like all types here it is plain JSON, and its paths are absolute. */
export interface TrialRequest {
  readonly run: RunRequest;
  /** They take the place of the targets that the trial finds, and resolve only inside its lab. */
  readonly urls?: readonly string[] | undefined;
  /** Only these workloads are disturbed, each as `NAME` or `KIND/NAME`. The whole project runs all the same. */
  readonly workloads?: readonly string[] | undefined;
  /** Only this scenario runs. */
  readonly scenario?: ScenarioKey | undefined;
  /** The same as a command line names it, such as `rollout/shop`. `runTrial` turns it into `scenario`. */
  readonly scenarioName?: string | undefined;
}

/** What a trial tells while it works. */
export type TrialEvent =
  /** Of the run that starts the project in the trial's lab. */
  | { readonly type: 'run'; readonly event: RunEvent }
  /** What the trial does outside its scenarios, such as starting its lab. */
  | { readonly type: 'step'; readonly title: Message }
  /** The calm phase is over. */
  | { readonly type: 'planned'; readonly targets: readonly TrialTarget[]; readonly scenarios: readonly ScenarioKey[] }
  /** The record of a running scenario so far. It comes at its start, and then about once a second. */
  | { readonly type: 'progress'; readonly record: ScenarioRecord }
  | { readonly type: 'scenario'; readonly result: ScenarioResult };

/** How a trial has ended. */
export interface TrialResult {
  /**
   * passed: no weakness was measured. untried: it could not be tried, and `problem` says why. A project that
   * does not start has `failed`, with a `problem` and no scenarios.
   */
  readonly verdict: 'passed' | 'failed' | 'untried' | 'cancelled';
  /** Why no scenario, or not every one, has run. */
  readonly problem?: { readonly reason: Message; readonly place?: SourcePlace | undefined } | undefined;
  /** Set if that problem is the number of workloads. */
  readonly tooMany?: TooManyWorkloads | undefined;
  readonly targets: readonly TrialTarget[];
  /** All of the project's, also those that were not chosen. Absent if it has not started. */
  readonly workloads?: readonly AppliedObject[] | undefined;
  readonly scenarios: readonly ScenarioResult[];
  /** What is simulated, what was not tried, and at the end the Pod Security level. */
  readonly notes: readonly Message[];
}

/** The workloads of a project that is too large for one trial. */
export interface TooManyWorkloads {
  /** As `TrialRequest.workloads` takes them. */
  readonly names: readonly string[];
  readonly workloadsMax: number;
}

/** One scenario with its verdict. */
export interface ScenarioResult {
  readonly record: ScenarioRecord;
  /** not-tried: it can show nothing about this workload, and `notes` say why. */
  readonly verdict: 'passed' | 'failed' | 'not-tried';
  /** At least one if it has failed, and otherwise none. */
  readonly findings: readonly Finding[];
  /** What was measured and is no weakness, such as the gap of a database with one replica. */
  readonly notes: readonly Message[];
}

/** A measurement, a cause and a line. */
export interface Finding {
  readonly weakness: Weakness;
  /** `The rollout of shop lost 61 of 215 requests in 4 s.` */
  readonly measurement: Message;
  /** Absent if it is unknown. */
  readonly cause?: FindingCause | undefined;
}

/** What Why? says about a weakness. */
export interface FindingCause {
  /** The key of its row in Why?'s causes. */
  readonly id: string;
  /** `New pods got requests 3 s before they listened.` */
  readonly sentence: Message;
  /** What the source has or lacks at `place`, and what to do. It does not repeat the place. */
  readonly advice: Message;
  /** The key of the row of remedies that the advice ends with. Absent if nothing is known to help. */
  readonly remedy?: string | undefined;
  readonly place?: SourcePlace | undefined;
  /** The step of a lesson that explains it. */
  readonly lesson?: string | undefined;
  readonly fix?: FindingFix | undefined;
}

/** Edits that a new rendering has proved. The trial itself writes no file. */
export interface FindingFix {
  readonly title: Message;
  /** Whole texts. */
  readonly edits: readonly { readonly file: string; readonly before: string; readonly after: string }[];
  /** The object that it changes or adds. */
  readonly object: AppliedObject;
  /** What else the edits change, such as other overlays. */
  readonly sideEffects: readonly Message[];
}
