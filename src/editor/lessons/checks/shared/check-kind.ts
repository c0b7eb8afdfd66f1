import type { Message } from '../../../../base/index.ts';
import type { KubernetesObject, Pod, RequestTrace } from '../../../../kubernetes/api/index.ts';
import type { Client } from '../../../../kubernetes/client/index.ts';
import type { ClusterView, LessonReach, SlotReader } from './cluster-view.ts';
import type { BaseCheck, CheckResult, LessonKind, LessonResource } from '../../lesson-check.ts';
import type { Place } from '../../place.ts';

/** All that the engine knows about one kind of check. Only `fields`, `parse` and `evaluate` are required. */
export interface CheckKind<Check extends BaseCheck> extends CheckSyntax<Check> {
  /** Other ways to write such a check, by their first field. */
  readonly shorthands?: Readonly<Record<string, CheckSyntax<Check>>>;
  /** The evaluator of CEL is loaded before the first evaluation. */
  readonly needsCel?: true;
  /** The kinds of objects that the check reads from the view. Each change of one evaluates the check again. */
  watch?(check: Check): readonly LessonKind[];

  /** Asks for what no watch shows, and stores it in the context. If it rejects, the next poll tries again. */
  poll?(check: Check, context: PollContext): Promise<unknown>;
  /** True if the check needs a timer. Default: if the kind has `poll`. */
  needsPolling?(check: Check): boolean;
  /** Each poll collects these pods' lines with this text, for `view.logLines`. */
  logSearch?(check: Check, view: ClusterView): { readonly pods: readonly Pod[]; readonly text: string };
  /** The learner's app notices a poll, so there is none while the check waits for an earlier one. */
  readonly reachesApp?: true;
  /** A step's answers must have been true together, so they count only if a second poll gives this one again. */
  readonly isPolledTwice?: true;

  /** What exists when the step begins: names, or a count. Stored progress has it, so its format must never change. */
  baseline?(check: Check, view: ClusterView): readonly string[] | number;
  /** For a check with `after`: the baseline's new count after each evaluation. */
  recount?(check: Check, view: ClusterView, before: number, isDue: boolean): number;
  /**
   * For evidence that a restart of the lab erases or makes: a passed check stays passed, and others get a new baseline.
   * resetUnlessAwaited: once its `after` has passed, the restart itself may pass the check.
   */
  readonly onRestart?: 'reset' | 'resetUnlessAwaited';
  /** True if the check is about something that has happened. It keeps its tick when the evidence is gone. */
  isObservation?(check: Check): boolean;

  /** Decides whether the check passes now, and says what is missing. It sends no request. */
  evaluate(check: Check, view: ClusterView, context: StepContext): CheckResult;
  /** For a kind whose `evaluate` gives no sentence: names the wrong field in a `do` step. */
  explain?(check: Check, view: ClusterView): Message | undefined;
  /** Replaces "Checking…" for a result that has no other sentence. It must not give a cause away. */
  describeUnmet?(check: Check, view: ClusterView, isPending: boolean): CheckResult | undefined;

  /** What the learner has to create or change. With it, a mistyped name is pointed out, and `inOrder` is allowed. */
  target?(check: Check): LessonResource | undefined;
  /** What has to exist for the check to pass, besides its target. If the learner deletes it, the panel says so. */
  needs?(check: Check): readonly LessonResource[];
  /** The URL or the line of a shell that it sends. It needs the Services and ports in there. */
  calls?(check: Check): string;
  /** What the check asks the learner to delete. */
  removes?(check: Check): readonly LessonResource[];
  /** The objects that `inOrder` judges. Default: the target's. */
  work?(check: Check, view: ClusterView): readonly KubernetesObject[];
  /** The graph points at the target. */
  readonly isPointedAt?: true;
  /** Lets an `ask` take its value from the cluster. The check has `slot` in place of that value. */
  slotReader?(check: Check): SlotReader | undefined;
}

/** How a check is written in lesson.yaml. */
export interface CheckSyntax<Check extends BaseCheck> {
  /** The fields besides the one that names the kind, and those that all checks have. */
  readonly fields: readonly string[];
  /** Reads the check's mapping. `place.fail` reports a mistake with its line. */
  parse(place: Place): Goal<Check>;
}

/** A check without the fields that all checks have. */
export type Goal<Check> = Omit<Check, keyof BaseCheck> & { readonly namespace?: string };

/** What a poll may use, and where it stores what it finds. */
export interface PollContext {
  readonly client: Client;
  readonly reach: LessonReach;
  readonly view: ClusterView;
  /** For `view.answer`, usually by check id. It is empty at the start of each poll. */
  readonly answers: Map<string, string>;
  readonly lastAnswers: ReadonlyMap<string, string>;
  /** For `view.requests`, by check id. */
  readonly requests: Map<string, readonly RequestTrace[]>;
}

/** What an evaluation knows of its step. */
export interface StepContext {
  /** The names or the count that `baseline` has returned. */
  readonly seen: readonly string[];
  readonly counted: number;
  /** The sentence may name the wrong field, or quote an output. Otherwise finding it is the learner's job. */
  readonly tellsAnswer: boolean;
}
