import type { Message } from '../../base/index.ts';
import type { TrialName } from './trial-names.ts';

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

/** A goal of a step. The cluster's state shows if it is reached. */
export type LessonCheck = {
  readonly id: string;
  readonly text: string;
  readonly namespace: string;
  /** The id of an earlier check of the step. This one counts only while that one passes. */
  readonly after: string | undefined;
  /** With `inOrder`: the way out for work that was done before `after` passed. Such work does not count. */
  readonly ifEarly?: string;
  /** Plain text that replaces the check's own sentence about what is missing. */
  readonly unmet?: string;
} & (
  | ObjectCheck
  | { readonly kind: 'absent'; readonly resource: LessonResource }
  | PodsCheck
  /** Exactly this many endpoints of a Service are ready. port: they accept the connections to this port of it. */
  | {
      readonly kind: 'endpoints';
      readonly service: string;
      readonly ready: LessonNumber;
      readonly port?: LessonNumber;
      readonly workload?: LessonResource;
    }
  | LogsCheck
  /** A condition in the object's status has this status. */
  | {
      readonly kind: 'condition';
      readonly resource: LessonResource;
      readonly condition: string;
      readonly status: string;
    }
  | EventCheck
  /** New events have these reasons, in this order. Others may be between them. */
  | { readonly kind: 'order'; readonly reasons: readonly string[]; readonly about: string | undefined }
  /** A container of a pod with the label was restarted, and its pod is still the same. */
  | { readonly kind: 'restarts'; readonly labelSelector: string }
  /** There is a new PacketTrace with these labels, of a pod or Service in the namespace. */
  | { readonly kind: 'packet'; readonly labelSelector: string }
  | RequestCheck
  | HttpCheck
  /** The Service `prometheus` of the namespace finds at least one series for the query. */
  | { readonly kind: 'promql'; readonly query: string }
  | AccessCheck
  | AnswerCheck
  | ExecCheck
  | EnvCheck
  | CelCheck
  /** A saved file of the step has one text, and no longer another. */
  | { readonly kind: 'file'; readonly path: string; readonly contains: string; readonly lacks: string | undefined }
  /** The latest run of this trial of the project has passed. */
  | { readonly kind: 'trial'; readonly trial: TrialName }
);

/** A check of one kind. */
export type CheckOf<Kind extends LessonCheck['kind']> = LessonCheck & { readonly kind: Kind };

/** The object exists, and each path (dots, indexes as numbers) has the value. */
export interface ObjectCheck {
  readonly kind: 'object';
  readonly resource: LessonResource;
  readonly equals: ReadonlyMap<string, string | number | boolean>;
  /** Paths that must have a value. */
  readonly has: readonly string[];
  /** The largest quantity for each path, such as 256Mi. */
  readonly atMost: ReadonlyMap<string, string | number | boolean>;
}

/**
 * Exactly this many pods with the label are ready. replaced: also, all pods from the start of the step must be gone;
 * ready is then optional. none: there must be no pod with the label.
 */
export interface PodsCheck {
  readonly kind: 'pods';
  readonly labelSelector: string;
  readonly ready: LessonNumber | undefined;
  readonly replaced: boolean;
  readonly none: boolean;
  /** Only the pods that it controls count. */
  readonly workload?: LessonResource;
  /** Only the pods on this node count. */
  readonly node: string | undefined;
}

/**
 * The logs of pods with the label contain a text. grows: in more lines than at the start of the step. inEach: in the log
 * of each pod.
 */
export interface LogsCheck {
  readonly kind: 'logs';
  readonly labelSelector: string;
  readonly contains: string;
  readonly grows: boolean;
  readonly inEach: boolean;
}

/** There is a new event with this reason. about: `pods/web` or the beginning of the name, such as `pods/web-`. */
export interface EventCheck {
  readonly kind: 'event';
  readonly reason: string;
  readonly about: string | undefined;
  readonly contains: string | undefined;
}

/** A new request to the API server has all of these. */
export interface RequestCheck {
  readonly kind: 'request';
  readonly user: string | undefined;
  readonly verb: string | undefined;
  readonly resource: string | undefined;
  readonly inNamespace: string | undefined;
  readonly name: string | undefined;
  readonly labelSelector: string | undefined;
  /** The kubectl command, e.g. `kubectl describe`. Empty: kubectl has not sent the request. */
  readonly command: string | undefined;
  /** The HTTP status code of the answer. */
  readonly code: number | undefined;
  /** The request counts even if its command fails. */
  readonly mayFail: boolean;
  /** Listing the namespace's events with kubectl counts too. */
  readonly orEvents?: boolean;
}

/** An address answers. from: a pod with this label asks. Default: this machine asks. */
export interface HttpCheck {
  readonly kind: 'http';
  readonly url: string;
  readonly contains: string | undefined;
  readonly from: string | undefined;
  /** So many answers in a row must contain the text. */
  readonly times: number;
}

/** A user may do something, or may not. */
export interface AccessCheck {
  readonly kind: 'access';
  readonly user: string;
  readonly verb: string;
  readonly resource: LessonResource;
  readonly allowed: boolean;
}

/** The learner has written the value that an object has at this path. Several objects: one of their values. */
export interface AnswerCheck {
  readonly kind: 'answer';
  readonly resource: LessonResource;
  readonly path: string;
  /** The right answer, if no field has it. `path` is then empty. */
  readonly is?: string | undefined;
}

/** A line of the shell succeeds in a ready pod with a label or on a node, and prints a text. */
export interface ExecCheck {
  readonly kind: 'exec';
  readonly line: string;
  /** The node. `from` is then empty. */
  readonly ssh?: string | undefined;
  /** The name of the pod. `from` is then empty. */
  readonly pod?: string;
  readonly from: string;
  /** Default: the pod's first one. */
  readonly container: string | undefined;
  readonly contains: string;
}

/** In each selected pod, a running container has a variable. Without `is` and `sameAs`, it must not be empty. */
export interface EnvCheck extends Pick<ExecCheck, 'pod' | 'from'> {
  readonly kind: 'env';
  readonly variable: string;
  /** Default: any. */
  readonly container: string | undefined;
  readonly is: string | undefined;
  /** The ConfigMap or Secret whose `key` has the value now. */
  readonly sameAs: LessonResource | undefined;
  readonly key: string;
}

/** An expression of CEL is true. It sees what `resource` selects as `objects`, and the first of them as `object`. */
export interface CelCheck {
  readonly kind: 'cel';
  readonly expression: string;
  readonly resource: LessonResource;
  /** What it sees as `others`. */
  readonly others?: LessonResource;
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
}

export interface CheckResult {
  readonly passed: boolean;
  /** The result is not known yet, so an invariant is not known to be broken. */
  readonly isPending?: true;
  /** `missing` only says what the check waits for. Nothing wrong was found. */
  readonly isWaiting?: true;
  /** For a check with `inOrder` whose work is done: if that came before its turn. */
  readonly order?: 'early' | 'right';
  /** Why the check has not passed. The session's host translates it. */
  readonly missing?: Message;
}
