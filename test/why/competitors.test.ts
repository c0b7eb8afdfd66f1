// @module-tag cpu-bound
// When two things compete, Why? names both and the one that has won.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Event, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { followUrl, type LabAccess } from '../../src/tools/why/follow-url.ts';
import type { Reason } from '../../src/why/index.ts';
import { type Clinic, openClinic, say } from './clinic.ts';
import { type CauseFacts, expectCauses } from './expect-cause.ts';

const pod = (name: string, containers: string, rest = ''): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {containers: [${containers}], ${rest}}}`;
const service = (name: string): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ports: [{port: 80}]}}`;
const ingress = (name: string, host: string, ...services: readonly string[]): string =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}}, spec: {rules: [{host: ${host}, http: {paths: [
    ${services.map((each) => `{path: /, pathType: Prefix, backend: {service: {name: ${each}, port: {number: 80}}}}`)}]}}]}}`;

/** By name: a file that is mounted in conf.d, beside the image's default.conf or in its place. */
const sites: Readonly<Record<string, readonly [file: string, text: string]>> = {
  nameless: ['own.conf', 'server { listen 80; server_name _; return 200; }'],
  named: ['own.conf', 'server { listen 80; server_name shop.test; return 200; }'],
  twins: ['default.conf', 'server { server_name twins; return 200; }\\nserver { server_name twins; return 204; }'],
  hosts: ['default.conf', 'server { server_name hosts; return 404; } server { server_name _; return 200; }'],
  ports: ['own.conf', 'server { listen 81; return 200; }'],
  first: ['a.conf', 'server { listen 80; return 200; }'],
  locations: [
    'default.conf',
    'server { location /api/ { proxy_pass http://127.0.0.1:9; } location ~ [.]png$ { root /srv; } }',
  ],
};
const site = ([name, [file, text]]: [string, (typeof sites)[string]]): readonly string[] => [
  `{apiVersion: v1, kind: ConfigMap, metadata: {name: ${name}}, data: {site: "${text}"}}`,
  pod(
    name,
    `{name: web, image: nginx, volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d/${file}, subPath: site}]}`,
    `volumes: [{name: v, configMap: {name: ${name}}}]`,
  ),
  service(name),
];
const onHostPort = '{name: web, image: nginx, ports: [{containerPort: 80, hostPort: 8099}]}';

let clinic: Clinic;
let access: LabAccess;
beforeAll(async () => {
  clinic = await openClinic();
  const { clock } = clinic.lab.world;
  const informers = createInformerFactory({ client: clinic.client, clock });
  informers.start();
  access = {
    objects: {
      informer: (ref) => informers.informer(ref),
      events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
      nowMs: () => clock.nowMs(),
      readLog: async () => '',
    },
    createTrace: (spec) => clinic.client.resource(resourceRefs.PacketTrace).create({ metadata: { name: '' }, spec }),
  };
  const manifests = [
    ...Object.entries(sites).flatMap(site),
    pod('visitor', '{name: main, image: nginx}'),
    pod(
      'sidecar',
      '{name: main, image: redis}',
      'initContainers: [{name: cache, image: redis, restartPolicy: Always}]',
    ),
    pod(
      'silent',
      `{name: web, image: nginx}, {name: late, image: busybox, args: [sh, -c, 'sleep 2; httpd -f 2>/dev/null']}`,
    ),
    pod(
      'mounts',
      '{name: main, image: busybox, args: [cat, /app/site], volumeMounts: [{name: files, mountPath: /app}, {name: scratch, mountPath: /app/}]}',
      'volumes: [{name: files, configMap: {name: named}}, {name: scratch, emptyDir: {}}]',
    ),
    pod(
      'probed',
      `{name: web, image: nginx, readinessProbe: {httpGet: {port: 80, path: /healthz}, periodSeconds: 2},
        volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d/own.conf, subPath: site}]}`,
      'volumes: [{name: v, configMap: {name: nameless}}]',
    ),
    pod('holder', onHostPort),
    pod('waiter', onHostPort),
    // The second would be refused if their class had a controller already.
    ingress('one', 'two.localhost', 'ports').replace('spec: {', 'spec: {ingressClassName: late, '),
    ingress('two', 'two.localhost', 'first').replace('spec: {', 'spec: {ingressClassName: late, '),
    '{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: late}, spec: {controller: lab.drydock.dev/ingress}}',
    ingress('twice', 'twice.localhost', 'ports', 'first'),
  ];
  await clinic.apply(manifests.join('\n---\n'));
  await clinic.lab.advance(25_000);
  return () => informers.dispose();
});
afterAll(() => clinic.close());

const told = ({ id, health, sentence, more, next }: Reason): string =>
  [`${health} ${id}`, ...[sentence, more, next].flatMap((each) => (each ? say(each) : []))].join('\n');
const expectTold = (reasons: readonly Reason[], facts: readonly CauseFacts[]): void =>
  expectCauses(reasons, facts, reasons.map(told).join('\n'));
const reasonsAbout = (name: string) => clinic.keeper.current.filter(({ object }) => object.name === name);
const about = (name: string): string => reasonsAbout(name).map(told).join('\n');
const visitor = { apiVersion: 'v1', kind: 'Pod', namespace: 'default', name: 'visitor' };
async function reasonsFor(url: string): Promise<readonly Reason[]> {
  const { reasons } = await clinic.lab.passUntil(
    followUrl(access, url, url.includes('localhost') ? undefined : visitor),
  );
  return reasons;
}
const ask = async (url: string): Promise<string> => (await reasonsFor(url)).map(told).join('\n');

it('names a sidecar that has the port, whatever the loser logs', () => {
  expect(about('sidecar')).toContain('The containers cache and main both want port 6379, and cache has got it first.');
  expect(about('silent')).toContain('The containers web and late both want port 80, and web has got it first.');
});

it('names the pod that has a host port', () =>
  expect(about('waiter')).toContain('On node-1, the pod holder has got this port first.'));

it('names two volumes at one folder', () =>
  expect(about('mounts')).toContain(
    'The volumes files and scratch are both mounted at /app, and scratch hides files.',
  ));

it('counts the welcome page in place of a server without a name as a problem, unasked', async () => {
  const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
  const script = 'curl nameless; curl named';
  await clinic.lab.passUntil(Promise.resolve(kubelet?.exec(visitor, 'main', ['sh', '-c', script], { tty: false })));
  await clinic.lab.advance(3_000);
  expectTold(reasonsAbout('nameless'), [
    { id: 'nginx-rival', health: 'warning', object: 'Pod nameless', field: 'spec.containers' },
  ]);
  expectTold(reasonsAbout('named'), [
    { id: 'nginx-rival', health: 'none', object: 'Pod named', field: 'spec.containers' },
  ]);
});

it('names both servers if only a probe has asked', () =>
  expect(about('probed')).toMatch(/default\.conf:1 has answered \/healthz with 404.*own\.conf:1/));

it('gives no advice on the routes of a server that was not meant', async () => {
  const answer = await ask('http://nameless/hours');
  expect(answer).toMatch(/^warning nginx-rival\n.*default\.conf:1 has answered \/hours with 404.*own\.conf:1/);
  expect(answer).not.toContain('try_files');
});

it('names two servers with one name', async () =>
  expectTold(await reasonsFor('http://twins/'), [
    { id: 'nginx-rival', health: 'none', object: 'Pod twins', field: 'spec.containers' },
  ]));

it.each(['hosts', 'ports', 'first'])('sees no rival among servers that each get their own requests: %s', async (name) =>
  expect(await ask(`http://${name}/`)).not.toContain('nginx-rival'),
);

it('names the prefix that a regular expression has beaten', async () => {
  expect(await ask('http://locations/api/a.png')).toContain('The regular expression wins over the prefix /api/');
  expect(await ask('http://locations/a.png')).toContain('It has looked for /srv/a.png');
});

it('names two rules of Ingresses for one path', async () => {
  expectTold(await reasonsFor('http://two.localhost/hours'), [
    { id: 'ingress-detour', health: 'warning', object: 'Ingress one', field: 'spec.rules.0.http.paths.0' },
  ]);
  expectTold(reasonsAbout('twice'), [
    { id: 'ingress-conflict', health: 'warning', object: 'Ingress twice', field: 'spec.rules.0.http.paths.1.path' },
  ]);
});
