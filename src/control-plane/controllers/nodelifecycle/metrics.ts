import { isNodeReady, type Node } from '../../../kubernetes/api/index.ts';
import type { Disposable, MetricsRegistry } from '../../../base/index.ts';
import { nodesByZone } from './zones.ts';

/** Counts the nodes of each zone when /metrics is read. Kubernetes: nodelifecycle/metrics. */
export function countZones(metrics: MetricsRegistry, allNodes: () => Iterable<Node>): Disposable[] {
  const gauge = (name: string, help: string, read: (ready: number, size: number) => number) =>
    metrics.gauge(name, help, () =>
      [...nodesByZone(allNodes())].map(([zone, members]) => [
        { zone },
        read(members.filter(isNodeReady).length, members.length),
      ]),
    );
  return [
    gauge('node_collector_zone_size', 'Nodes of a zone.', (_ready, size) => size),
    gauge(
      'node_collector_zone_health',
      'Percent of the nodes of a zone that are ready.',
      (ready, size) => (100 * ready) / size,
    ),
    gauge(
      'node_collector_unhealthy_nodes_in_zone',
      'Nodes of a zone that are not ready.',
      (ready, size) => size - ready,
    ),
  ];
}
