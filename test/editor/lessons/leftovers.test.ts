import { expect, it } from 'vitest';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { inEnglish, say } from '../../../src/base/index.ts';
import { loadCel } from '../../../src/editor/lessons/checks/shared/cel-expression.ts';
import { evaluateStep } from '../../../src/editor/lessons/evaluate-step.ts';
import { findObject } from '../../../src/editor/lessons/found-object.ts';
import { type ClusterView, type Lesson, type LessonStep, parseLesson } from '../../../src/editor/lessons/index.ts';

type Objects = Readonly<Record<string, readonly object[]>>;

await loadCel();

const viewOf = (objects: Objects): ClusterView =>
  ({ list: ({ resource }: { resource: string }) => objects[resource] ?? [] }) as unknown as ClusterView;
const stepOf = ({ steps }: Lesson, id: string): LessonStep => steps.find((step) => step.id === id) as LessonStep;

function verdictOf(step: LessonStep, checkId: string, objects: Objects): string | boolean | undefined {
  const checks = step.checks.filter(({ id }) => id === checkId);
  const result = evaluateStep({ ...step, checks }, viewOf(objects), { seen: {}, logLines: {} }).get(checkId);
  return result?.missing ? say(result.missing, inEnglish) : result?.passed;
}

/** One pod with the label app=web for each name of a Deployment, and the Service `web` that selects them all. */
function labWithPodsOf(...owners: readonly string[]): Objects {
  const ownedBy = (kind: string, name: string): object => ({
    ownerReferences: [{ kind, name, uid: name, controller: true }],
  });
  const names = [...new Set(owners)];
  const pods = owners.map((name, index) => ({
    metadata: { name: `pod-${index}`, labels: { app: 'web' }, ...ownedBy('ReplicaSet', `${name}-1`) },
    spec: {},
    status: { phase: 'Running', podIP: `10.244.0.${index}`, conditions: [{ type: 'Ready', status: 'True' }] },
  }));
  const endpoints = pods.map(({ status }) => ({ addresses: [status.podIP] }));
  return {
    pods,
    deployments: names.map((name) => ({ metadata: { name, uid: name } })),
    replicasets: names.map((name) => ({ metadata: { uid: `${name}-1`, ...ownedBy('Deployment', name) } })),
    services: [{ metadata: { name: 'web' }, spec: {} }],
    endpointslices: [{ metadata: { labels: { 'kubernetes.io/service-name': 'web' } }, endpoints }],
  };
}

it.each([
  [['front', 'front', 'web', 'web'], true],
  [['front', 'web'], 'The number of ready pods is 1, but the goal is 2.'],
  [['front', 'front'], 'There is no Deployment web in the namespace guestbook yet.'],
])('counts only the pods of web among those of %j', async (owners, verdict) => {
  const step = stepOf(await readLessonAt('project-1', 'en'), 'pods');
  expect(verdictOf(step, 'ready', labWithPodsOf(...owners))).toBe(verdict);
});

it('does not tick while a workload passes the right count on its way to another', async () => {
  const step = stepOf(await readLessonAt('project-1', 'en'), 'pods');
  const verdictWith = (replicas: number) =>
    verdictOf(step, 'ready', {
      ...labWithPodsOf('web', 'web'),
      deployments: [{ metadata: { name: 'web', uid: 'web' }, spec: { replicas } }],
    });
  expect([1, 2, 3].map(verdictWith)).toEqual([
    'In the object web, the number of replicas is set to 1, but the goal is 2.',
    true,
    'In the object web, the number of replicas is set to 3, but the goal is 2.',
  ]);
});

it('names a leftover Deployment that gets the requests of a Service', async () => {
  const step = stepOf(await readLessonAt('project-1', 'en'), 'service');
  expect(verdictOf(step, 'endpoints', labWithPodsOf('front', 'web'))).toBe(
    'web leads to deployment/front. If that is an earlier try: kubectl delete deployment/front',
  );
});

it.each([
  ['ingress', 'host', 'address', 'door'],
  ['ingress', 'path', 'served', 'api'],
  ['ingress', 'write', 'address', 'sale'],
  ['project-3', 'route', 'address', 'mine'],
  ['web-service-python', 'entrance', 'address', 'web'],
])('%s/%s takes a host name as the address of an Ingress', async (lesson, stepId, checkId, name) => {
  const step = stepOf(await readLessonAt(lesson, 'en'), stepId);
  const passesWith = (ingress: readonly object[]): boolean => {
    const mine = { metadata: { name }, spec: { ingressClassName: 'front' }, status: { loadBalancer: { ingress } } };
    return verdictOf(step, checkId, { ingresses: [{ metadata: { name: 'first-try' } }, mine] }) === true;
  };
  expect([[{ hostname: 'localhost' }], [{ ip: '127.0.0.1' }], []].map(passesWith)).toEqual([true, true, false]);
});

it('rolls back to revision 1 for progress that has not recorded the working revision', async () => {
  const { objects } = stepOf(await readLessonAt('helm', 'en'), 'rollback');
  const secrets = ['2', '1'].map((version) => ({
    metadata: {
      name: `sh.helm.release.v1.web.v${version}`,
      uid: version,
      labels: { owner: 'helm', name: 'web', version },
    },
  }));
  expect(objects.map((wanted) => findObject(wanted, viewOf({ secrets }), [], undefined)?.values)).toEqual([
    { 'metadata.labels.version': '1' },
  ]);
});

const parseStep = (fields: string): LessonStep =>
  stepOf(
    parseLesson(
      `{ id: a, minutes: 5, steps: [{ id: s, type: do, ${fields} }] }`,
      '# A\n## s: S\n- check c: C\n',
      new Map(),
    ),
    's',
  );

it('refuses podsOf for what controls no pods', () =>
  expect(() => parseStep('checks: [{ id: c, podsOf: services/web }]')).toThrow('"services/web" is not a workload'));

it('reports a preference that does not compile', () => {
  const step = parseStep('objects: [{ id: o, object: pods, prefer: "1 +" }], checks: [{ id: c, absent: pods/a }]');
  expect(verdictOf(step, 'c', {})).toMatch(/^This check has a mistake: /);
});
