// @module-tag cpu-bound
// Mistakes in Ingresses, proxies, Services and policies, with which every pod is ready.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import {
  builtinResources,
  type Event,
  gatewayResources,
  type KubernetesObject,
  type PacketTrace,
  type ResourceRef,
  resourceRefs,
} from '../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { causesOnPathsOf, type Reason } from '../../src/why/index.ts';
import { createReasonKeeper, type FindOptions, findReasons, lookOnce } from '../../src/why/keeper/index.ts';
import { followUrl } from '../../src/tools/why/follow-url.ts';
import { type Clinic, openClinic, tell } from './clinic.ts';
import { type CauseFacts, expectCauses, factsOf } from './expect-cause.ts';

let clinic: Clinic;
let objects: FindOptions;
const nginx = 'nginx.ingress.kubernetes.io/';
const pod = (name: string, script = 'true', namespace = 'default'): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, namespace: ${namespace}, labels: {app: ${name}}},
    spec: {containers: [{name: main, image: nginx, command: [sh, -c, ${JSON.stringify(`${script}; nginx -g 'daemon off;'`)}]}]}}`;
const site = (lines: string): string =>
  `echo 'server { root /usr/share/nginx/html; ${lines} }' >/etc/nginx/conf.d/default.conf`;
const service = (name: string, spec = `selector: {app: ${name}}, ports: [{port: 80}]`): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {${spec}}}`;
const ingress = (
  name: string,
  annotations: string,
  { path = '/', type = 'ImplementationSpecific', to = 'web', tls = '', host = `${name}.localhost` } = {},
): string =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}, annotations: {${annotations}}}, spec: {tls: [${tls}],
    rules: [{host: "${host}", http: {paths: [{path: "${path}", pathType: ${type}, backend: {service: {name: ${to}, port: {number: 80}}}}]}}]}}`;
const guarded = (name: string, spec: string): readonly string[] => [
  pod(name),
  service(name),
  `{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: ${name}}, spec: {podSelector: {matchLabels: {app: ${name}}}, ${spec}}}`,
];

beforeAll(async () => {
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
  const locations =
    'absolute_redirect off; location /private { return 302 /login; } location /self { return 301 /self; } location /port { return 301 http://$host:8080/; }';
  await apply(
    '{apiVersion: v1, kind: Namespace, metadata: {name: other}}',
    pod('web', site(locations)),
    service('web'),
    pod('client', 'true', 'other'),
    '{apiVersion: v1, kind: Pod, metadata: {name: cache, labels: {app: cache}}, spec: {containers: [{name: main, image: redis, ports: [{name: data, containerPort: 6379}]}]}}',
    service('cache', 'selector: {app: cache}, ports: [{port: 80, targetPort: 6379}]'),
  );
  return () => informers.dispose();
});
afterAll(() => clinic.close());

async function apply(...manifests: readonly string[]): Promise<void> {
  // Only an apply records managedFields for a client in this process.
  const options = { type: 'application/apply-patch+yaml', fieldManager: 'test' } as const;
  for (const object of manifests.map((text): KubernetesObject => parse(text))) {
    const ref = [...builtinResources, ...Object.values(gatewayResources)].find(
      ({ kind }) => kind === object.kind,
    ) as ResourceRef<KubernetesObject>;
    const name = { ...(ref.namespaced && { namespace: 'default' }), ...object.metadata };
    await clinic.lab.passUntil(clinic.client.resource(ref).patch(name, object, options));
  }
  await clinic.lab.advance(12_000);
}

const said = (reasons: readonly Reason[]): string =>
  reasons
    .map((reason) => `'${reason.id}' ${tell(reason).split('\n').slice(1, -reason.fixes.length).join(' ')}`)
    .join('\n  ')
    .replace(/10\.244\.\d+\.\d+/g, 'IP');
/** What is told without a trace. */
const reasonsAbout = (names: readonly string[]) =>
  clinic.keeper.current.filter(({ object }) => names.includes(object.name));
const unasked = (...names: readonly string[]): string => said(reasonsAbout(names));
const expectUnasked = (names: readonly string[], facts: readonly CauseFacts[]): void =>
  expectCauses(reasonsAbout(names), facts, unasked(...names));

/** Traces each URL from a pod in another namespace, or from outside if it is for localhost. */
async function follow(urls: readonly string[]): Promise<readonly { request: string; reasons: readonly Reason[] }[]> {
  const createTrace = (spec: PacketTrace['spec']) =>
    clinic.client.resource(resourceRefs.PacketTrace).create({ metadata: { name: '' }, spec });
  const client = { apiVersion: 'v1', kind: 'Pod', namespace: 'other', name: 'client' };
  const traces = [];
  for (const url of urls) {
    const { reasons, path } = await clinic.lab.passUntil(
      followUrl({ objects, createTrace }, url, url.includes('localhost') ? undefined : client),
    );
    traces.push({ request: `${path.at(-1)?.failure ? '✗' : '→'} ${url}`, reasons });
  }
  await clinic.lab.advance(3_000);
  return traces;
}

const tellTraces = (traces: Awaited<ReturnType<typeof follow>>): string =>
  traces.map(({ request, reasons }) => `${request} ${said(reasons)}`.trim()).join('\n');
const trace = async (...urls: readonly string[]): Promise<string> => tellTraces(await follow(urls));

/** A key is `✗ URL` for a request that fails, and `→ URL` for one that succeeds. */
async function expectTraces(facts: Readonly<Record<string, readonly CauseFacts[]>>): Promise<void> {
  const traces = await follow(Object.keys(facts).map((request) => request.slice(2)));
  const found = Object.fromEntries(traces.map(({ request, reasons }) => [request, reasons.map(factsOf)]));
  expect(found).toStrictEqual(facts);
  expect(tellTraces(traces)).toMatchSnapshot();
}

it('a trace tells what an Ingress has done to a request', async () => {
  await apply(
    ingress('flat', `${nginx}rewrite-target: /`),
    ingress('group', `${nginx}rewrite-target: /$1`, { path: '/app(/|$)(.*)' }),
    ingress('strip', `${nginx}rewrite-target: /$2`, { path: '/app(/|$)(.*)' }),
    ingress('tls', `${nginx}backend-protocol: HTTPS`),
    ingress('redis', '', { to: 'cache' }),
    ingress('office', `${nginx}whitelist-source-range: 192.0.2.0/24`),
    ingress('exact', '', { path: '/api', type: 'Exact' }),
    ingress('forced', `${nginx}force-ssl-redirect: "true"`),
    ingress('plain', ''),
  );
  expect(unasked('flat', 'group', 'tls', 'office')).toBe('');
  await expectTraces({
    '→ flat.localhost/game.js': [
      {
        id: 'ingress-response',
        health: 'none',
        object: 'Ingress flat',
        field: 'metadata.annotations.nginx.ingress.kubernetes.io/rewrite-target',
      },
    ],
    '→ group.localhost/app/users': [
      {
        id: 'ingress-response',
        health: 'none',
        object: 'Ingress group',
        field: 'metadata.annotations.nginx.ingress.kubernetes.io/rewrite-target',
      },
    ],
    '→ strip.localhost/app/private': [
      { id: 'ingress-detour', health: 'none', object: 'Ingress strip', field: 'spec.rules.0.http.paths.0' },
    ],
    '✗ strip.localhost/app/a.png': [
      { id: 'ingress-detour', health: 'none', object: 'Ingress strip', field: 'spec.rules.0.http.paths.0' },
      { id: 'nginx-response', health: 'warning', object: 'Pod web', field: 'spec.containers' },
    ],
    '✗ tls.localhost': [
      {
        id: 'ingress-response',
        health: 'warning',
        object: 'Ingress tls',
        field: 'metadata.annotations.nginx.ingress.kubernetes.io/backend-protocol',
      },
    ],
    '✗ redis.localhost': [{ id: 'ingress-response', health: 'warning', object: 'Ingress redis', field: 'spec' }],
    '✗ office.localhost': [
      {
        id: 'ingress-response',
        health: 'warning',
        object: 'Ingress office',
        field: 'metadata.annotations.nginx.ingress.kubernetes.io/whitelist-source-range',
      },
    ],
    '✗ exact.localhost/api/users': [
      { id: 'ingress-no-rule', health: 'warning', object: 'Ingress exact', field: 'spec.rules' },
    ],
    '→ forced.localhost': [
      { id: 'ingress-detour', health: 'none', object: 'Ingress forced', field: 'spec.rules.0.http.paths.0' },
    ],
    '✗ plain.localhost/self': [{ id: 'ingress-response', health: 'warning', object: 'Ingress plain', field: 'spec' }],
    '→ plain.localhost/port': [
      { id: 'ingress-detour', health: 'none', object: 'Ingress plain', field: 'spec.rules.0.http.paths.0' },
    ],
  });
  expectUnasked(
    ['flat', 'strip', 'forced', 'web'],
    [
      {
        id: 'ingress-response',
        health: 'none',
        object: 'Ingress flat',
        field: 'metadata.annotations.nginx.ingress.kubernetes.io/rewrite-target',
      },
    ],
  );
});

it('ordinary requests and settings get no note', async () => {
  await apply(
    ingress('one', `${nginx}rewrite-target: /, ingress.kubernetes.io/rewrite-target: /`, { path: '/visits' }),
    ingress('two', `${nginx}rewrite-target: /$2, ${nginx}proxy-send-timeout: "9"`, { path: '/app(/|$)(.*)' }),
    ingress('three', ''),
  );
  const urls = [
    'one.localhost/visits/',
    'two.localhost/app',
    'two.localhost/app/index.html',
    'three.localhost/private',
    'web.default',
  ];
  expect(await trace(...urls)).toBe(urls.map((url) => `→ ${url}`).join('\n'));
  expect(unasked('one', 'two', 'three')).toBe('');
});

it('a failure outlasts a change of another Ingress, but not of its own', async () => {
  await apply(
    ingress('kept', `${nginx}rewrite-target: /`, { path: '/(.*)' }),
    ingress('shut', '', { to: 'shut' }),
    ...guarded('shut', 'ingress: []'),
  );
  await trace('shut.localhost', 'kept.localhost/index.html');
  await apply(ingress('unrelated', ''));
  const causes = async (): Promise<readonly string[]> => {
    const found = lookOnce(objects, (view) => causesOnPathsOf(({ name }) => name === 'shut', view));
    return [...new Set((await clinic.lab.passUntil(found)).map(({ id }) => id))];
  };
  expect(unasked('kept')).toMatch(/The app was asked for \/ instead/);
  expect(await causes()).toEqual(['policy-drops']);
  await apply(
    ingress('kept', `${nginx}rewrite-target: /$1`, { path: '/(.*)' }),
    ...guarded('shut', 'ingress: [{from: [{namespaceSelector: {}}]}]').slice(2),
  );
  expect([unasked('kept'), await causes()]).toEqual(['', []]);
});

it('a timeout is blamed on its annotation only if no call of the app has failed', async () => {
  const limit = `${nginx}proxy-read-timeout: "1"`;
  await apply(
    '{apiVersion: v1, kind: Pod, metadata: {name: slow, labels: {app: slow}}, spec: {containers: [{name: main, image: busybox, command: [sh, -c, "sleep 999 | nc -l -p 80; sleep 999"]}]}}',
    service('slow'),
    ingress('slow', limit, { to: 'slow' }),
    pod('stuck', site('location / { proxy_pass http://web:81; }')),
    service('stuck'),
    ingress('stuck', limit, { to: 'stuck' }),
  );
  await apply(pod('bystander', 'curl nowhere'), service('bystander'));
  await expectTraces({
    '✗ slow.localhost': [{ id: 'ingress-response', health: 'warning', object: 'Ingress slow', field: 'spec' }],
  });
  expect(await trace('stuck.localhost')).toMatch(/^✗ stuck.localhost .call-wrong-port.*$/);
  expect(unasked('stuck')).toBe('');
});

it('settings without effect are told until they are corrected', async () => {
  await apply(
    '{apiVersion: v1, kind: Secret, metadata: {name: broken}, stringData: {tls.crt: x, tls.key: x}}',
    ingress('cert', '', { tls: '{hosts: [cert.localhost], secretName: broken}' }),
    ingress('host', '', { tls: '{hosts: [example.com]}' }),
    ingress('typo', `${nginx}rewrite-taget: /`),
    ingress('unit', `${nginx}proxy-read-timeout: 90s`),
    ingress('cors', `${nginx}cors-allow-origin: "*"`),
    ingress('auth', `${nginx}auth-type: basic, ${nginx}auth-secret: users`),
  );
  expectUnasked(
    ['cert', 'host', 'typo', 'unit', 'cors', 'auth'],
    [
      { id: 'ingress-ignored', health: 'none', object: 'Ingress auth', field: 'spec' },
      { id: 'ingress-certificate', health: 'none', object: 'Ingress cert', field: 'spec.tls' },
      { id: 'ingress-ignored', health: 'none', object: 'Ingress cors', field: 'spec' },
      { id: 'ingress-certificate', health: 'none', object: 'Ingress host', field: 'spec.tls' },
      { id: 'ingress-ignored', health: 'none', object: 'Ingress typo', field: 'spec' },
      { id: 'ingress-ignored', health: 'none', object: 'Ingress unit', field: 'spec' },
    ],
  );
  await apply('{apiVersion: v1, kind: Secret, metadata: {name: users}, stringData: {auth: "a:b"}}');
  await expectTraces({
    '✗ auth.localhost': [
      {
        id: 'ingress-response',
        health: 'warning',
        object: 'Ingress auth',
        field: 'metadata.annotations.nginx.ingress.kubernetes.io/auth-secret',
      },
    ],
  });
  expect(unasked('auth')).toBe('');
});

it('an app’s own nginx tells the reason of its response', async () => {
  const locations = [
    'location /api/ { proxy_pass http://web; }',
    'location /good/ { proxy_pass http://web/; }',
    'location /var/ { resolver 10.96.0.10; set $to web.default.svc.cluster.local; proxy_pass http://$to/; }',
    'location /spa/ { try_files $uri /index.html; }',
    'location /loop/ { try_files $uri /loop/index.html; }',
    'location /admin { deny all; }',
  ];
  await apply(pod('proxy', site(locations.join(' '))), service('proxy'));
  await expectTraces({
    '✗ proxy.default/api/index.html': [
      { id: 'nginx-response', health: 'none', object: 'Pod proxy', field: 'spec.containers' },
      { id: 'nginx-response', health: 'warning', object: 'Pod web', field: 'spec.containers' },
      { id: 'call-wrong-port', health: 'none', object: 'Service web', field: 'spec.ports' },
    ],
    '→ proxy.default/good/index.html': [
      { id: 'call-wrong-port', health: 'none', object: 'Service web', field: 'spec.ports' },
    ],
    '→ proxy.default/var/users': [
      { id: 'nginx-response', health: 'none', object: 'Pod proxy', field: 'spec.containers' },
      { id: 'call-wrong-port', health: 'none', object: 'Service web', field: 'spec.ports' },
    ],
    '→ proxy.default/spa/main.js': [
      { id: 'nginx-response', health: 'none', object: 'Pod proxy', field: 'spec.containers' },
    ],
    '→ proxy.default/spa/cart': [],
    '✗ proxy.default/loop/a': [
      { id: 'nginx-response', health: 'warning', object: 'Pod proxy', field: 'spec.containers' },
    ],
    '✗ proxy.default/admin': [
      { id: 'nginx-response', health: 'warning', object: 'Pod proxy', field: 'spec.containers' },
    ],
    '✗ proxy.default/cart': [
      { id: 'nginx-response', health: 'warning', object: 'Pod proxy', field: 'spec.containers' },
    ],
  });
});

it('a Service tells why it has not delivered a call', async () => {
  await apply(
    service('named', 'selector: {app: cache}, ports: [{port: 80, protocol: UDP, targetPort: data}]'),
    service('bare', 'ports: [{port: 80}]'),
    service('manual', 'ports: [{port: 80, name: http}]'),
    '{apiVersion: v1, kind: Endpoints, metadata: {name: manual}, subsets: [{addresses: [{ip: 10.244.0.99}], ports: [{port: 80, name: web}]}]}',
    service('headless', 'clusterIP: None, selector: {app: web}, ports: [{port: 8080, targetPort: 80}]'),
    service('short', 'type: ExternalName, externalName: web.default'),
    service('address', 'type: ExternalName, externalName: 192.0.2.1'),
    service('node', 'type: NodePort, selector: {app: web}, ports: [{port: 8081, targetPort: 80, nodePort: 30001}]'),
    service('udp', 'type: NodePort, selector: {app: web}, ports: [{port: 80, protocol: UDP, nodePort: 30002}]'),
    service('local', 'internalTrafficPolicy: Local, ports: [{port: 80}]'),
    '{apiVersion: v1, kind: Endpoints, metadata: {name: local}, subsets: [{addresses: [{ip: 10.244.0.99, nodeName: far}], ports: [{port: 80}]}]}',
  );
  expect(unasked('named')).toMatch(/protocol: UDP, but the pods’ port “data” has TCP/);
  expect(unasked('bare', 'manual', 'headless', 'short', 'address', 'node', 'udp', 'local')).toBe('');
  await expectTraces({
    '✗ bare.default': [{ id: 'service-routing', health: 'warning', object: 'Service bare', field: 'spec.selector' }],
    '✗ manual.default': [{ id: 'service-routing', health: 'warning', object: 'Service manual', field: 'spec.ports' }],
    '✗ headless.default:8080': [
      { id: 'service-routing', health: 'warning', object: 'Service headless', field: 'spec.clusterIP' },
    ],
    '✗ short.default': [
      { id: 'service-routing', health: 'warning', object: 'Service short', field: 'spec.externalName' },
    ],
    '✗ address.default': [
      { id: 'service-routing', health: 'warning', object: 'Service address', field: 'spec.externalName' },
    ],
    '✗ local.default': [
      { id: 'service-routing', health: 'warning', object: 'Service local', field: 'spec.internalTrafficPolicy' },
    ],
    '✗ localhost:8081': [{ id: 'service-routing', health: 'warning', object: 'Service node', field: 'spec.ports' }],
    '✗ localhost:30002': [{ id: 'service-routing', health: 'warning', object: 'Service udp', field: 'spec.ports' }],
    '✗ localhost:6379': [{ id: 'service-routing', health: 'warning', object: 'Service cache', field: 'spec.type' }],
  });
});

it('a Service with an unrelated workload, a pod’s name that DNS lacks, and no guess about a 401 with a cookie', async () => {
  const set = (name: string, app: string, more = ''): string =>
    `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: ${name}}, spec: {serviceName: ${app}, selector: {matchLabels: {set: ${name}}},
      template: {metadata: {labels: {set: ${name}, app: ${app}}}, spec: {containers: [{name: main, image: "nginx:alpine", ${more}}]}}}}`;
  const refuses = `command: [sh, -c, "${site('return 401;')}; nginx -g 'daemon off;'"]`;
  await apply(
    set('shop', 'shop'),
    set('blog', 'shop'),
    service('shop'),
    set('api', 'api', refuses),
    set('api-canary', 'api', refuses),
    service('api'),
    ingress('login', '', { to: 'api' }),
    set(
      'ring',
      'ring',
      'readinessProbe: {tcpSocket: {port: 81}}, command: [sh, -c, "until nslookup ring-0.ring; do sleep 5; done"]',
    ),
    service('ring', 'clusterIP: None, selector: {app: ring}, ports: [{port: 80}]'),
  );
  const script = 'curl -b a=b -H "Host: login.localhost" lab-ingress.kube-system';
  const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
  await clinic.lab.passUntil(
    Promise.resolve(
      kubelet?.exec({ namespace: 'other', name: 'client' }, 'main', ['sh', '-c', script], { tty: false }),
    ),
  );
  await expectTraces({
    '✗ ring-0.ring.default': [
      { id: 'name-unknown', health: 'warning', object: 'Pod client', field: 'spec.containers.0.command.0' },
    ],
    '✗ ring-0.ring.prod.svc': [
      { id: 'service-routing', health: 'warning', object: 'Service ring', field: 'spec.clusterIP' },
    ],
  });
  expect(unasked('ring')).toMatch(/DNS has no ring-0.ring, .*publishNotReadyAddresses/);
  expectUnasked(
    ['shop', 'api', 'login'],
    [{ id: 'service-shared', health: 'none', object: 'Service shop', field: 'spec.selector' }],
  );
});

it('a policy tells by which aspect its rule misses a connection, or lets it in', async () => {
  const client = 'podSelector: {matchLabels: {app: client}}';
  const specs = [
    `ingress: [{from: [{${client}}]}]`,
    'ingress: [{from: [{namespaceSelector: {matchLabels: {name: other}}}]}]',
    'ingress: [{from: [{ipBlock: {cidr: 10.96.0.0/12}}]}]',
    'policyTypes: [Ingress, Egress], egress: [{}]',
    'ingress: [{from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: other}}}, {podSelector: {matchLabels: {app: web}}}]}]',
    `ingress: [{from: [{${client}}]}, {ports: [{port: 80}]}]`,
    `ingress: [{from: [{${client}, namespaceSelector: {}}]}]`,
    'policyTypes: [Ingress], ingress: [{}], egress: [{ports: [{port: 53}]}]',
    `ingress: [{from: [{namespaceSelector: {}}, {${client}}]}]`,
  ];
  await apply(...specs.flatMap((spec, index) => guarded(`p${index}`, spec)));
  expectUnasked(
    [...specs.map((_, index) => `p${index}`)],
    [
      { id: 'policy-loose', health: 'none', object: 'NetworkPolicy p7', field: 'spec.egress' },
      { id: 'policy-loose', health: 'none', object: 'NetworkPolicy p8', field: 'spec.ingress' },
    ],
  );
  await expectTraces({
    '✗ p0.default': [{ id: 'policy-drops', health: 'warning', object: 'NetworkPolicy p0', field: 'spec.ingress' }],
    '✗ p1.default': [{ id: 'policy-drops', health: 'warning', object: 'NetworkPolicy p1', field: 'spec.ingress' }],
    '✗ p2.default': [{ id: 'policy-drops', health: 'warning', object: 'NetworkPolicy p2', field: 'spec.ingress' }],
    '✗ p3.default': [{ id: 'policy-drops', health: 'warning', object: 'NetworkPolicy p3', field: 'spec.ingress' }],
    '→ p4.default': [],
    '→ p5.default': [{ id: 'policy-admits', health: 'none', object: 'NetworkPolicy p5', field: 'spec.ingress.1' }],
    '→ p6.default': [],
    '→ p7.default': [],
    '→ p8.default': [{ id: 'policy-admits', health: 'none', object: 'NetworkPolicy p8', field: 'spec.ingress.0' }],
  });
});

/** What `drydock why` tells of these objects. */
async function asked(names: RegExp, more: Partial<FindOptions> = {}): Promise<readonly Reason[]> {
  const reasons = await clinic.lab.passUntil(findReasons({ ...objects, namespace: 'default', ...more }));
  return reasons.filter(({ object }) => names.test(object.name));
}

it('near misses of a pod’s name, of a name without search domains, and of a numbered claim', async () => {
  const claim = (name: string): string =>
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}`;
  const user = (name: string): string =>
    pod(name).replace('spec: {', `spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: ${name}}}], `);
  await apply(
    pod('peer1', 'curl peer1.peers; curl warehouse.; curl warehouse.example.'),
    pod('seeker', 'curl peer1'),
    service('peers', 'clusterIP: None, selector: {app: peer1}'),
    service('warehouse-http', 'selector: {app: web}, ports: [{port: 80}]'),
    ...['disk2', 'shard1'].map(claim),
    ...['disk1', 'shard1', 'shard2'].map(user),
  );
  expect(unasked('seeker')).toMatch('hostname: peer1, subdomain: peers');
  expect(unasked('peer1')).toMatch(/“peer1.peers”.*hostname: peer1, subdomain: peers/);
  expect(unasked('peer1')).toMatch(/“warehouse.”.*warehouse-http.default.svc.cluster.local/);
  expect(unasked('peer1')).toMatch(/“warehouse.example.”.*internet/);
  expect((await asked(/disk1/)).map(tell).join()).toMatch(/Change to disk2.*\n.Create disk1/);
  expect(unasked('shard2')).not.toMatch('shard1');
});

