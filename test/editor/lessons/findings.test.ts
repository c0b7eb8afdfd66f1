import { beforeAll, expect, it } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import { evaluateStep } from '../../../src/editor/lessons/evaluate-step.ts';
import { type ClusterView, type LessonReach, loadCel, parseLesson } from '../../../src/editor/lessons/index.ts';
import { createInquiry } from '../../../src/editor/lessons/session/poll-checks.ts';
import type { PacketTrace } from '../../../src/kubernetes/api/index.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';

const podOf = (name: string, container: object) => ({
  kind: 'Pod',
  metadata: { name, uid: name },
  spec: { containers: [{ name: 'app', ...container }] },
  status: {
    conditions: [{ type: 'Ready', status: 'True' }],
    containerStatuses: [{ name: 'app', state: { running: {} } }],
  },
});
const targetPorts = Object.entries({ web: 8080, wrong: 81 });
const objects: Readonly<Record<string, readonly object[]>> = {
  pods: [
    podOf('web', { image: 'docker.io/me/web:latest' }),
    podOf('pay', { envFrom: [{ secretRef: { name: 'pay' } }] }),
  ],
  nodes: [
    { kind: 'Node', metadata: { name: 'a' }, spec: {}, status: { conditions: [{ type: 'Ready', status: 'True' }] } },
    { kind: 'Node', metadata: { name: 'b' }, spec: { unschedulable: true } },
  ],
  applications: [
    {
      kind: 'Application',
      metadata: { name: 'board' },
      spec: { syncPolicy: { automated: { enabled: false, prune: true } } },
      status: { sync: { status: 'OutOfSync' } },
    },
  ],
  secrets: [{ kind: 'Secret', metadata: { name: 'pay' }, data: { TOKEN: btoa('new'), OLD: btoa('old') } }],
  services: targetPorts.map(([name]) => ({ metadata: { name }, spec: { ports: [{ port: 80, protocol: 'TCP' }] } })),
  endpointslices: targetPorts.map(([name, port]) => ({
    metadata: { labels: { 'kubernetes.io/service-name': name } },
    endpoints: [{ addresses: ['10.244.1.2'] }],
    ports: [{ port }],
  })),
};
const create = async ({ spec }: PacketTrace) => ({ status: { verdict: spec.port === 8080 ? 'Delivered' : 'Refused' } });
const runInPod: LessonReach['runInPod'] = async (_namespace, _pod, command) =>
  command.join().includes('TOKEN') ? 'old\n' : Promise.reject(new Error('exit 1'));

/** What a check says. The step has an unmet check `first` before it. */
async function findingOf(type: string, check: string): Promise<string | undefined> {
  const checks = `[{ id: first, object: pods/none }, { id: c, ${check} }]`;
  const texts = '# A\n## s: S\n- check first: F\n- check c: C\n- hint: H\n- solution: S';
  const [step] = parseLesson(
    `{ id: a, minutes: 5, steps: [{ id: s, type: ${type}, checks: ${checks} }] }`,
    texts,
  ).steps;
  if (step === undefined) throw new Error('no step');
  const inquiry = createInquiry({ resource: () => ({ create }) } as unknown as Client, { runInPod } as LessonReach);
  const view = { ...inquiry, list: ({ resource = '' }) => objects[resource] ?? [] } as unknown as ClusterView;
  await inquiry.ask(step.checks, view);
  const { passed, missing } = evaluateStep(step, view, { seen: {}, logLines: {} }).get('c') ?? {};
  return passed ? 'passed' : missing && say(missing, inEnglish);
}

beforeAll(loadCel);

it('accepts each spelling of an image, and says how to replace a pod with another one', async () => {
  const findingFor = (image: string) =>
    findingOf('do', `object: pods/web, equals: { spec.containers.0.image: "${image}" }`);
  expect(await findingFor('me/web')).toBe('passed');
  expect(await findingFor('me/web:2')).toBe(
    'In the pod web, the image is set to docker.io/me/web:latest, but the goal is me/web:2. Before you create it again: kubectl delete pod web -n default',
  );
});

