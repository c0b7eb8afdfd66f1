// @module-tag also-long
// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { everyNth, itIfLong } from '../../support/gate-sample.ts';
import { app, object, service, tryObjects, workload } from './scenario-fixture.ts';

/** Chooses no scenario. */
const request = { workloads: [] };
const shop = workload('shop');
const selecting = (selector: object, name = 'shop'): object => service(name, { selector });
const sending = (targetPort: number | string): object => service('shop', { ports: [{ port: 80, targetPort }] });
const declaring = workload('shop', { container: { ports: [{ name: 'web', containerPort: 80 }] } });
const placeholder = workload('shop', { container: { image: 'mongo:7', readinessProbe: undefined } });
const redis = workload('shop', { container: { image: 'redis:7', readinessProbe: undefined } });

/** A path for each Service. */
function ingress(names: readonly string[], number = 80): object {
  const paths = names.map((name) => ({
    path: `/${name}`,
    pathType: 'Prefix',
    backend: { service: { name, port: { number } } },
  }));
  return object('networking.k8s.io/v1', 'Ingress', 'app', { spec: { rules: [{ http: { paths } }] } });
}

const broken: readonly [string, readonly object[], string][] = [
  ['a mistyped selector', [shop, selecting({ app: 'shpo' })], 'Service shop: This Service reaches no pod.'],
  ['an unrelated selector', [shop, selecting({ tier: 'front', team: 'a' }, 'web')], 'No pod matches its selector.'],
  ['a mistyped selector beside a sound app', [...app('web'), shop, selecting({ app: 'shpo' })], 'Service shop'],
  [
    'a mistyped selector beside a headless Service',
    [shop, selecting({ app: 'shpo' }), service('peers', { selector: { app: 'shop' }, clusterIP: 'None' })],
    'Service shop',
  ],
  ['a wrong targetPort beside a sound app', [...app('web'), declaring, sending(81)], 'the program listens on 80'],
  ['a targetPort with an unknown name', [declaring, sending('http')], 'no port called “http”'],
  [
    'an Ingress without its Service',
    [...app('shop'), ingress(['front'])],
    'Ingress app: A rule of this Ingress has no',
  ],
  ['an Ingress and no Service at all', [shop, ingress(['shop'])], 'no valid backend'],
  ['one mistyped backend of two', [...app('web'), ...app('shop'), ingress(['web', 'shpo'])], 'no valid backend'],
  ['an Ingress with a wrong port', [...app('shop'), ingress(['shop'], 8080)], 'has no port 8080'],
];

it.each(everyNth(2, broken))('can not try an app with %s', async (_, objects, cause) => {
  const { result, verdicts } = await tryObjects(objects, { request });
  expect([result.verdict, ...verdicts]).toEqual(['untried', expect.stringContaining(cause)]);
});

const sound: readonly [string, readonly object[]][] = [
  ['a workload without replicas', [...app('shop', { spec: { replicas: 0 } }), ingress(['shop'])]],
  ['a Service that is not HTTP', [redis, service('shop', { selector: { app: 'shpo' }, ports: [{ port: 6379 }] })]],
  ['a Service for gRPC', [shop, service('shop', { selector: { app: 'shpo' }, ports: [{ name: 'grpc', port: 80 }] })]],
  ['a placeholder', [placeholder, sending('http'), selecting({ app: 'shpo' }, 'typo'), ingress(['front'])]],
  ['a Service for the next version', [...app('shop'), selecting({ app: 'shop2' }, 'preview')]],
  ['a Service for the pods of an operator', [...app('web'), shop, selecting({ operated: 'true' }, 'search')]],
  ['a worker whose metrics are turned off', [...app('web'), declaring, sending('metrics')]],
  ['a second Service with a closed port', [declaring, sending('admin'), selecting({ app: 'shop' }, 'pages')]],
  [
    'a path to the Service of another project',
    [...app('shop-a'), ...app('api'), ingress(['shop-a', 'shop-b', 'login'])],
  ],
];

it.each(everyNth(2, sound))('tries an app with %s', async (_, objects) => {
  const { result } = await tryObjects(objects, { request });
  expect([result.verdict, result.problem]).toEqual(['passed', undefined]);
});

it('notes a dead end that may be intended, and looks for none if it is given URLs', async () => {
  const objects = [...app('shop'), ingress(['shop', 'login'])];
  expect((await tryObjects(objects, { request })).notes).toContainEqual(expect.stringContaining('no valid backend'));
  const given = await tryObjects([...app('shop'), ingress(['login'])], {
    request: { ...request, urls: ['http://shop/'] },
  });
  expect(given.result.verdict).toBe('passed');
});

itIfLong('can not try an app whose HTTPRoute has no backend', async () => {
  const version = 'gateway.networking.k8s.io/v1';
  const listeners = [{ name: 'http', port: 8000, protocol: 'HTTP' }];
  const rules = [{ backendRefs: [{ name: 'shpo', port: 80 }] }];
  const objects = [
    ...app('shop'),
    object(version, 'Gateway', 'edge', { spec: { gatewayClassName: 'nginx', listeners } }),
    object(version, 'HTTPRoute', 'shop', { spec: { parentRefs: [{ name: 'edge' }], rules } }),
  ];
  const { result, verdicts } = await tryObjects(objects, {
    request,
    async prepare(lab) {
      const metadata = { labels: { 'lab.drydock.dev/gateway-api': 'on' } };
      await lab.passUntil(lab.client.resource(resourceRefs.Namespace).patch({ name: 'kube-system' }, { metadata }));
      await lab.advance(5000);
    },
  });
  expect([result.verdict, ...verdicts]).toEqual(['untried', expect.stringContaining('HTTPRoute shop: A rule')]);
});
