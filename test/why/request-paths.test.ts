// @module-tag cpu-bound
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Event, type KubernetesObject, type PacketTrace, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../src/kubernetes/client/index.ts';
import {
  causesOnPathsOf,
  type Fix,
  manifestFieldOf,
  type Reason,
  type ViewedKinds,
  viewedResources,
  withChanges,
} from '../../src/why/index.ts';
import { type FindOptions, lookOnce } from '../../src/why/keeper/index.ts';
import { type FollowedRequest, followUrl } from '../../src/tools/why/follow-url.ts';
import { formatFindings } from '../../src/tools/why/findings.ts';
import { type Clinic, openClinic, say, tell } from './clinic.ts';
import { awaitCause, type CauseFacts, expectCause, expectCauses } from './expect-cause.ts';

let clinic: Clinic;
let objects: FindOptions;
const pod = (name: string, container = 'image: nginx') =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [{name: main, ${container}}]}}`;
const service = (name: string, port: string, app = name) =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${app}}, ports: [{${port}}]}}`;
const policy = (spec: string) =>
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: guard}, spec: ${spec}}`;
const ingress = (name: string, path: string, backend: string, annotation = '') =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}, annotations: {${annotation && `nginx.ingress.kubernetes.io/${annotation}`}}},
    spec: {rules: [{host: shop.localhost, http: {paths: [{path: ${path}, pathType: Prefix, backend: {service: {name: ${backend}, port: {number: 8080}}}}]}}]}}`;
/** An nginx with these locations, behind a Service. */
const app = (name: string, locations: string) => [
  pod(
    name,
    `image: nginx, command: [sh, -c, "echo 'server { listen 80; client_max_body_size 9m; ${locations} }' >/etc/nginx/conf.d/default.conf; nginx -g 'daemon off;'"]`,
  ),
  service(name, 'port: 8080, targetPort: 80'),
];

beforeEach(async () => {
  clinic = await openClinic();
  const { clock } = clinic.lab.world;
  const informers = createInformerFactory({ client: clinic.client, clock });
  informers.start();
  objects = {
    informer: (ref) => informers.informer(ref),
    events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
    nowMs: () => clock.nowMs(),
    readLog: async () => '',
  };
  await apply(pod('web'), pod('client'), service('web', 'port: 8080, targetPort: 80'));
  return () => informers.dispose();
});
afterEach(() => clinic.close());

async function apply(...manifests: readonly string[]): Promise<void> {
  await clinic.apply(manifests.join('\n---\n'));
  await clinic.lab.advance(10_000);
}

async function run(script: string, name = 'client'): Promise<void> {
  const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
  await clinic.lab.passUntil(
    Promise.resolve(kubelet?.exec({ namespace: 'default', name }, 'main', ['sh', '-c', script], { tty: false })),
  );
  await clinic.lab.advance(8_000);
}
const visit = (path: string) => `curl -s -H 'Host: shop.localhost' lab-ingress.kube-system${path}`;

/** Presses the first button. */
async function fix(reason: Reason | undefined): Promise<void> {
  const { object, changes } = reason?.fixes[0] as Extract<Fix, { kind: 'change' }>;
  const client = clinic.client.resource<KubernetesObject>(viewedResources[object.kind as keyof ViewedKinds]);
  await clinic.lab.passUntil(client.get(object).then((old) => client.update(withChanges(old, changes))));
  await clinic.lab.advance(15_000);
}

const createTrace = (spec: PacketTrace['spec']) =>
  clinic.client.resource(resourceRefs.PacketTrace).create({ metadata: { name: '' }, spec });
const follow = (url: string, from?: string): Promise<FollowedRequest> =>
  clinic.lab.passUntil(
    followUrl(
      { objects, createTrace },
      url,
      from === undefined ? undefined : { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: from },
    ),
  );
const report = (request: FollowedRequest): string =>
  formatFindings(
    { request, reasons: request.reasons, unexplained: [], gaps: new Map(), namespace: 'default', subject: undefined },
    say,
  ).replace(/10\.\d+\.\d+\.\d+/g, 'IP');

