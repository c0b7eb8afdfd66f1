// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { after, app, object, service, tryObjects, workload } from './scenario-fixture.ts';

/** Chooses no scenario. */
const request = { workloads: [] };
const serving = (directives: string): object =>
  after(`echo 'server { listen 80; ${directives} }' > /etc/nginx/conf.d/default.conf`);
const rule = (host: string, ...paths: string[]): object => ({
  host,
  http: {
    paths: paths.map((path) => ({
      path,
      pathType: 'Prefix',
      backend: { service: { name: 'shop', port: { number: 80 } } },
    })),
  },
});
const ingress = (name: string, spec: object): object => object('networking.k8s.io/v1', 'Ingress', name, { spec });

it('finds each Ingress path and HTTP Service, and says what it leaves out', async () => {
  const redis = { image: 'redis', args: ['--port', '7000'], readinessProbe: { tcpSocket: { port: 7000 } } };
  const onlyUp = `read _ path _; [ $path = /up ] && printf 'HTTP/1.1 204 No Content\\r\\n\\r\\n'`;
  const { urls, notes } = await tryObjects(
    [
      workload('shop', { container: { ports: [{ name: 'web', containerPort: 80 }] } }),
      service('shop', { ports: [{ port: 8080, targetPort: 'web' }] }),
      service('peers', { selector: { app: 'shop' }, clusterIP: 'None' }),
      workload('set', { kind: 'StatefulSet' }),
      service('set', { clusterIP: 'None' }),
      workload('cache', { container: redis }),
      service('cache', {
        ports: [
          { name: 'usual', port: 6379, targetPort: 7000 },
          { name: 'odd', port: 7000 },
        ],
      }),
      ...app('broken', { container: serving('return 500;') }),
      ...app('mute', {
        container: {
          image: 'busybox',
          command: ['nc', '-lk', '-p', '80', '-e', 'sh', '-c', onlyUp],
          livenessProbe: { httpGet: { path: '/up', port: 80 } },
        },
      }),
      ...app('guarded'),
      object('networking.k8s.io/v1', 'NetworkPolicy', 'guarded', {
        spec: { podSelector: { matchLabels: { app: 'guarded' } } },
      }),
    ],
    { request },
  );
  expect(urls).toEqual([
    'http://shop.default:8080/',
    'http://set.default/',
    'http://broken.default/',
    'http://mute.default/up',
  ]);
  expect(notes).toMatchInlineSnapshot(`
    [
      "http://cache.default:7000/ gives no HTTP response (the connection is cut). It is left out.",
      "http://broken.default/ always answers with N, so that status counts as no loss.",
      "A NetworkPolicy drops requests from another namespace to http://guarded.default/. It is left out.",
      "There is no pod to evict.",
    ]
  `);
});

it('goes through the ingress controller, with TLS where a host has it', async () => {
  const { urls, verdicts, notes } = await tryObjects([
    ...app('shop', { container: { lifecycle: undefined } }),
    ingress('shop', {
      rules: [rule('shop.example.com', '/', '/missing'), rule('*.safe.example.com', '/')],
      tls: [{ hosts: ['*.safe.example.com'] }],
    }),
    ingress('other', { ingressClassName: 'traefik', rules: [rule('other.example.com', '/')] }),
  ]);
  expect(urls).toEqual([
    'http://shop.example.com/',
    'http://shop.example.com/missing',
    'https://trial.safe.example.com/',
    'http://shop.default/',
  ]);
  expect(verdicts).toEqual([
    'Rollout of shop: failed lost-requests of shop',
    'Drain of the nodes: failed lost-requests of shop',
  ]);
  expect(notes).toEqual(['http://other.example.com/ reaches no pod: the proxy answers with N. It is left out.']);
});

it('asks for the plain start of a regular expression only if that matches it', async () => {
  const backend = { service: { name: 'shop', port: { number: 80 } } };
  const paths = ['/api(/|$)(.*)', '/items/[0-9]+'].map((path) => ({
    path,
    pathType: 'ImplementationSpecific',
    backend,
  }));
  const annotations = { 'nginx.ingress.kubernetes.io/use-regex': 'true' };
  const objects = [
    ...app('shop'),
    ingress('rest', { rules: [rule('shop.localhost', '/')] }),
    {
      ...ingress('shop', { rules: [{ host: 'shop.localhost', http: { paths } }] }),
      metadata: { namespace: 'default', name: 'shop', annotations },
    },
  ];
  const { urls } = await tryObjects(objects, { request });
  expect(urls).toEqual(['http://shop.localhost/', 'http://shop.localhost/api', 'http://shop.default/']);
});

