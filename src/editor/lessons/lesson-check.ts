import type { Message } from '../../base/index.ts';

/** Selects objects in the cluster by name or by label. */
export interface LessonResource {
  readonly group: string;
  /** The plural in lower case, e.g. pods. */
  readonly resource: string;
  readonly name: string | undefined;
  readonly labelSelector: string | undefined;
  /** The objects are in the lesson's second cluster. */
  readonly inSecondCluster?: boolean;
}

/** A kind of objects in a cluster. */
export type LessonKind = Pick<LessonResource, 'group' | 'resource' | 'inSecondCluster'>;

/** A number, or a text with a value of the learner, such as `{{copies}}`. */
export type LessonNumber = number | string;

/** The fields that checks of all kinds have. */
export interface BaseCheck {
  readonly id: string;
  readonly text: string;
  readonly namespace: string;
  /** The id of an earlier check of the step. This one counts only while that one passes. */
  readonly after: string | undefined;
  /** With `inOrder`: the way out for work that was done before `after` passed. Such work does not count. */
  readonly ifEarly?: string;
  /** Plain text that replaces the check's own sentence about what is missing. */
  readonly unmet?: string;
}

/** What existed when a step began. With it, checks can look for what is new. */
export interface Baseline {
  /** The names of things, by check id: pods, events, restarts, or the latest request and those of failed commands. */
  readonly seen: Readonly<Record<string, readonly string[]>>;
  /** The number of matching log lines, by check id. */
  readonly logLines: Readonly<Record<string, number>>;
  /** The ids of the checks, invariants and mistakes that passed at the last evaluation. */
  readonly passed?: readonly string[];
  /** The ids of the checks that stay passed, because a restart of the lab has erased their evidence. */
  readonly carriedOver?: readonly string[];
  /** The ids of the checks that keep their ticks, whatever the cluster does. See withObservations. */
  readonly observed?: readonly string[] | undefined;
}

export interface CheckResult {
  readonly passed: boolean;
  /** The result is not known yet, so an invariant is not known to be broken. */
  readonly isPending?: true;
  /** `missing` only says what the check waits for. Nothing wrong was found. */
  readonly isWaiting?: true;
  /** The check has found no running pod to look into. `missing` says so, and the lesson's `unmet` would mislead. */
  readonly lacksPod?: true;
  /** For a check with `inOrder` whose work is done: if that came before its turn. */
  readonly order?: 'early' | 'right';
  /** Why the check has not passed. The session's host translates it. */
  readonly missing?: Message;
}
