// What a trial measures. All times are milliseconds since the start of their scenario.
import type { Message } from '../../base/index.ts';
import { type AppliedObject, isSameObject } from './applied-sources.ts';

/** Names a scenario. It stays the same from one trial of a project to the next. */
export type ScenarioKey =
  /** outage: a backing service is taken away. data: a database's pod is replaced. */
  | { readonly kind: 'rollout' | 'outage' | 'data'; readonly workload: AppliedObject }
  /** Each node of the project's pods in turn. */
  | { readonly kind: 'drain' };

/** True if two keys name one scenario. */
export const isSameScenario = (a: ScenarioKey, b: ScenarioKey): boolean =>
  a.kind === b.kind && (a.kind === 'drain' || b.kind === 'drain' || isSameObject(a.workload, b.workload));

/** Where a trial sends requests. */
export interface TrialTarget {
  readonly url: string;
  /** The Service, Ingress or HTTPRoute. */
  readonly object?: AppliedObject | undefined;
  /** Those whose pods answer. */
  readonly workloads: readonly AppliedObject[];
}

/** All that was seen during a scenario. */
export interface ScenarioRecord {
  readonly key: ScenarioKey;
  readonly durationMs: number;
  /** In the order in which they were sent. */
  readonly requests: readonly RequestRecord[];
  readonly pods: readonly PodRecord[];
  /** What the trial itself did, such as `Drain node-2`. */
  readonly actions: readonly { readonly atMs: number; readonly title: Message }[];
  /** From then on, a service is away on purpose, so lost requests are expected. */
  readonly expectedSinceMs?: number | undefined;
}

/** One GET on a new connection. */
export interface RequestRecord {
  /** An index of the trial's targets. */
  readonly target: number;
  readonly atMs: number;
  readonly durationMs: number;
  /** The status of the response, or why there was none. */
  readonly result: number | RequestFailure;
  readonly isLost: boolean;
  /** The uid of the pod that it was routed to, also behind an Ingress. Absent if there was none, or it is unknown. */
  readonly pod?: string | undefined;
}

/** cut: the connection has ended before the whole response came. */
export type RequestFailure = 'unknown-host' | 'refused' | 'cut' | 'timeout';

/** The life of one of the project's pods. */
export interface PodRecord {
  readonly uid: string;
  readonly name: string;
  readonly workload: AppliedObject;
  readonly node?: string | undefined;
  /** In the order of their times. Those from before the scenario that still hold have the time 0. */
  readonly events: readonly PodEvent[];
}

/** A change in a pod's life. */
export interface PodEvent {
  readonly type: PodEventType;
  readonly atMs: number;
  /** Where it is about one container. */
  readonly container?: string | undefined;
  /** Of `listening` and `closed`, which come once for each port. */
  readonly port?: number | undefined;
  /** Of `exited` and `killed`. */
  readonly exitCode?: number | undefined;
  /** Of `killed`: PID 1 has had no handler for the stop signal. */
  readonly isSignalIgnored?: boolean | undefined;
}

/** In the order of a usual life. */
export type PodEventType =
  | 'created'
  | 'started'
  /** It has opened a port that a Service leads to. */
  | 'listening'
  | 'ready'
  /** The network sends it a Service's requests. */
  | 'routed'
  | 'unready'
  /** It was deleted or evicted, and its grace period has begun. */
  | 'deleting'
  /** A container has got its stop signal, after its preStop hook. */
  | 'signalled'
  /** The end of `listening`. */
  | 'closed'
  | 'unrouted'
  /** A container has ended by itself, also after its stop signal or for lack of memory. */
  | 'exited'
  /** A container was killed at the end of the grace period. */
  | 'killed'
  /** The kubelet begins to stop a container because a probe failed. No `exited` or `killed` follows. */
  | 'probe-restart'
  | 'gone';

/** What fails a scenario. It is measured, and never taken from a manifest. */
export type Weakness = { readonly workload: AppliedObject } & (
  | {
      readonly type: 'lost-requests';
      readonly lost: number;
      readonly sent: number;
      /** How long requests were being lost. */
      readonly durationMs: number;
      /** The lost ones, also those to callers of the workload. Without them, no cause can be found. */
      readonly requests?: readonly RequestRecord[];
    }
  /** The rollout or the drain can't end. `pods` has the uids of those that block it. */
  | { readonly type: 'stuck'; readonly pods: readonly string[]; readonly node?: string | undefined }
  | { readonly type: 'killed'; readonly pods: readonly string[]; readonly afterMs: number }
  /** `workload` is the caller of the backing service that was away. */
  | { readonly type: 'crashed' | 'probe-restart' | 'no-recovery'; readonly pods: readonly string[] }
  /** The marker in this folder of the database is gone. */
  | { readonly type: 'data-lost'; readonly container: string; readonly folder: string }
);
