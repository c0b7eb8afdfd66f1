import { expect, it } from 'vitest';
import type { Node, Pod } from '../../../src/kubernetes/api/index.ts';
import type { Outbound } from '../../../src/control-plane/apiserver/index.ts';
import { encodeText } from '../../../src/base/index.ts';
import { mayBeDrained } from '../../../src/lab/controllers/autoscaler/scale-down.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';
import { refusal } from '../../support/resource.ts';

const safe = (value: string) => ({ annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': value } });
const requests = (resources: object) => ({ containers: [{ name: 'app', resources: { requests: resources } }] });

it.each<[string, metadata: object, spec: object, mayGo: boolean]>([
  ['requests less than half', {}, requests({ cpu: '1999m' }), true],
  ['requests half of the CPU', {}, requests({ cpu: '2' }), false],
  ['requests half of the memory', {}, requests({ memory: '4Gi' }), false],
  ['has no controller', { ownerReferences: [] }, {}, false],
  ['has no controller, but is safe to evict', { ownerReferences: [], ...safe('true') }, {}, true],
  ['is not safe to evict', safe('false'), {}, false],
  ['has an emptyDir', {}, { volumes: [{ name: 'files', emptyDir: {} }] }, false],
  ['has an emptyDir in memory', {}, { volumes: [{ name: 'files', emptyDir: { medium: 'Memory' } }] }, true],
  ['is in kube-system', { namespace: 'kube-system' }, {}, false],
])('the cluster autoscaler judges a node whose pod %s', (_name, metadata, spec, mayGo) => {
  const node = { metadata: {}, status: { allocatable: { cpu: '4', memory: '8Gi' } } } as unknown as Node;
  const ownerReferences = [{ kind: 'ReplicaSet', controller: true }];
  const pod = { metadata: { ownerReferences, ...metadata }, spec: { containers: [], ...spec } } as unknown as Pod;
  expect(mayBeDrained({ node, pods: [pod] }, [])).toBe(mayGo);
});

it("an APIService gives the autoscaler the metrics of the user's own server, but only to those who may read them", async () => {
  const asked = new Set<string>();
  const outbound: Outbound = {
    async send({ url, headers }) {
      if (url.includes('/namespaces/')) asked.add(`${headers['x-remote-user']} ${url}`);
      const body = encodeText(JSON.stringify({ items: [{ value: '20' }, { value: '10' }] }));
      return { done: true, code: 200, headers: {}, body };
    },
  };
  const lab = await startSimulatedLab({ nodes: 1, outbound: () => outbound });
  const create = (apiVersion: string, plural: string, spec: object) =>
    lab.resource(apiVersion, plural, 'default').create({ metadata: { name: 'web' }, spec });
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  await create('apps/v1', 'deployments', { selector: { matchLabels: labels }, template });
  await create('v1', 'services', { selector: labels, ports: [{ port: 443 }] });
  const api = { group: 'external.metrics.k8s.io', version: 'v1beta1' };
  await lab.resource('apiregistration.k8s.io/v1', 'apiservices').create({
    metadata: { name: 'v1beta1.external.metrics.k8s.io' },
    spec: { ...api, groupPriorityMinimum: 100, versionPriority: 100, service: { namespace: 'default', name: 'web' } },
  });
  const metric = { name: 'orders', selector: { matchLabels: { queue: 'new' } } };
  await create('autoscaling/v2', 'horizontalpodautoscalers', {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    maxReplicas: 9,
    metrics: [{ type: 'External', external: { metric, target: { type: 'AverageValue', averageValue: '10' } } }],
  });
  await lab.advance(20_000);
  expect((await lab.resource('apps/v1', 'deployments', 'default').get('web'))['spec'].replicas).toBe(3);
  const stranger = lab.apiServer.transportFor({ name: 'ann', groups: ['system:authenticated'] });
  expect(await refusal(stranger.request({ ...api, verb: 'list', resource: 'orders', namespace: 'default' }))).toMatch(
    /^403 /,
  );
  expect([...asked]).toEqual([
    'system:serviceaccount:kube-system:horizontal-pod-autoscaler https://web.default.svc:443/apis/external.metrics.k8s.io/v1beta1/namespaces/default/orders?labelSelector=queue%3Dnew',
  ]);
  await lab.stop();
});
