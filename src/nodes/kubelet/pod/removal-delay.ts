import type { Clock } from '../../../platform/index.ts';

/**
 * How long a deleted mirror pod or StatefulSet's pod stays: 250 ms of the machine's time. `kubectl delete` 1.34
 * reads the pod, then lists it by name to watch it. If it is replaced in between, kubectl waits forever for the new
 * pod to go. A real node is too slow for that to be common.
 */
export function removalDelayMs(clock: Clock): number {
  return 250 * (clock.speed ?? 1);
}
