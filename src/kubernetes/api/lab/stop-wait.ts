import { type Message, message } from '../../../base/index.ts';
import type { Container, Event, Pod } from '../types.ts';
import { ignoredStopConditionPrefix } from '../well-known-labels.ts';

/** A program that has been asked to stop may take so long before Drydock explains the wait. */
export const stopQuietMs: number = 2000;

/** Why a container still runs after it was asked to stop. */
export interface StopWait {
  /** no-handler: PID 1 ignores the signal. hook: preStop or the program takes time. slow: the program does. */
  readonly cause: 'no-handler' | 'hook' | 'slow';
  readonly graceSeconds: number;
}

/** A wait of a pod's container, with the time at which it has begun. */
export interface PodStopWait extends StopWait {
  readonly askedMs: number;
}

/** What the lab's Docker engine tells the built-in client about a signal to a container. */
export type SignalNote =
  | { readonly type: 'waits'; readonly wait: StopWait }
  | { readonly type: 'ignored'; readonly signal: string }
  | { readonly type: 'simulated' };

/** With this header, the answers to stop, restart and kill may be lines of JSON, each with a SignalNote as `note`. */
export const signalNotesHeader: string = 'x-drydock-signal-notes';

/**
 * Finds a container that runs although the kubelet has begun to stop it. `events` are about this pod. In a namespace
 * that is being deleted, the kubelet can create none, so the pod's deletion stands for them.
 */
export function findStopWait(pod: Pod, events: readonly Event[], isNamespaceDeleted: boolean): PodStopWait | undefined {
  const { spec, status } = pod;
  const containers = [...spec.containers, ...(spec.initContainers ?? [])];
  const ignored = status?.conditions?.find(({ type }) => type.startsWith(ignoredStopConditionPrefix));
  if (ignored !== undefined) {
    const container = containers.find(({ name }) => ignored.type === ignoredStopConditionPrefix + name);
    const kill = container && findKill(pod, container, events);
    return { cause: 'no-handler', ...gracePeriodOf(pod, container, kill, ignored.lastTransitionTime) };
  }

  for (const container of containers) {
    if (runningSince(pod, container) === undefined) continue;
    const cause = container.lifecycle?.preStop === undefined ? 'slow' : 'hook';
    const deletion = isNamespaceDeleted ? deletionPeriodOf(pod) : undefined;
    if (deletion !== undefined) return { cause, ...deletion };
    const kill = findKill(pod, container, events);
    if (kill !== undefined) return { cause, ...gracePeriodOf(pod, container, kill, kill.lastTimestamp) };
  }
  return undefined;
}

/** How long a deleted pod, or one that the kubelet stops, may take to end. */
export function podGraceSeconds({ metadata, spec }: Pod): number {
  return metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30;
}

type GracePeriod = Omit<PodStopWait, 'cause'>;

/** The kubelet's words for a restart after a probe: "Container web failed liveness probe, will be restarted". */
const failedProbePattern = / failed (liveness|startup) probe/;

/** A probe that has failed may have a grace period of its own. A deletion can only shorten that. */
function gracePeriodOf(pod: Pod, container: Container | undefined, kill: Event | undefined, askedAt = ''): GracePeriod {
  const askedMs = Date.parse(askedAt);
  const kind = failedProbePattern.exec(kill?.message ?? '')?.[1];
  const probe = kind === 'liveness' ? container?.livenessProbe : container?.startupProbe;
  const graceSeconds = kind === undefined ? undefined : probe?.terminationGracePeriodSeconds;
  if (graceSeconds === undefined) return { graceSeconds: podGraceSeconds(pod), askedMs };

  const deletion = deletionPeriodOf(pod);
  const own = { graceSeconds, askedMs };
  const endMs = (period: GracePeriod): number => period.askedMs + period.graceSeconds * 1000;
  return deletion !== undefined && endMs(deletion) < endMs(own) ? deletion : own;
}

function deletionPeriodOf(pod: Pod): GracePeriod | undefined {
  const { deletionTimestamp } = pod.metadata;
  if (deletionTimestamp === undefined) return undefined;
  const graceSeconds = podGraceSeconds(pod);
  return { graceSeconds, askedMs: Date.parse(deletionTimestamp) - graceSeconds * 1000 };
}

/** The event `Killing` of a container's present run. */
function findKill(pod: Pod, container: Container, events: readonly Event[]): Event | undefined {
  const startedAt = runningSince(pod, container) ?? '';
  // An event of the second in which a container has started may be about the run before it.
  const isOfThisRun = ({ lastTimestamp = '' }: Event): boolean =>
    lastTimestamp > startedAt || (lastTimestamp === startedAt && pod.metadata.deletionTimestamp !== undefined);
  return events.find(
    (each) =>
      each.reason === 'Killing' && each.involvedObject.fieldPath?.endsWith(`{${container.name}}`) && isOfThisRun(each),
  );
}

function runningSince({ status }: Pod, { name }: Container): string | undefined {
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  return statuses.find((each) => each.name === name)?.state?.running?.startedAt;
}

/** The words for a wait, for the graph and the terminal. */
export function explainStopWait({ cause, graceSeconds }: StopWait): Record<'sentence' | 'more' | 'short', Message> {
  if (cause === 'no-handler')
    return {
      sentence: message('The container waits to be killed, because its PID 1 has no handler for the stop signal.'),
      more: message(
        'You can just wait: SIGKILL ends it after the grace period of {0} s. For a quick stop next time, handle SIGTERM in the program, or start it with tini.',
        graceSeconds,
      ),
      short: message('ignores stop signal'),
    };
  return {
    sentence:
      cause === 'hook'
        ? message('The container was asked to stop, but its preStop hook or its program still runs.')
        : message('The container was asked to stop, but its program still runs.'),
    more: message('If it has not ended after the grace period of {0} s, SIGKILL ends it.', graceSeconds),
    short: message('slow to stop'),
  };
}