it('goes through the gateway of an HTTPRoute', async () => {
  const version = 'gateway.networking.k8s.io/v1';
  const listeners = [{ name: 'http', port: 8000, protocol: 'HTTP' }];
  const rules = [
    { matches: [{ path: { type: 'PathPrefix', value: '/cart' } }], backendRefs: [{ name: 'shop', port: 80 }] },
  ];
  const pattern = { ...rules[0], matches: [{ path: { type: 'RegularExpression', value: '^/items/[0-9]+' } }] };
  const { urls, verdicts, notes } = await tryObjects(
    [
      ...app('shop'),
      object(version, 'Gateway', 'edge', { spec: { gatewayClassName: 'nginx', listeners } }),
      object(version, 'HTTPRoute', 'items', { spec: { parentRefs: [{ name: 'edge' }], rules: [pattern] } }),
      object(version, 'HTTPRoute', 'shop', {
        spec: { parentRefs: [{ name: 'edge' }], hostnames: ['shop.example.com'], rules },
      }),
    ],
    {
      async prepare(lab) {
        const metadata = { labels: { 'lab.drydock.dev/gateway-api': 'on' } };
        await lab.passUntil(lab.client.resource(resourceRefs.Namespace).patch({ name: 'kube-system' }, { metadata }));
        await lab.advance(5000);
      },
    },
  );
  expect(urls).toEqual(['http://shop.example.com:8000/cart', 'http://shop.default/']);
  expect(notes).toEqual([]);
  expect(verdicts).toEqual(['Rollout of shop: passed', 'Drain of the nodes: passed']);
});

it('takes the given URLs, by any name that leads to the app', async () => {
  const objects = [
    workload('shop'),
    service('shop', { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] }),
    ingress('shop', { rules: [rule('shop.localhost', '/')] }),
  ];
  const given = [
    'http://shop/a',
    'http://shop.default.svc/b?c=d',
    'http://localhost:30080/e',
    'http://shop.localhost/f',
  ];
  const { result } = await tryObjects(objects, { request: { ...request, urls: given } });
  expect(result.targets.map(({ url, workloads }) => `${url} ${workloads[0]?.name}`)).toEqual([
    'http://shop.default/a shop',
    'http://shop.default/b?c=d shop',
    'http://shop.default/e shop',
    'http://shop.localhost/f shop',
  ]);

  const unknown = await tryObjects(objects, { request: { urls: ['http://nobody/'] } });
  expect(unknown.result.verdict).toBe('untried');
  expect(unknown.verdicts).toEqual(['http://nobody/ gives no HTTP response (the name does not resolve).']);
});

it('can not try an app that loses requests in the calm', async () => {
  const broken = workload('broken', { container: serving('return 500;') });
  const { result, verdicts } = await tryObjects(
    [workload('shop'), broken, service('shop', { selector: { tier: 'web' } })],
    {
      async arrange(lab) {
        await lab.advance(5000);
        const pods = lab.client.resource(resourceRefs.Pod);
        for (const { metadata } of (await lab.passUntil(pods.list({ namespace: 'default' }))).items)
          await lab.passUntil(pods.patch(metadata, { metadata: { labels: { tier: 'web' } } }));
      },
    },
  );
  expect(result.verdict).toBe('untried');
  expect(verdicts.join()).toMatch(
    /^The app lost \d+ of \d+ requests while nothing disturbed it. The first went to http:..shop.default. \(500\).$/,
  );
});

it('stops when it is cancelled', async () => {
  const stop = new AbortController();
  const { result } = await tryObjects(app('shop'), {
    signal: stop.signal,
    onEvent: ({ type }) => void (type === 'progress' && stop.abort()),
  });
  expect(result).toMatchObject({ verdict: 'cancelled', problem: undefined, scenarios: [] });
});

it('can not try an app whose only Service leads to a closed port', async () => {
  const { verdicts } = await tryObjects([workload('shop'), service('shop', { ports: [{ port: 80, targetPort: 81 }] })]);
  expect(verdicts).toEqual(['http://shop.default/ gives no HTTP response (the connection is refused).']);
});