it('nginx tells that static files have answered a POST, unless an error page handles it', async () => {
  const post = '(sleep 2; curl -d a=b localhost/api/login) & true';
  const fallback = 'location / { try_files $uri /index.html; }';
  await apply(
    pod('static', `${site(fallback)}; ${post}`),
    pod('lenient', `${site(`error_page 405 =200 $uri; ${fallback}`)}; ${post}`),
  );
  expect(unasked('static')).toMatch(
    /\/api\/login with 405.*\/usr\/share\/nginx\/html\/index.html.*proxy_pass.*location \//,
  );
  expect(unasked('lenient')).toBe('');
});

it('a Service over unlike workloads is named if its caller has trouble, or a trace ends at the wrong one', async () => {
  const member = (name: string, app: string, container: string): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${app}}}, spec: {containers: [{name: main, ${container}}]}}`;
  const idle = 'image: busybox, command: [sleep, "9999"]';
  await apply(
    member('kv-a', 'kv', 'image: redis'),
    member('kv-b', 'kv', 'image: redis, ports: [{containerPort: 6379}], args: [--replicaof, cache, "80"]'),
    member('twin-a', 'twin', 'image: redis, ports: [{containerPort: 6379}], args: [--maxmemory, 1mb]'),
    member('twin-b', 'twin', 'image: "redis:7", ports: [{containerPort: 6379}], args: [--maxmemory, 2mb]'),
    ...['kv', 'twin'].flatMap((name) => [
      service(name, `selector: {app: ${name}}, ports: [{port: 6379}]`),
      member(`calls-${name}`, 'caller', `${idle}, env: [{name: HOST, value: ${name}}]`),
    ]),
    member('mixed', 'mixed', 'image: nginx'),
    member('idler', 'mixed', idle),
    service('mixed'),
  );
  const withLog = async (line: string): Promise<string> =>
    said(
      await asked(/^(kv|twin)$/, {
        wantsLogOf: ({ name }) => name.startsWith('calls-'),
        readLog: async () => `${line}\n`.repeat(3),
      }),
    );
  expect(await withLog('error: read only')).toMatch(
    /^'service-unlike' This Service spreads its connections over different programs: Pod kv-a, Pod kv-b. .*calls-kv.*$/,
  );
  expect(await withLog('OK')).toBe('');
  expect(await withLog('error: web is down')).toBe('');
  const lines = new Set((await trace(...Array<string>(10).fill('mixed.default'))).split('\n'));
  expect([...lines].sort()).toEqual([
    expect.stringMatching(/^→ mixed.default 'service-other-pods'/),
    expect.stringMatching(/^✗.*also selects the Pod idler/),
  ]);
});

it('Gateways and HTTPRoutes that are not attached, accepted or resolved', async () => {
  const object = (kind: string, name: string, spec: string): string =>
    `{apiVersion: gateway.networking.k8s.io/v1, kind: ${kind}, metadata: {name: gw-${name}}, spec: {${spec}}}`;
  const gateway = (name: string, type: string, listener: string): string =>
    object('Gateway', name, `gatewayClassName: ${type}, listeners: [{name: http, ${listener}}]`);
  const route = (name: string, parent = '{name: gw-door}', backend = 'name: web, port: 80', path = '/'): string =>
    object(
      'HTTPRoute',
      name,
      `parentRefs: [${parent}], hostnames: [${name}.localhost], rules: [{matches: [{path: {value: ${path}}}], backendRefs: [{${backend}}]}]`,
    );
  await apply(
    '{apiVersion: v1, kind: Namespace, metadata: {name: kube-system, labels: {lab.drydock.dev/gateway-api: "on"}}}',
  );
  await apply(
    gateway('door', 'nginx', 'port: 8700, protocol: HTTP'),
    gateway('class', 'ngnix', 'port: 8701, protocol: HTTP'),
    gateway('tls', 'nginx', 'port: 8702, protocol: HTTPS, tls: {certificateRefs: [{name: absent}]}'),
    route('good'),
    route('vacant', undefined, 'name: vacant, port: 80'),
    service('vacant'),
    route('mesh', '{group: "", kind: Service, name: web}'),
    route('narrow', undefined, undefined, '/docs'),
    route('orphan', ''),
    route('typo', '{name: gw-dor}'),
    route('section', '{name: gw-door, sectionName: htpp}'),
    route('backend', undefined, 'name: weeb, port: 80'),
    route('port', undefined, 'name: web, port: 8080'),
    route('grant', undefined, 'name: web, namespace: other, port: 80'),
  );
  await clinic.lab.advance(30_000); // until the watches have found the new kinds
  const reasons = await asked(/^gw-/);
  expectCauses(reasons, [
    {
      id: 'route-backend',
      health: 'warning',
      object: 'HTTPRoute gw-backend',
      field: 'spec.rules.0.backendRefs.0.name',
      fixes: [{ change: 'HTTPRoute gw-backend', set: { 'spec.rules.0.backendRefs.0.name': 'web' } }],
    },
    {
      id: 'gateway-unserved',
      health: 'warning',
      object: 'Gateway gw-class',
      field: 'spec.gatewayClassName',
      fixes: [{ change: 'Gateway gw-class', set: { 'spec.gatewayClassName': 'nginx' } }],
    },
    { id: 'route-backend', health: 'warning', object: 'HTTPRoute gw-grant', field: 'spec.rules.0.backendRefs.0.name' },
    { id: 'route-unattached', health: 'warning', object: 'HTTPRoute gw-orphan', field: 'spec' },
    {
      id: 'route-backend',
      health: 'warning',
      object: 'HTTPRoute gw-port',
      field: 'spec.rules.0.backendRefs.0.port',
      fixes: [{ change: 'HTTPRoute gw-port', set: { 'spec.rules.0.backendRefs.0.port': 80 } }],
    },
    {
      id: 'route-unattached',
      health: 'warning',
      object: 'HTTPRoute gw-section',
      field: 'spec.parentRefs.0.sectionName',
      fixes: [{ change: 'HTTPRoute gw-section', set: { 'spec.parentRefs.0.sectionName': 'http' } }],
    },
    { id: 'gateway-listener', health: 'warning', object: 'Gateway gw-tls', field: 'spec.listeners.0.name' },
    {
      id: 'route-unattached',
      health: 'warning',
      object: 'HTTPRoute gw-typo',
      field: 'spec.parentRefs.0.name',
      fixes: [{ change: 'HTTPRoute gw-typo', set: { 'spec.parentRefs.0.name': 'gw-door' } }],
    },
  ]);
  const keeper = createReasonKeeper({
    ...objects,
    clock: clinic.lab.world.clock,
    readLog: clinic.readLog,
    followCustomKind: (ref, handler) => objects.informer(ref).addEventHandler(handler),
  });
  await clinic.lab.advance(2_000);
  keeper.dispose();
  expect(keeper.current.filter(({ object }) => object.name.startsWith('gw-'))).toEqual(reasons);
  expect(await trace('vacant.localhost:8700')).toMatch('This Service reaches no pod');
  await expectTraces({
    '→ good.localhost:8700': [{ id: 'call-wrong-port', health: 'none', object: 'Service web', field: 'spec.ports' }],
    '✗ narrow.localhost:8700': [
      { id: 'gateway-no-route', health: 'warning', object: 'Gateway gw-door', field: 'spec' },
    ],
    '✗ orphan.localhost:8700': [
      { id: 'route-unattached', health: 'warning', object: 'HTTPRoute gw-orphan', field: 'spec' },
    ],
    '✗ typo.localhost:8700': [
      {
        id: 'route-unattached',
        health: 'warning',
        object: 'HTTPRoute gw-typo',
        field: 'spec.parentRefs.0.name',
        fixes: [{ change: 'HTTPRoute gw-typo', set: { 'spec.parentRefs.0.name': 'gw-door' } }],
      },
    ],
    '✗ backend.localhost:8700': [
      {
        id: 'route-backend',
        health: 'warning',
        object: 'HTTPRoute gw-backend',
        field: 'spec.rules.0.backendRefs.0.name',
        fixes: [{ change: 'HTTPRoute gw-backend', set: { 'spec.rules.0.backendRefs.0.name': 'web' } }],
      },
    ],
    '✗ good.localhost:8700/a.png': [
      { id: 'nginx-response', health: 'warning', object: 'Pod web', field: 'spec.containers' },
      { id: 'call-wrong-port', health: 'none', object: 'Service web', field: 'spec.ports' },
    ],
    '✗ localhost:8701': [
      {
        id: 'gateway-unserved',
        health: 'warning',
        object: 'Gateway gw-class',
        field: 'spec.gatewayClassName',
        fixes: [{ change: 'Gateway gw-class', set: { 'spec.gatewayClassName': 'nginx' } }],
      },
    ],
  });
});

it('a 404 behind a catch-all rule names the rules that did not match, and blames no nginx route', async () => {
  await apply(
    ingress('mall', ''),
    ingress('mall-api', '', { host: 'mall.localhost', path: '/api/v', type: 'Prefix', to: 'cache' }),
  );
  const told = await trace('mall.localhost/api/v1/rooms');
  expect(told).toContain('The rules for other Services do not get it: /api/v → cache.');
  expect(told).not.toContain('try_files');
});

it('a Service of the own namespace that is called in a missing namespace is no host of the internet', async () => {
  await apply('{apiVersion: v1, kind: Service, metadata: {name: till, namespace: other}, spec: {ports: [{port: 80}]}}');
  expect(await trace('till.production')).toContain('is not in the namespace production, but in other');
});
