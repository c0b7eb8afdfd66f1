// @module-tag cpu-bound
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Event, type ObjectRef, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { isProblem, outsideAddresses, type Reason } from '../../src/why/index.ts';
import { type FindOptions, findReasons } from '../../src/why/keeper/index.ts';
import { type FollowedRequest, followUrl } from '../../src/tools/why/follow-url.ts';
import { type Clinic, openClinic, say, tell } from './clinic.ts';
import { createTrace } from './mutation/trial.ts';

const mount = (path: string): string => `volumeMounts: [{name: files, mountPath: ${path}}]`;
const shell = (script: string): string => `command: [sh, -c, "${script}"]`;
const serve = "exec nginx -g 'daemon off;'";

/** Apps with one fault each, as fields of their container and of their pod. */
const faults: Readonly<Record<string, readonly [container: string, pod?: string]>> = {
  unread: [mount('/etc/nginx/conf.d')],
  elsewhere: [mount('/etc/nginx/sites')],
  'no-index': [mount('/usr/share/nginx/html')],
  idle: [shell('sleep 9999')],
  crash: [shell('exit 3')],
  complains: [shell("while true; do echo 'Error: no database'; sleep 2; done")],
  'complains-and-serves': [shell(`(while true; do echo 'Error: no database'; sleep 2; done) & ${serve}`)],
  unready: ['readinessProbe: {tcpSocket: {port: 81}}'],
  'no-config': ['envFrom: [{configMapRef: {name: none}}]'],
  'too-large': ['resources: {requests: {cpu: 900}}'],
  'no-account': ['', 'serviceAccountName: none,'],
  'no-node': ['', 'nodeSelector: {disk: none},'],
  variable: ['env: [{name: URL, value: "http://$(HOST)"}, {name: HOST, value: db}]'],
};
const names = Object.keys(faults);
const paths = (name: string): string =>
  `http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: ${name}, port: {number: 80}}}}]}`;
const ingress = (name: string, rules: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}}, spec: {rules: [${rules}]}}`;
const service = (name: string, app: string, type: string, port: string): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {type: ${type}, selector: {app: ${app}}, ports: [{${port}}]}}`;
const app = (name: string, nodePort: number, [container, pod = '']: readonly [string, string?]): readonly string[] => [
  `{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {selector: {matchLabels: {app: ${name}}},
    template: {metadata: {labels: {app: ${name}}}, spec: {${pod} containers: [{name: main, image: nginx, ${container}}],
    ${container.includes('files') ? 'volumes: [{name: files, configMap: {name: site}}]' : ''}}}}}`,
  service(name, name, 'NodePort', `port: 80, nodePort: ${nodePort}`),
  ingress(name, `{host: ${name}.localhost, ${paths(name)}}`),
];

let clinic: Clinic;
let objects: FindOptions;
beforeAll(async () => {
  clinic = await openClinic();
  clinic.keeper.dispose(); // each test asks the rules itself
  const { clock } = clinic.lab.world;
  const informers = createInformerFactory({ client: clinic.client, clock });
  informers.start();
  objects = {
    informer: (ref, selection) => informers.informer(ref, selection),
    events: (fieldSelector) => informers.informer<Event>(resourceRefs.Event, { fieldSelector }),
    nowMs: () => clock.nowMs(),
    readLog: clinic.readLog,
  };
  const site = '{apiVersion: v1, kind: ConfigMap, metadata: {name: site}, data: {site-conf: "server { listen 80; }"}}';
  const apps = Object.entries(faults).flatMap(([name, fault], index) => app(name, 30100 + index, fault));
  await clinic.apply([site, ...apps, ...app('good', 30099, [''])].join('\n---\n'));
  await clinic.lab.advance(40_000);
  return () => informers.dispose();
}, 120_000);
afterAll(() => clinic.close());

const byUrl = (url: string): Promise<FollowedRequest> =>
  clinic.lab.passUntil(followUrl({ objects, createTrace: (spec) => createTrace(clinic, spec) }, url, undefined));

async function byName(name: string): Promise<readonly Reason[]> {
  await clinic.lab.advance(2_000); // watchers hear of a failed request a little later
  const wantsLogOf = (source: ObjectRef): boolean => source.name === name;
  const all = await clinic.lab.passUntil(findReasons({ ...objects, namespace: 'default', wantsLogOf }));
  return all.filter(({ object, writtenAs = object }) => writtenAs.name === name);
}

