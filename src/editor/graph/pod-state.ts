import { type Pod, podSummary } from '../../kubernetes/api/index.ts';
import { stateOf } from '../../kubernetes/health/index.ts';
import type { PodState } from './graph-item.ts';

/** How a pod is: the state that the graph draws, and kubectl's word for it. */
export function podState(pod: Pod): {
  readonly state: PodState;
  readonly status: string;
  readonly restarts: number;
} {
  const { health } = stateOf(pod, 'Pod');
  const { status, restarts } = podSummary(pod);
  return { state: drawnState(pod, health), status, restarts };
}

function drawnState({ metadata, spec, status }: Pod, health: ReturnType<typeof stateOf>['health']): PodState {
  if (metadata.deletionTimestamp !== undefined) return 'ending';
  if (status?.phase === 'Succeeded') return 'done';
  if (health === 'error') return 'broken';
  if (spec.nodeName === undefined || spec.nodeName === '') return 'waiting';
  if (health === 'ok') return 'ready';
  // A pod that has not been ready yet may still be starting. If it never gets ready, a reason will say so.
  return health === 'warning' && status?.phase === 'Running' ? 'notReady' : 'starting';
}
