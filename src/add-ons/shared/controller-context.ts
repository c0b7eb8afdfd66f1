import { messageOf, MetricsRegistry } from '../../base/index.ts';
import type { ControllerContext } from '../../control-plane/controllers/index.ts';
import type { AddOnContext } from './define-add-on.ts';
import type { InCluster } from './in-cluster.ts';
import { hasReason } from '../../kubernetes/api/index.ts';
import { createEventRecorder, runWorkers } from '../../kubernetes/client/index.ts';

/** What a controller or a `ControlLoop` needs to run in a pod. `component` is the source of its events. */
export function controllerContext(
  { process, disposables, log }: AddOnContext,
  { client, informers }: InCluster,
  component: string,
  onError = (key: unknown, error: unknown): void => {
    if (!hasReason(error, 'Conflict')) log(`Failed to sync${key ? ` ${key}` : ''}: ${messageOf(error)}`);
  },
): ControllerContext {
  const { clock, host } = process.system;
  return {
    client,
    informers,
    clock,
    onError,
    random: host.random,
    metrics: new MetricsRegistry(),
    recorder: disposables.add(createEventRecorder({ client, clock, component })),
    runWorkers: (options) => runWorkers({ clock, onError, ...options }),
  };
}