const hopsOf = ({ path }: FollowedRequest): string =>
  path.map(({ type, failure }) => (failure ? `✗${type}` : type)).join(' ');

/** Checks the types of the hops and the causes, and then the wording. */
function expectReport(request: FollowedRequest, facts: { hops: string; causes: readonly CauseFacts[] }): void {
  expect(hopsOf(request)).toEqual(facts.hops);
  expectCauses(request.reasons, facts.causes, report(request));
}

/** The types of the hops, and the ids of the causes. */
async function outline(url: string, from?: string): Promise<string> {
  const request = await follow(url, from);
  return [hopsOf(request), ...request.reasons.map(({ id }) => id)].join(' ');
}

const causesAbout = async (subject: string): Promise<string> =>
  (
    await clinic.lab.passUntil(
      lookOnce(objects, (view) => causesOnPathsOf(({ kind, name }) => `${kind}/${name}` === subject, view)),
    )
  )
    .map(({ id }) => id)
    .filter((id, at, ids) => ids.indexOf(id) === at)
    .join();
const calls = async () => (await clinic.lab.passUntil(clinic.client.resource(resourceRefs.FailedCall).list())).items;
const ids = () => clinic.keeper.current.map(({ id }) => id);

it('a policy with the port of the Service is the cause for each object on the path, until it is fixed', async () => {
  await apply(pod('other'), policy('{podSelector: {matchLabels: {app: web}}, ingress: [{ports: [{port: 8080}]}]}'));
  await run('curl -s -m 1 web:8080');
  for (const subject of ['Pod/client', 'Service/web', 'NetworkPolicy/guard', 'Pod/web'])
    expect(await causesAbout(subject)).toBe('policy-drops');
  expect(await causesAbout('Pod/other')).toBe('');
  expectReport(await follow('web:8080', 'client'), {
    hops: 'Client DNS Service ✗NetworkPolicy',
    causes: [
      {
        id: 'policy-drops',
        health: 'warning',
        object: 'NetworkPolicy guard',
        field: 'spec.ingress.0.ports',
        fixes: [{ change: 'NetworkPolicy guard', set: { 'spec.ingress.0.ports.[]': { protocol: 'TCP', port: 80 } } }],
      },
    ],
  });
  await fix(await clinic.reason('policy-drops'));
  expect(await outline('web:8080', 'client')).toBe('Client DNS Service Pod Port HTTP');
  expect(await calls()).toEqual([]);
});

it('a policy that blocks DNS is the cause for the caller', async () => {
  const dns = pod('dns').replace('labels: {app: dns}', 'namespace: kube-system, labels: {k8s-app: kube-dns}');
  await apply(dns, policy('{podSelector: {}, policyTypes: [Egress]}'));
  await run('curl -s web:8080');
  expect([await causesAbout('Pod/client'), await causesAbout('Pod/web')]).toEqual(['policy-dns', '']);
  expect(await outline('web:8080', 'client')).toBe('Client ✗DNS policy-dns');
});

it('a call to localhost on the port of another pod’s Service, until the pod opens that port', async () => {
  await apply(
    pod(
      'shop',
      'image: busybox, command: [sh, -c, "until test -e /tmp/open; do sleep 1; done; sleep 99 | nc -l -p 8080"], env: [{name: DB_HOST, value: localhost}, {name: WEB_HOST, value: localhost}]',
    ),
  );
  await run('wget localhost:9999', 'shop');
  expect(ids()).toEqual([]);
  await run('wget localhost:8080', 'shop');
  await awaitCause(clinic, {
    id: 'calls-localhost',
    health: 'warning',
    object: 'Pod shop',
    field: 'spec.containers.0.env.1.value',
    fixes: [{ change: 'Pod shop', set: { 'spec.containers.0.env.1.value': 'web' } }],
  });
  await run('touch /tmp/open', 'shop');
  expect(ids()).toEqual([]);
});

