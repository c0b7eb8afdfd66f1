import { until } from '../../scripts/lesson/until.ts';
import type { ClusterSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { proxyPath } from '../../src/editor/extension/views/monitoring/prometheus-services.ts';

/** Waits until the Prometheus of a namespace is up, and has a series for the query. */
export function untilSeries({ transport }: ClusterSession, namespace: string, query: string): Promise<void> {
  const proxy = proxyPath({ namespace, name: 'prometheus', port: 9090 });
  let answer: unknown;
  const hasSeries = async (): Promise<boolean> => {
    answer = await transport.get(`${proxy}/api/v1/query?query=${encodeURIComponent(query)}`).catch(String);
    return ((answer as { data?: { result: unknown[] } }).data?.result.length ?? 0) > 0;
  };
  return until(() => `${query} gives ${JSON.stringify(answer)}`, hasSeries, 200);
}