it.each(names)('asking by URL knows all that asking by object knows: %s', async (name) => {
  for (const url of [`localhost:${30100 + names.indexOf(name)}`, `${name}.localhost`]) {
    const { reasons, path } = await byUrl(url);
    const known = (await byName(name)).map(({ id }) => id).filter((id) => id !== 'request-failed');
    expect(known).not.toEqual([]);
    expect(reasons.map(({ id }) => id)).toEqual(expect.arrayContaining(known));
    if (path.at(-1)?.failure === undefined) expect(reasons.filter(isProblem)).toEqual([]);
  }
});

it('a URL gets nothing about the other apps', async () => expect((await byUrl('good.localhost')).reasons).toEqual([]));

it('a URL starts no watch of a custom kind that the cluster lacks', async () => {
  const kinds = new Set<string>();
  const informer: FindOptions['informer'] = (ref, selection) => {
    kinds.add(ref.kind);
    return objects.informer(ref, selection);
  };
  const lab = {
    objects: { ...objects, informer, hasCustomKind: () => false },
    createTrace: createTrace.bind(undefined, clinic),
  };
  await clinic.lab.passUntil(followUrl(lab, 'good.localhost', undefined));
  expect(['Deployment', 'Application', 'HTTPRoute'].filter((kind) => kinds.has(kind))).toEqual(['Deployment']);
});

it('a server that never listens gets its cause or its command line, before any word of a probe', async () => {
  const told = async (name: string): Promise<string> => (await byUrl(`${name}.localhost`)).reasons.map(tell).join('\n');
  expect(await told('unread')).toMatch(/^warning Pod .*\nnginx does not read \S+site-conf\.(?!.*readinessProbe)/s);
  expect(await told('idle')).toMatch(/It has opened no port so far\. Check that its command .* only slow to start/s);
  const { reasons } = await byUrl('idle.localhost');
  expect(JSON.stringify(reasons.map(({ facts }) => facts))).toContain('The command line was');
  await clinic.lab.advance(120_000);
  expect(await told('idle')).toMatch(/It has run for minutes without opening a port\./);
});

it('a new pod needs a probe if the lab has seen its workload listen', async () => {
  await clinic.apply(
    app('slow', 30098, [`${shell(`sleep 30; ${serve}`)}, env: [{name: A, value: b}]`])
      .slice(0, 2)
      .join('\n---\n'),
  );
  await clinic.lab.advance(40_000);
  await clinic.patch('Deployment', 'slow', { spec: { replicas: 4 } });
  await clinic.lab.advance(10_000);
  const requests = [await byUrl('localhost:30098'), await byUrl('localhost:30098'), await byUrl('localhost:30098')];
  expect(requests.flatMap(({ reasons }) => reasons.map(tell)).join()).toMatch('add a readinessProbe');
});

it('a host that a dash has parted from its paths gets 404, and is not offered', async () => {
  await clinic.apply(ingress('split', `{host: split.localhost}, {${paths('good')}}`));
  await clinic.lab.advance(20_000);
  const { reasons, path } = await byUrl('split.localhost');
  expect(path.at(-1)?.type).toBe('Ingress');
  expect(reasons.map(({ id, sentence }) => [id, say(sentence)])).toEqual([
    ['ingress-no-paths', 'The rule for split.localhost has no paths, so this host gets 404.'],
  ]);
  expect((await byUrl('other.localhost')).path.at(-1)).toMatchObject({ detail: '200' });
  const live = clinic.client.resource(resourceRefs.Ingress).get({ namespace: 'default', name: 'split' });
  expect(outsideAddresses(await clinic.lab.passUntil(live), 'Ingress')).toEqual(['localhost:80']);
});

it('a Service tells that another program has its port, until that is free', async () => {
  const { sockets } = clinic.lab.world;
  const listeners = await clinic.lab.passUntil(
    Promise.all([30200, 8200].map((port) => sockets.listen(port, () => undefined))),
  );
  await clinic.apply(service('node', 'good', 'NodePort', 'port: 80, nodePort: 30200'));
  await clinic.apply(service('balanced', 'good', 'LoadBalancer', 'port: 8200, targetPort: 80, nodePort: 30201'));
  const told = async (): Promise<readonly string[]> => {
    await clinic.lab.advance(70_000);
    return [...(await byName('node')), ...(await byName('balanced'))].map(
      ({ health, sentence }) => `${health} ${say(sentence)}`,
    );
  };
  expect(await told()).toEqual([
    'warning Port 30200 of this computer is used by another program.',
    'none The load balancer could not open port 8200 of this computer.',
  ]);
  for (const listener of listeners) listener.dispose();
  expect(await told()).toEqual([]);
});
