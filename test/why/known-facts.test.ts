// @module-tag cpu-bound
// Why? says what the lab knows, and does not count what a user has only tried out.
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type Event, resourceRefs } from '../../src/kubernetes/api/index.ts';
import { createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { errorLines } from '../../src/why/error-lines.ts';
import { isProblem, logFacts, type Reason } from '../../src/why/index.ts';
import { followUrl, type LabAccess } from '../../src/tools/why/follow-url.ts';
import { type Clinic, openClinic, say, tell } from './clinic.ts';

let clinic: Clinic;
let access: LabAccess;
/** As they were before Kubernetes has removed the pod of the unknown node. */
let reasons: readonly Reason[];
const pod = (name: string, spec = '', container = 'image: nginx'): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: ${name}, labels: {app: ${name}}}, spec: {${spec} containers: [{name: main, ${container}}]}}`;
const ingress = (name: string): string =>
  `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: ${name}}, spec: {rules: [{host: ${name}.example.test,
    http: {paths: [{path: /${name}, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}`;
const terms = (list: string, key: string): string =>
  `{nodeSelectorTerms: [{${list}: [{key: ${key}, operator: In, values: [minikube]}]}]}`;
const affinity = (list: string, key: string): string =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: ${terms(list, key)}}},`;
const onMinikube = 'nodeSelector: {kubernetes.io/hostname: minikube},';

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
    pod('web'),
    pod('visitor'),
    '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: 10.96.0.77, selector: {app: web}, ports: [{port: 80}]}}',
    ingress('blog'),
    ingress('shop'),
    pod('by-name', 'nodeName: minikube,'),
    pod('by-selector', onMinikube),
    pod('by-label', affinity('matchExpressions', 'kubernetes.io/hostname')),
    pod('by-field', affinity('matchFields', 'metadata.name')),
    `{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: by-template}, spec: {selector: {matchLabels: {app: set}},
      template: {metadata: {labels: {app: set}}, spec: {${onMinikube} containers: [{name: main, image: nginx}]}}}}`,
    `{apiVersion: v1, kind: PersistentVolume, metadata: {name: disk}, spec: {storageClassName: own, capacity: {storage: 1Gi},
      accessModes: [ReadWriteOnce], local: {path: /mnt}, nodeAffinity: {required: ${terms('matchExpressions', 'kubernetes.io/hostname')}}}}`,
    `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: disk}, spec: {storageClassName: own,
      accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`,
    pod('by-volume', 'volumes: [{name: disk, persistentVolumeClaim: {claimName: disk}}],'),
    pod('first', 'hostNetwork: true,', 'image: redis'),
    pod(
      'second',
      'hostNetwork: true, restartPolicy: Never,',
      'image: busybox, command: [sh, -c, "sleep 5; httpd -f -p 6379"]',
    ),
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {app.env: "size=3\\ncolour=blue\\n"}}',
    pod('reader', '', 'image: nginx, env: [{name: C, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}]'),
    pod('script', 'restartPolicy: Never,', 'image: busybox, stdin: true, args: [sh, -c, sl]'),
  ];
  await clinic.apply(manifests.join('\n---\n'));
  await clinic.lab.advance(25_000);
  reasons = clinic.keeper.current;
  return () => informers.dispose();
});
afterAll(() => clinic.close());

function toldOf(name: string, id: string): string {
  const reason = reasons.find(({ object }) => object.name === name);
  expect(reason?.id).toBe(id);
  return reason ? `${tell(reason)}\n${reason.next ? say(reason.next) : ''}` : '';
}

async function run(script: string): Promise<void> {
  const kubelet = clinic.lab.cluster.kubelets.connect('node-1');
  const visitor = { namespace: 'default', name: 'visitor' };
  await clinic.lab.passUntil(Promise.resolve(kubelet?.exec(visitor, 'main', ['sh', '-c', script], { tty: false })));
  await clinic.lab.advance(3_000);
}

const follow = (url: string) => clinic.lab.passUntil(followUrl(access, url, undefined));

it.each([
  "Emitted 'error' event on Server instance at:\n    at emitErrorNT (node:net:1976:8) {\n  code: 'EADDRINUSE',\n  port: 3000\n}\n\nNode.js v24.1.0",
  "  [Symbol(kError)]: null,\n  'x-kind': 'TypeError',\n  list: [\n  ],\n}",
  '(Use `node --trace-uncaught ...` to show where the exception was thrown)\n\nNode.js v24.1.0',
  'Node.js v24.1.0\n[nodemon] app crashed - waiting for file changes before starting...',
  'error Command failed with exit code 1.\ninfo Visit https://yarnpkg.com/en/docs/cli/run for documentation about this command.',
  'npm notice\nnpm notice New major version of npm available! 10.9.2 -> 11.0.0',
])('the last words of Node.js are its error, whatever follows: %#', (after) => {
  const error = 'Error: listen EADDRINUSE: address already in use :::3000';
  const log = `node:events:497\n      throw er; // Unhandled 'error' event\n      ^\n\n${error}\n    at listen (node:net:1:1)\n${after}\n`;
  expect(logFacts(log)).toMatchObject({ line: error, lastWords: error });
  expect(errorLines(log)).toEqual([error]);
});

it.each([
  ['by-name', 'pending-node-name'],
  ['by-selector', 'pending-selector'],
  ['by-label', 'pending-selector'],
  ['by-field', 'pending-selector'],
  ['by-template', 'daemon-no-node'],
  ['by-volume', 'volume-elsewhere'],
])('names the nodes where a wrong one is named: %s', (name, id) => {
  expect(toldOf(name, id)).toContain('There is no node “minikube”. The nodes are: node-1');
});

it('says that nothing starts a pod of an unknown node', () => {
  expect(toldOf('by-name', 'pending-node-name')).toContain('This pod’s nodeName names no node, so nothing starts it.');
});

it('blames hostNetwork for a port that is taken on the node', () => {
  expect(toldOf('second', 'port-shared')).toContain(
    'The pods first and second both want port 6379 of node-1, and first has got it first. With hostNetwork, a pod shares its ports with its node',
  );
});

it('finds a wanted key among the lines of a file', () => {
  expect(toldOf('reader', 'config-key')).toContain('colour is only a line inside the key app.env.');
});

it('a shell that was left after a typo is no problem, but a script with one is', async () => {
  expect(toldOf('script', 'crash-no-command')).toMatch(/^error/);
  const shells = [
    { name: 'piped', tty: false, exitCode: 1 },
    { name: 'typo-without-tty', tty: false, exitCode: 127 },
    { name: 'try', tty: true, exitCode: 127 },
  ];
  for (const { name, tty, exitCode } of shells) {
    await clinic.apply(
      pod(name, 'restartPolicy: Never, schedulerName: none,', `image: busybox, stdin: true, tty: ${tty}, args: [sh]`),
    );
    const state = { terminated: { exitCode, reason: 'Error' } };
    const status = { name: 'main', image: 'busybox', imageID: '', ready: false, restartCount: 0, state };
    await clinic.patchStatus('Pod', name, { phase: 'Failed', containerStatuses: [status] });
  }
  const reason = await clinic.reason('shell-left', 5_000);
  expect(tell(reason)).toContain('The interactive shell of this pod has ended.');
  const hasProblem = (name: string) =>
    clinic.keeper.current.filter(({ object }) => object.name === name).some(isProblem);
  expect(shells.map(({ name }) => hasProblem(name))).toEqual([true, false, false]);
});

it('names the hosts of the Ingresses for a request by address, or with another host', async () => {
  const [reason] = (await follow('http://127.0.0.1/shop')).reasons;
  expect(reason?.id).toBe('ingress-no-host');
  expect(reason && tell(reason)).toContain(
    'warning Ingress shop (no rule matches)\nA request got 404, because no Ingress rule matches it. No rule has its host.\nThe request is for: 127.0.0.1/shop but Ingresses have the hosts: shop.example.test, blog.example.test',
  );
  await expect(follow('http://elsewhere.invalid')).rejects.toThrow('blog.example.test, shop.example.test');
  await run('for n in 1 2; do curl -H "Host: elsewhere.invalid" lab-ingress.kube-system; sleep 1; done');
  const recorded = clinic.keeper.current.filter(({ id }) => id === 'ingress-no-host');
  expect(recorded.map(tell).join()).toContain('blog.example.test');
  expect(recorded.filter(isProblem)).toEqual([]);
});

it('offers a node’s shell for a ClusterIP, but not for a name that a node cannot resolve', async () => {
  await expect(follow('http://10.96.0.77')).rejects.toThrow('ssh node-1');
  await expect(follow('http://web.default')).rejects.toThrow(/from a pod\.$/);
});

it('a mistyped port is no problem once the right one has worked, unless the caller goes on with it', async () => {
  const problems = () => clinic.keeper.current.filter((reason) => reason.id === 'call-wrong-port' && isProblem(reason));
  await run('curl -m 1 web:81; curl -m 1 web:81');
  expect(problems()).toHaveLength(1);
  await run('curl web:80');
  expect(problems()).toEqual([]);
  await run('for n in 1 2 3; do curl -m 1 web:81; curl web:80; done');
  expect(problems()).toHaveLength(1);
});
