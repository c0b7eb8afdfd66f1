import { expect, it } from 'vitest';
import type { Service } from '../../../../../src/kubernetes/api/index.ts';
import {
  askPrometheus,
  findPrometheus,
} from '../../../../../src/editor/extension/views/monitoring/prometheus-services.ts';

const service = (name: string, year: number, port: object) =>
  ({ metadata: { namespace: 'm', name, creationTimestamp: `${year}` }, spec: { ports: [port] } }) as unknown as Service;

it('finds the Prometheus of the usual charts, the newest first, and not its neighbours', () =>
  expect(
    findPrometheus([
      service('prometheus-server', 2020, { port: 80, targetPort: 9090 }),
      service('prometheus-node-exporter', 2021, { port: 9100 }),
      service('cockpit', 2022, { port: 9090 }),
      service('kube-prometheus-stack-prometheus', 2023, { port: 9090 }),
    ]).map(({ name, port }) => `${name}:${port}`),
  ).toEqual(['kube-prometheus-stack-prometheus:9090', 'prometheus-server:80']));

it('lets a dashboard reach nothing but what Prometheus answers to readers', async () => {
  const paths: string[] = [];
  const transport: Parameters<typeof askPrometheus>[0] = {
    stream(path, sink) {
      paths.push(path);
      sink.onClose(undefined);
      return { dispose: () => undefined };
    },
  };
  const ask = (path: string) => askPrometheus(transport, { namespace: 'm', name: 'p', port: 1 }, path, 'a=/../b#c');
  for (const path of ['label/../../../../../secrets/values', 'admin/tsdb/snapshot', 'query/..'])
    await expect(ask(path)).rejects.toThrow('invalid path');
  await ask('label/pod/values');
  expect(paths).toEqual(['/api/v1/namespaces/m/services/p:1/proxy/api/v1/label/pod/values?a=%2F..%2Fb%23c']);
});