it.each([
  ['do', 'endpoints: wrong, ready: 1', 'passed'],
  ['do', 'endpoints: web, ready: 1, port: 80', 'passed'],
  ['do', 'endpoints: web, ready: 1, port: 90', 'web has the port 80/TCP, not 90/TCP.'],
  ['do', 'endpoints: wrong, ready: 1, port: 80', 'wrong forwards to port 81 of its pods, and nothing answers there.'],
  ['repair', 'endpoints: wrong, ready: 1, port: 80', 'wrong does not answer on port 80.'],
  ['do', 'env: TOKEN, pod: web', 'passed'],
  ['do', 'env: TOKEN, pod: pay, sameAs: secrets/pay, key: OLD', 'passed'],
  ['do', 'env: MODE, pod: web', 'In web, the variable MODE has no value.'],
  ['do', 'env: TOKEN, pod: web, is: ol', 'In web, TOKEN is “old”. After you correct it, recreate the pod.'],
  ['do', 'env: TOKEN, pod: pay, is: new', 'In pay, TOKEN has another value. After you correct it, recreate the pod.'],
  ['repair', 'env: TOKEN, pod: pay, sameAs: secrets/pay', 'In pay, the variable TOKEN has another value.'],
  ['do', 'exec: echo $TOKEN, pod: web, contains: new', 'This was tried in web, and the result was “old”.'],
  ['do', 'exec: echo $TOKEN, pod: pay, contains: new', 'This was tried in pay, and does not work yet.'],
  ['do', 'exec: date, from: app=db, contains: x', 'There are no pods with the label app=db yet.'],
  ['do', 'object: secrets/pay, equals: { data.TOKEN: x }', 'In the Secret pay, the key “TOKEN” has another value.'],
  ['do', 'cel: object.data.TOKEN == "x", of: secrets/pay', 'The Secret pay does not meet this goal yet.'],
  ['repair', 'cel: object.spec.nodeName == "x", of: pods/web', 'The pod web does not meet this goal yet.'],
  ['do', 'object: pods/web, after: first', 'This goal is checked after goal 1.'],
])('in a %s step, { %s } says: %s', async (type, check, finding) => {
  expect(await findingOf(type, check)).toBe(finding);
});

const board = 'applications.argoproj.io/board';

it.each([
  [
    `object: ${board}, equals: { spec.syncPolicy.automated.enabled: true }`,
    'In the Application board, automatic sync is still turned off.',
  ],
  [
    `object: ${board}, equals: { spec.syncPolicy.automated.selfHeal: true }`,
    'In the Application board, the field “selfHeal” is still turned off.',
  ],
  [
    `object: ${board}, equals: { spec.syncPolicy.automated.prune: false }`,
    'In the Application board, the field “prune” is still turned on.',
  ],
  [
    `object: ${board}, equals: { status.sync.status: Synced }`,
    'In the Application board, the state is OutOfSync, and not yet Synced.',
  ],
  [
    `cel: object.spec.syncPolicy.automated.enabled, of: ${board}`,
    'The field “syncPolicy.automated.enabled” is still turned off.',
  ],
  ['object: nodes/a, equals: { spec.unschedulable: true }', 'The node a still takes new pods.'],
  ['object: nodes/b, equals: { spec.unschedulable: false }', 'The node b is still cordoned.'],
  ['condition: Ready, of: nodes/a, status: Unknown', 'The node a does not count as unreachable yet.'],
  ['condition: Ready, of: nodes/a, status: "False"', 'The node a still reports “Ready”.'],
  ['condition: DiskPressure, of: nodes/a', 'The node a does not report “DiskPressure” yet.'],
])('{ %s } says what is so, and not true or false', async (check, finding) => {
  expect(await findingOf('do', check)).toBe(finding);
});

it.each([
  ['env: A, pod: web, from: app=web', 'write either pod or from'],
  ['env: A, pod: web, is: a, sameAs: secrets/pay', 'write either is or sameAs'],
  ['env: A, pod: web, sameAs: pods/web', 'sameAs has to be like'],
])('refuses { %s }', (check, error) => expect(findingOf('do', check)).rejects.toThrow(error));
