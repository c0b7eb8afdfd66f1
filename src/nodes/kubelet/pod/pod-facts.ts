import {
  type Container,
  type ContainerStateTerminated,
  type ContainerUser,
  defaultGraceSeconds,
  formatTime,
  type Pod,
  type PodSpec,
} from '../../../kubernetes/api/index.ts';
import type { Backoff } from './crash-and-pull-backoff.ts';

/**
 * init: must finish before the next one starts. sidecar: an init container with restartPolicy Always. ephemeral: added
 * by kubectl debug.
 */
export type ContainerKind = 'init' | 'sidecar' | 'main' | 'ephemeral';

/** One run of a container, as the runtime reported it. */
export interface ContainerRun {
  readonly containerId: string;
  readonly image: string;
  readonly imageId: string;
  /** The program for which the image is only a placeholder. */
  readonly placeholder?: string | undefined;
  readonly user?: ContainerUser | undefined;
  readonly startedAtMs: number;
  readonly finishedAtMs?: number;
  readonly exitCode?: number;
  readonly reason?: string;
  readonly message?: string;
}

export type ContainerPhase =
  | { readonly type: 'waiting'; readonly reason?: string; readonly message?: string }
  | { readonly type: 'running'; readonly run: ContainerRun; readonly ignoresStop?: true }
  | { readonly type: 'exited'; readonly run: ContainerRun };

/** What the worker knows of one container. Only the worker changes it. */
export interface ContainerFacts {
  readonly name: string;
  readonly kind: ContainerKind;
  phase: ContainerPhase;
  /** The run before the one that `phase` describes. */
  last: ContainerStateTerminated | undefined;
  /** The newest run, which may have ended. */
  newestRun: ContainerRun | undefined;
  restartCount: number;
  /** True if the container has run before, so that the next start is a restart. */
  hasRun: boolean;
  /** The restart count of the start that is in progress. */
  attempt: number;
  operation: 'none' | 'starting' | 'stopping';
  /** Results of the probes. True if the container has no such probe. */
  ready: boolean;
  started: boolean;
  backoff: Backoff | undefined;
  /** True if the container must not start before the next trustChanged. */
  isHeldBack: boolean;
  /** The image of the newest start, as the pod named it. Undefined before this kubelet's first start. */
  image: string | undefined;
  /** True if the container was stopped for a new image or size. It then starts again, whatever the restartPolicy says. */
  isReplaced: boolean;
  /** The container must not start before this time. */
  retryAtMs: number | undefined;
  /** The grace period of a stop that was already requested. */
  stopGraceMs: number | undefined;
}

/** Everything that is known of one pod. Its status is made from this. */
export interface PodFacts {
  readonly pod: Pod;
  /** The spec whose requests and limits the node has granted. */
  readonly allocated: PodSpec;
  /** Why the node has no room for a resize now. */
  readonly deferral: string | undefined;
  readonly containers: readonly ContainerFacts[];
  readonly startMs: number;
  readonly hostIp: string;
  readonly podIp: string | undefined;
  readonly sandboxReady: boolean;
  /** True if all containers have ended and none will start again. */
  readonly isTerminal: boolean;
  /** Set if the kubelet itself ended the pod, e.g. DeadlineExceeded. isDisruption: the node is the cause, not the pod. */
  readonly failure: { readonly reason: string; readonly message: string; readonly isDisruption?: boolean } | undefined;
}

/** The containers of a pod, in the order in which they start. */
export function containersOf(pod: Pod): readonly { readonly spec: Container; readonly kind: ContainerKind }[] {
  return [
    ...(pod.spec.initContainers ?? []).map((spec) => ({
      spec,
      kind: spec.restartPolicy === 'Always' ? ('sidecar' as const) : ('init' as const),
    })),
    ...pod.spec.containers.map((spec) => ({ spec, kind: 'main' as const })),
    ...(pod.spec.ephemeralContainers ?? []).map((spec) => ({ spec, kind: 'ephemeral' as const })),
  ];
}

/** Finds a container's spec by name, for containers of any kind. */
export function containerSpec(pod: Pod, name: string): Container | undefined {
  const hasName = (container: Container) => container.name === name;
  return (
    pod.spec.containers.find(hasName) ??
    pod.spec.initContainers?.find(hasName) ??
    pod.spec.ephemeralContainers?.find(hasName)
  );
}

/** The fieldPath of events about a container. Kubernetes: pkg/kubelet/container, fieldPath. */
export function containerFieldPath(pod: Pod, name: string): string {
  if (pod.spec.containers.some((container) => container.name === name)) return `spec.containers{${name}}`;
  return pod.spec.initContainers?.some((container) => container.name === name) === true
    ? `spec.initContainers{${name}}`
    : `spec.ephemeralContainers{${name}}`;
}

/** Shows a run that has ended as a container state. */
export function terminatedState(run: ContainerRun): ContainerStateTerminated {
  return {
    exitCode: run.exitCode ?? 0,
    reason: run.reason ?? (run.exitCode === 0 ? 'Completed' : 'Error'),
    ...(run.message === undefined || run.message === '' ? {} : { message: run.message }),
    startedAt: formatTime(run.startedAtMs),
    finishedAt: formatTime(run.finishedAtMs ?? run.startedAtMs),
    containerID: `drydock://${run.containerId}`,
  };
}

/** How long the containers of a pod may take to end. */
export const graceSecondsOf = (pod: Pod): number => pod.spec.terminationGracePeriodSeconds ?? defaultGraceSeconds;

/** The facts of a container that has never run. */
export function newContainer(spec: Container, kind: ContainerFacts['kind']): ContainerFacts {
  return {
    name: spec.name,
    kind,
    phase: { type: 'waiting' },
    last: undefined,
    newestRun: undefined,
    restartCount: 0,
    hasRun: false,
    attempt: 0,
    operation: 'none',
    ready: spec.readinessProbe === undefined,
    started: spec.startupProbe === undefined,
    backoff: undefined,
    isHeldBack: false,
    image: undefined,
    isReplaced: false,
    retryAtMs: undefined,
    stopGraceMs: undefined,
  };
}

/**
 * A container gets at least this time to end, after its preStop hook or its wait for other containers.
 * Kubernetes: minimumGracePeriodInSeconds.
 */
export const graceMsMin: number = 2_000;
