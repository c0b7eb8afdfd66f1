// @module-tag core
import { afterAll, beforeAll, expect, it } from 'vitest';
import { nodeMetrics, podMetrics } from '../../src/kubernetes/api/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { type MonitoringLab, startMonitoringLab } from '../monitoring/lab.ts';
import { account, deployment, manifest, service } from './manifests.ts';

const image = `registry.k8s.io/metrics-server/metrics-server:v0.99.1@sha256:${'ab'.repeat(32)}`;
const usual = ['--secure-port=10250', '--metric-resolution=20s', '--kubelet-preferred-address-types=InternalIP'];
const server = (name: string, args: readonly string[], pod = {}) => {
  const readinessProbe = { httpGet: { path: '/readyz', port: 10250, scheme: 'HTTPS' } };
  return deployment('mine', name, { image, args, readinessProbe }, pod);
};
const apiService = {
  apiVersion: 'apiregistration.k8s.io/v1',
  kind: 'APIService',
  metadata: { name: 'v1beta1.metrics.k8s.io' },
  spec: {
    ...{ group: 'metrics.k8s.io', version: 'v1beta1', groupPriorityMinimum: 100, versionPriority: 100 },
    ...{ insecureSkipTLSVerify: true, service: { namespace: 'mine', name: 'good' } },
  },
};

let lab: MonitoringLab;
beforeAll(async () => {
  lab = await startMonitoringLab();
  await lab.apply(
    manifest(
      ...account('mine'),
      server('good', ['--secure-port=1', ...usual, '--kubelet-insecure-tls=True', '--cert-dir', '/tmp', '-v=2']),
      server('strict', usual),
      server('typo', ['--kubelet-insecure-tsl']),
      server('fruit', ['--kubelet-insecure-tls=banana']),
      server('hasty', ['--metric-resolution=1s']),
      server('nobody', usual, { serviceAccountName: 'default' }),
      service('mine', 'good', { port: 443, targetPort: 10250 }),
      apiService,
    ),
  );
  await lab.run('kubectl run busy --image=polinux/stress --command -- stress --cpu 1');
  await lab.run('sleep 70s');
});
afterAll(() => lab.stop());

const logOf = async (name: string) =>
  (await lab.run(`kubectl logs -n mine deployment/${name}`)).replace(/^[\d/]+ [\d:]+ /gm, '').trim();

async function list(ref: typeof podMetrics | typeof nodeMetrics, options = {}) {
  const resource = createClient(lab.cluster.adminTransport).resource(ref as typeof podMetrics);
  const answer = resource.list(options).then(({ items }) => items, String);
  await lab.run('sleep 1s');
  return answer;
}

it('says whose program it is, and which flags have no effect', async () => {
  expect(await logOf('good')).toBe(`This is the lab's version of metrics-server, not the original program.
These flags have no effect in the lab: --cert-dir --v`);
});

it('serves what it has scraped, at its own resolution', async () => {
  const window = expect.stringMatching(/^20(\.\d+)?s$/);
  expect(await list(nodeMetrics)).toMatchObject([{ metadata: { name: 'node-1' }, window }, { window }]);
  expect(await list(podMetrics, { labelSelector: 'run=busy' })).toMatchObject([
    { window, containers: [{ name: 'busy', usage: { cpu: '1' } }] },
  ]);
});

it('is soon ready with its default resolution and addresses', async () => {
  await lab.apply(manifest(server('plain', ['--secure-port=10250', '--kubelet-insecure-tls'])));
  await lab.run('sleep 12s');
  expect(await lab.run('kubectl get -n mine deployment/plain')).toMatch(/ 1\/1 /);
});

it('gives no metrics to a client other than the API server', async () => {
  const [status] = await lab.ask('https://good.mine.svc.cluster.local:443/apis/metrics.k8s.io/v1beta1/nodes');
  expect(status).toBe(403);
});

it.each([
  ['strict', /Failed to scrape node.*x509: cannot validate certificate for 172\.18\.0\.2 because it doesn't contain/],
  ['typo', /unknown long flag '--kubelet-insecure-tsl'/],
  ['fruit', /invalid argument "banana"/],
  ['hasty', /at least 10s, but value 1s provided/],
  ['nobody', /User "system:serviceaccount:mine:default" cannot list resource "nodes"/],
])('is not ready as "%s", and logs the cause', async (name, cause) => {
  expect(await logOf(name)).toMatch(cause);
  expect(await lab.run(`kubectl get -n mine deployment/${name}`)).toMatch(/ 0\/1 /);
});

it('replaces the built-in one until its APIService is deleted', async () => {
  await lab.run('kubectl delete -n mine deployment/good');
  await lab.run('sleep 5s');
  expect(await list(nodeMetrics)).toMatch(/unable to handle the request/);
  await lab.run('kubectl delete apiservice v1beta1.metrics.k8s.io');
  await lab.run('sleep 1s');
  expect(await list(nodeMetrics)).toMatchObject([{ window: '15s' }, { window: '15s' }]);
});
