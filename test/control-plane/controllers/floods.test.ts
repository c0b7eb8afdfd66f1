import { afterEach, beforeEach, expect, it } from 'vitest';
import { type SimulatedLab, startSimulatedLab } from '../../support/simulated-lab.ts';

let cluster: SimulatedLab;
let namespace: string;
beforeEach(async () => {
  cluster = await startSimulatedLab({ nodes: 1 });
  namespace = await cluster.namespace();
});
afterEach(() => cluster.stop());

const all = async (plural: string) => (await cluster.resource('v1', plural, namespace).list()).items;
const labels = { app: 'many' };
const template = (more: object) => ({
  metadata: { labels },
  spec: { nodeName: 'nowhere', containers: [{ name: 'main', image: 'nginx' }], ...more },
});

it('a Job stops at 1,000 pods on a node that does not exist', async () => {
  const spec = { parallelism: 3000, template: template({ restartPolicy: 'Never' }) };
  await cluster.resource('batch/v1', 'jobs', namespace).create({ metadata: { name: 'many' }, spec });
  await cluster.advance(10_000);
  expect((await all('pods')).length).toBe(1000);
});

it('a Parallel StatefulSet stops at 500 claims whose pods wait', async () => {
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const volumeClaimTemplates = Array.from({ length: 50 }, (_, index) => ({
    metadata: { name: `c${index}` },
    spec: claim,
  }));
  const spec = {
    replicas: 40,
    podManagementPolicy: 'Parallel',
    selector: { matchLabels: labels },
    template: template({}),
    volumeClaimTemplates,
  };
  await cluster.resource('apps/v1', 'statefulsets', namespace).create({ metadata: { name: 'many' }, spec });
  await cluster.advance(5_000);
  expect([(await all('pods')).length, (await all('persistentvolumeclaims')).length]).toEqual([10, 500]);
});

it('Ingresses that are too large are told so, and the others are served', async () => {
  const ingresses = cluster.resource('networking.k8s.io/v1', 'ingresses', namespace);
  await cluster
    .resource('v1', 'services', namespace)
    .create({ metadata: { name: 'web' }, spec: { ports: [{ port: 80 }] } });
  const backend = { service: { name: 'web', port: { number: 80 } } };
  const hosts = Array.from({ length: 5000 }, (_, index) => ({ host: `h${index}` }));
  const paths = [{ path: `/${'x'.repeat(500_000)}`, pathType: 'Prefix', backend }];
  await ingresses.create({ metadata: { name: 'hosts' }, spec: { rules: hosts, defaultBackend: backend } });
  await ingresses.create({
    metadata: { name: 'long' },
    spec: { ingressClassName: 'nginx', rules: [{ http: { paths } }] },
  });
  await ingresses.create({ metadata: { name: 'small' }, spec: { ingressClassName: 'nginx', defaultBackend: backend } });
  await cluster.advance(5_000);
  expect(
    (await all('events'))
      .filter((event) => event['type'] === 'Warning')
      .map((event) => event['message'])
      .sort(),
  ).toEqual([
    'The lab serves no Ingress with more than 200 paths or hosts with TLS.',
    "The lab's nginx has no room for these rules. Delete other Ingresses.",
  ]);
  expect((await ingresses.get('small'))['status'].loadBalancer.ingress[0].ip).toBe('127.0.0.1');
});
