import type { PersistentVolume, PersistentVolumeClaim } from '../../../kubernetes/api/index.ts';
import { type Disposable, DisposableStore, type MetricsRegistry } from '../../../base/index.ts';
import type { Lister } from '../../../kubernetes/client/index.ts';

/** Counts volumes or claims when /metrics is read. Kubernetes: persistentvolume/metrics. */
export function countByBinding(
  metrics: MetricsRegistry,
  kind: 'pv' | 'pvc',
  lister: Lister<PersistentVolume> | Lister<PersistentVolumeClaim>,
): Disposable {
  const gauges = new DisposableStore();
  for (const state of ['bound', 'unbound']) {
    const read = () =>
      lister
        .list()
        .filter(({ status }) => (status?.phase === 'Bound') === (state === 'bound'))
        .map(
          ({ metadata: { namespace }, spec }) =>
            [
              {
                storage_class: spec.storageClassName ?? '',
                ...(namespace && { namespace, volume_attributes_class: spec.volumeAttributesClassName ?? '' }),
              },
              1,
            ] as const,
        );
    gauges.add(metrics.gauge(`pv_collector_${state}_${kind}_count`, `Objects of this kind that are ${state}.`, read));
  }
  return gauges;
}
