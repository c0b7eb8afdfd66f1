import { type Message, message } from '../../../base/index.ts';
import type { Event, Pod } from '../types.ts';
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
export function findStopWait(
  { metadata, spec, status }: Pod,
  events: readonly Event[],
  isNamespaceDeleted: boolean,
): PodStopWait | undefined {
  const graceSeconds = metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30;
  const ignored = status?.conditions?.find(({ type }) => type.startsWith(ignoredStopConditionPrefix));
  if (ignored !== undefined)
    return { cause: 'no-handler', graceSeconds, askedMs: Date.parse(ignored.lastTransitionTime ?? '') };

  const { deletionTimestamp } = metadata;
  const statuses = [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])];
  for (const { name, lifecycle } of [...spec.containers, ...(spec.initContainers ?? [])]) {
    const startedAt = statuses.find((each) => each.name === name)?.state?.running?.startedAt;
    if (startedAt === undefined) continue;
    const cause = lifecycle?.preStop === undefined ? 'slow' : 'hook';
    if (isNamespaceDeleted && deletionTimestamp !== undefined)
      return { cause, graceSeconds, askedMs: Date.parse(deletionTimestamp) - graceSeconds * 1000 };
    // An event of the second in which a container has started may be about the run before it.
    const isOfThisRun = ({ lastTimestamp = '' }: Event): boolean =>
      lastTimestamp > startedAt || (lastTimestamp === startedAt && deletionTimestamp !== undefined);
    const event = events.find(
      (each) => each.reason === 'Killing' && each.involvedObject.fieldPath?.endsWith(`{${name}}`) && isOfThisRun(each),
    );
    if (event !== undefined) return { cause, graceSeconds, askedMs: Date.parse(event.lastTimestamp ?? '') };
  }
  return undefined;
}

/** The words for a wait, for the graph and the terminal. */
export function explainStopWait({ cause, graceSeconds }: StopWait): Record<'sentence' | 'more' | 'short', Message> {
  if (cause === 'no-handler')
    return {
      sentence: message('The container waits to be killed, because its PID 1 has no handler for the stop signal.'),
      more: message(
        'SIGKILL ends it after the grace period of {0} s. To stop at once, handle SIGTERM in the program, or start it with tini.',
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