it.each([
  ['WEB_HOST', 'It reads the variable WEB_HOST, which is not set. The Service web has this port.'],
  ['MAIL_HOST', 'Nothing answers there. The Service web has this port.'],
])('a call to localhost after a read of the unset %s', async (name, more) => {
  await apply(pod('shop', `image: busybox, command: [sh, -c, "echo $${name}; sleep 999"]`));
  await run('wget localhost:8080', 'shop');
  await clinic.lab.advance(10_000);
  expect(tell(await clinic.reason('calls-localhost')).split('\n')[1]).toBe(
    `The program calls localhost:8080, which is its own pod. ${more}`,
  );
});

it('a prefix that the app does not know, but no missing page', async () => {
  await apply(ingress('site', '/shop', 'web'));
  await run(visit('/shop/missing'));
  expect(ids()).toEqual([]);
  expect(await outline('shop.localhost/shop/missing')).toBe('Client Ingress Service Pod Port ✗HTTP nginx-response');
  expectReport(await follow('shop.localhost/shop/index.html'), {
    hops: 'Client Ingress Service Pod Port ✗HTTP',
    causes: [
      {
        id: 'ingress-prefix',
        health: 'warning',
        object: 'Ingress site',
        field: 'spec.rules.0.http.paths.0',
        fixes: [
          {
            change: 'Ingress site',
            set: {
              'spec.rules.0.http.paths.0.path': '/shop(/|$)(.*)',
              'spec.rules.0.http.paths.0.pathType': 'ImplementationSpecific',
              'metadata.annotations.nginx.ingress.kubernetes.io/use-regex': 'true',
              'metadata.annotations.nginx.ingress.kubernetes.io/rewrite-target': '/$2',
            },
          },
        ],
      },
    ],
  });
  await run(visit('/shop'));
  const reason = await awaitCause(clinic, {
    id: 'ingress-prefix',
    health: 'warning',
    object: 'Ingress site',
    field: 'spec.rules.0.http.paths.0',
    fixes: [
      {
        change: 'Ingress site',
        set: {
          'spec.rules.0.http.paths.0.path': '/shop(/|$)(.*)',
          'spec.rules.0.http.paths.0.pathType': 'ImplementationSpecific',
          'metadata.annotations.nginx.ingress.kubernetes.io/use-regex': 'true',
          'metadata.annotations.nginx.ingress.kubernetes.io/rewrite-target': '/$2',
        },
      },
    ],
  });
  for (const subject of ['Pod/client', 'Ingress/site', 'Service/web', 'Pod/web'])
    expect(await causesAbout(subject)).toBe(reason.id);
  await fix(reason);
  expect(ids()).toEqual([]);
  expect(await outline('shop.localhost/shop')).toBe('Client Ingress Service Pod Port HTTP');
  // The host has no certificate of its own.
  expect(await outline('https://shop.localhost/shop/index.html')).toBe(
    'Client Ingress Service Pod Port HTTP ingress-detour',
  );
  expect(await outline('shop.localhost/shopping')).toBe('Client ✗Ingress ingress-no-rule');
});

it('a rewrite that the app does not need, and no advice for an app that knows its prefix', async () => {
  await apply(
    ...app('api', 'location /api/items { return 200; } location / { return 404; }'),
    ingress('site', '/api', 'api', 'rewrite-target: /'),
  );
  const reason = (await follow('shop.localhost/api/items')).reasons.find(({ id }) => id === 'ingress-rewrite');
  expectCause(reason, {
    id: 'ingress-rewrite',
    health: 'warning',
    object: 'Ingress site',
    field: 'spec.rules.0.http.paths.0',
    fixes: [
      { change: 'Ingress site', set: { 'metadata.annotations.nginx.ingress.kubernetes.io/rewrite-target': undefined } },
    ],
  });
  await fix(reason);
  expect(await outline('shop.localhost/api/items')).toBe('Client Ingress Service Pod Port HTTP');
  await run(visit('/api'));
  expect(ids()).toEqual([]);
});

