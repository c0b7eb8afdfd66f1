import type { Message } from '../../base/index.ts';
import {
  type MessageOf,
  parseCount,
  parseMessage,
  type ScenarioKey,
  type ScenarioRecord,
  type ScenarioResult,
  type TrialResult,
  type TrialTarget,
  type Weakness,
} from '../../formats/messages/index.ts';
import { fromEveryPanel, type PanelInit } from './panel.ts';

export {
  isSameObject,
  type PodEventType,
  type PodRecord,
  type RequestRecord,
  type ScenarioRecord,
  type TrialTarget,
  type Weakness,
} from '../../formats/messages/index.ts';

/** partial: the scenario that was repeated has not failed, and the others have no result, or an old one. */
export type TrialStatus = TrialResult['verdict'] | 'running' | 'stopping' | 'partial';

/** Why a result is old. edit: a fix has changed the files since. repeat: another scenario was tried again since. */
export type Staleness = 'edit' | 'repeat';

/** All that the panel shows besides the scenarios. Its strings are in the user's language. */
export interface TrialView {
  readonly project: string;
  readonly status: TrialStatus;
  /** What the trial does outside its scenarios. */
  readonly step?: string | undefined;
  /** `place` is `FILE:LINE`. */
  readonly problem?: { readonly reason: string; readonly place?: string | undefined } | undefined;
  /** Only for a project over the limit: the names of the workloads that the user has chosen. */
  readonly workloads?: readonly string[] | undefined;
  /** The index of the scenario that was last tried alone. */
  readonly repeated?: number | undefined;
  /** Why the fix of a scenario was not made. */
  readonly refusal?: { readonly scenario: number; readonly reason: string } | undefined;
  readonly notes: readonly Message[];
}

/** A scenario, with its result or its record so far. */
export interface ScenarioView {
  readonly key: ScenarioKey;
  /** The trial has ended during a scenario that is `stopped`, and before one that is `not-run`. */
  readonly state: ScenarioResult['verdict'] | 'waiting' | 'running' | 'stopped' | 'not-run';
  readonly staleness?: Staleness | undefined;
  /** Those that the record's requests refer to. */
  readonly targets: readonly TrialTarget[];
  readonly record?: ScenarioRecord | undefined;
  readonly findings: readonly FindingView[];
  readonly notes: readonly Message[];
  /** The measurements of the try before this one, if that has failed. */
  readonly before: readonly Message[];
  /** The lost requests of that try and of this one, if both have sent some. */
  readonly lost?: { readonly before: number; readonly after: number } | undefined;
}

/** A finding. It has no fix if its result is old. */
export interface FindingView {
  readonly weakness: Weakness;
  readonly measurement: Message;
  readonly sentence?: Message | undefined;
  readonly advice?: Message | undefined;
  /** `FILE:LINE` */
  readonly place?: string | undefined;
  readonly lessonTitle?: string | undefined;
  readonly fix?: FixView | undefined;
}

/** What a fix would edit. */
export interface FixView {
  readonly title: Message;
  /** Each line begins with a space, `-` or `+`. */
  readonly hunks: readonly { readonly place: string; readonly lines: readonly string[] }[];
  readonly sideEffects: readonly Message[];
}

/** Extension → trial panel. A record may have thousands of requests, so a scenario that has not changed is null. */
export type TrialHostMessage =
  | Pick<PanelInit, 'type' | 'language' | 'strings'>
  | { readonly type: 'trial'; readonly trial: TrialView; readonly scenarios: readonly (ScenarioView | null)[] };

const ofFinding = { scenario: parseCount, finding: parseCount };

const fromPanel = {
  ...fromEveryPanel,
  stop: {},
  runAll: {},
  chooseWorkloads: {},
  showOutput: {},
  openProblem: {},
  tryAgain: { scenario: parseCount },
  fix: ofFinding,
  openPlace: ofFinding,
  learn: ofFinding,
};

/** Trial panel → extension. */
export type TrialPanelMessage = MessageOf<typeof fromPanel>;

/** Checks a message from the trial panel. Throws ProtocolError. */
export const parseTrialPanelMessage = (message: unknown): TrialPanelMessage => parseMessage(fromPanel, message);