it('a body that is too large for the Ingress, but not one that the app refuses', async () => {
  const upload = (path: string) => run(`head -c 1100000 /dev/zero | ${visit(path)} --data-binary @-`);
  await apply(...app('api', 'return 200;'), ingress('site', '/', 'api'));
  await upload('/upload?token=secret');
  const reason = await awaitCause(clinic, {
    id: 'ingress-body-size',
    health: 'warning',
    object: 'Ingress site',
    field: 'spec.rules.0.http.paths.0',
    fixes: [
      { change: 'Ingress site', set: { 'metadata.annotations.nginx.ingress.kubernetes.io/proxy-body-size': '4m' } },
    ],
  });
  await fix(reason);
  await apply(ingress('large', '/large', 'web', 'proxy-body-size: 8m'), ingress('small', '/small', 'api'));
  await upload('/upload');
  await upload('/large');
  expect(ids()).toEqual(['nginx-response']);
  await upload('/small');
  expect(clinic.keeper.current.flatMap(({ object }) => (object.kind === 'Ingress' ? object.name : []))).toEqual([
    'small',
  ]);
});

it('follows a 502 through an app to the call that has failed', async () => {
  await apply(
    service('api', 'port: 80, targetPort: 81', 'web'),
    ...app('front', 'location / { proxy_pass http://api; }'),
    ingress('site', '/', 'front'),
  );
  expectReport(await follow('shop.localhost'), {
    hops: 'Client Ingress Service Pod Port Service Pod ✗Port',
    causes: [
      {
        id: 'call-refused',
        health: 'warning',
        object: 'Service api',
        field: 'spec.ports.0.targetPort',
        fixes: [{ change: 'Service api', set: { 'spec.ports.0.targetPort': 80 } }],
      },
    ],
  });
  await clinic.lab.advance(1_000);
  expect(await causesAbout('Ingress/site')).toBe('call-refused');
  await fix(await clinic.reason('call-refused'));
  expect(await outline('shop.localhost')).toBe('Client Ingress Service Pod Port HTTP');
});

it.each([
  ['web:81', 'call-wrong-port', 'spec.ports'],
  ['web:8080', 'policy-drops', 'spec.ingress.0.from.0.podSelector.matchLabels'],
])('a proxy that still waits for %s is the cause for its Service and Ingress', async (upstream, id, field) => {
  await apply(
    policy('{podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {app: none}}}]}]}'),
    ...app('front', `location / { proxy_pass http://${upstream}; }`),
    service('other', 'port: 8080, targetPort: 80', 'client'),
    ingress('site', '/', 'front'),
    ingress('other', '/other', 'other'),
  );
  await run(`${visit('/')} -m 1`);
  for (const subject of ['Ingress/site', 'Service/front']) expect(await causesAbout(subject)).toBe(id);
  for (const subject of ['Ingress/other', 'Service/other']) expect(await causesAbout(subject)).toBe('');
  expect(manifestFieldOf(await clinic.reason(id))?.field.join('.')).toBe(field);
});

it('a failed path tells of a pod on it that has an old configuration', async () => {
  const data = (port: number) => ({ 'default.conf': `server { location / { proxy_pass http://web:${port}; } }` });
  await apply(
    JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'conf' }, data: data(81) }),
    `{apiVersion: v1, kind: Pod, metadata: {name: front, labels: {app: front}}, spec: {volumes: [{name: c, configMap: {name: conf}}],
      containers: [{name: main, image: nginx, volumeMounts: [{name: c, mountPath: /etc/nginx/conf.d}]}]}}`,
    service('front', 'port: 8080, targetPort: 80'),
  );
  await clinic.patch('ConfigMap', 'conf', { data: data(8080) });
  await clinic.reason('stale-config', 120_000);
  expect(await outline('front:8080', 'client')).toMatch(/✗Service stale-config call-wrong-port$/);
  expect(await outline('tcp://front:8080', 'client')).toMatch(/^Client DNS Service Pod Port stale-config/);
  expect(await outline('web:81', 'client')).toBe('Client DNS ✗Service call-wrong-port');
});

it('a prefix without a fix points at its rule', async () => {
  const other = '{path: /a, pathType: Exact, backend: {service: {name: web, port: {number: 8080}}}}';
  await apply(ingress('site', '/shop', 'web').replace('paths: [', `paths: [${other}, `));
  const { reasons } = await follow('shop.localhost/shop');
  expect(reasons.map((reason) => manifestFieldOf(reason)?.field.join('.'))).toEqual(['spec.rules.0.http.paths.1']);
});

it('marks the first hop that fails', async () => {
  await apply(
    service('empty', 'port: 8080', 'wep'),
    ingress('a', '/empty', 'empty'),
    ingress('b', '/none', 'none').replace(
      'paths: [',
      'paths: [{path: /other, pathType: Exact, backend: {service: {name: web, port: {number: 1}}}}, ',
    ),
  );
  const lines: string[] = [];
  for (const url of ['tcp://web:8080', 'wbe', 'web:81', 'empty:8080', 'https://web:8080', '192.0.2.1'])
    lines.push(`${url}: ${await outline(url, 'client')}`);
  for (const url of ['shop.localhost/empty', 'shop.localhost/none', 'localhost:81'])
    lines.push(`${url}: ${await outline(url)}`);
  expect(lines).toEqual([
    'tcp://web:8080: Client DNS Service Pod Port',
    'wbe: Client ✗DNS name-unknown',
    'web:81: Client DNS ✗Service call-wrong-port',
    'empty:8080: Client DNS ✗Service service-label',
    'https://web:8080: Client DNS Service Pod Port ✗HTTP',
    '192.0.2.1: Client ✗Port',
    'shop.localhost/empty: Client Ingress ✗Service service-label',
    'shop.localhost/none: Client ✗Ingress ingress-service ingress-port',
    'localhost:81: Client ✗Port',
  ]);
  await expect(follow('http://elsewhere.invalid')).rejects.toThrow('nothing outside the lab is tried');
  for (const url of ['ftp://web', 'http://me:secret@web', 'tcp://web', ''])
    await expect(clinic.lab.passUntil(createTrace({ from: {}, to: {}, url }))).rejects.toThrow(
      /spec\.(url|to): Required/,
    );
});

it('keeps few records of many failures, and none of successes', async () => {
  await apply(ingress('site', '/', 'web'));
  await run(`curl -s web:8080; ${visit('/')}`);
  expect(await calls()).toEqual([]);
  await run(`curl -s -H 'Host: x' lab-ingress.kube-system; for n in $(seq 20); do ${visit('/$n')}; done`);
  expect((await calls()).map(({ spec }) => spec.response?.path ?? spec.route?.host).join(' ')).toBe(
    'x /16 /17 /18 /19 /20',
  );
});

it('a request for a node port that another program has fails, until that program ends', async () => {
  const other = await clinic.lab.world.sockets.listen(30_080, () => undefined);
  await apply(service('open', 'port: 80, nodePort: 30080', 'web').replace('spec: {', 'spec: {type: NodePort, '));
  const request = await follow('localhost:30080');
  expectReport(request, {
    hops: 'Client ✗Port',
    causes: [{ id: 'computer-port', health: 'warning', object: 'Service open' }],
  });
  other.dispose();
  await clinic.lab.advance(2000);
  expect(clinic.lab.cluster.network.computerPorts.openPorts).toEqual([30_080]);
  expect(report(await follow('localhost:30080'))).toContain('The request has succeeded.');
});

it('a program at ::1 gets the requests for localhost, but not those for 127.0.0.1', async () => {
  clinic.lab.world.sockets.isListening = async (address, port) => address === '::1' && port === 5000;
  await apply(service('open', 'port: 5000, targetPort: 80', 'web').replace('spec: {', 'spec: {type: LoadBalancer, '));
  expect(await outline('localhost:5000')).toBe('Client ✗Port computer-port');
  expect(report(await follow('127.0.0.1:5000'))).toContain('The request has succeeded.');
  const events = await clinic.lab.passUntil(clinic.client.resource(resourceRefs.Event).list());
  expect(events.items.filter(({ reason }) => reason === 'PortUnavailable').map(({ message }) => message)).toEqual([
    'Another program listens on port 5000 over IPv6, so localhost:5000 leads to that program. Use 127.0.0.1:5000, or another port.',
  ]);
});
