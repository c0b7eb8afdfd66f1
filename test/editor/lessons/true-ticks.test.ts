import { expect, it } from 'vitest';
import { readLessonAt, readLessons } from '../../../scripts/lesson/course.ts';
import { inEnglish, say } from '../../../src/base/index.ts';
import type { LessonCheck } from '../../../src/editor/lessons/check-table.ts';
import { evaluateStep } from '../../../src/editor/lessons/evaluate-step.ts';
import { adviceOf, type ClusterView, fillIn, type LessonStep, loadCel } from '../../../src/editor/lessons/index.ts';

await loadCel();

/** The ids of a step's checks that pass and of its warnings, and why its first check fails. The learner has entered `blue` in each box. */
async function judge(lessonId: string, stepId: string, objects: Readonly<Record<string, readonly object[]>>) {
  const { steps } = await readLessonAt(lessonId, 'en');
  const step = fillIn(steps.find(({ id }) => id === stepId) as LessonStep, { word: 'blue', other: 'blue' });
  const view = {
    list: ({ resource }: { resource: string }) => objects[resource] ?? [],
    logLines: () => ['found: blue'],
    requests: () => [],
    answer: () => undefined,
  } as unknown as ClusterView;
  const results = evaluateStep(step, view, { seen: {}, logLines: {} });
  const { missing } = results.get(step.checks[0]?.id ?? '') ?? {};
  return {
    reason: missing && say(missing, inEnglish),
    passed: step.checks.flatMap(({ id }) => (results.get(id)?.passed ? id : [])),
    advice: adviceOf(step, results).map(({ id }) => id),
  };
}

const rule = (group: string, resource: string, ...verbs: string[]) => ({
  apiGroups: [group],
  resources: [resource],
  verbs,
});

it.each([
  [[rule('', 'pods', 'get')], ['lists']],
  [[rule('', 'services', 'get', 'list')], ['lists']],
  [[rule('', 'pods', '*')], ['reads']],
  [[rule('', 'pods', 'get'), rule('', 'pods', 'list', 'watch')], []],
])('warns of a Role that the next steps cannot use: %j', async (rules, advice) => {
  expect((await judge('rbac', 'role', { roles: [{ metadata: { name: 'reader' }, rules }] })).advice).toEqual(advice);
});

it.each([
  [[rule('apps', 'deployments', 'get', 'patch'), rule('', 'pods', 'list')], 'extra'],
  [[rule('', 'deployments', 'get', 'patch')], 'group'],
  [[rule('apps', 'Deployment', 'get', 'patch')], 'resource'],
])('tells a rule too many from a wrong one: %j', async (rules, id) => {
  expect((await judge('rbac', 'write', { roles: [{ metadata: { name: 'deploy-bot' }, rules }] })).advice).toEqual([id]);
});

it.each([
  [0, ['bound', 'kept']],
  [1, ['bound']],
])('takes no restarted container for a new pod (%i restarts)', async (restartCount, passed) => {
  const pods = [{ metadata: { labels: { app: 'notes' } }, status: { containerStatuses: [{ restartCount }] } }];
  const persistentvolumeclaims = [{ metadata: { name: 'data' }, status: { phase: 'Bound' } }];
  expect((await judge('volumes', 'survive', { pods, persistentvolumeclaims })).passed).toEqual(passed);
});

it.each(['color', 'colour'])('takes the key %s', async (key) => {
  const configmaps = [{ metadata: { name: 'settings' }, data: { [key]: 'blue' } }];
  expect((await judge('configuration', 'change', { configmaps })).passed).toEqual(['map']);
});

it.each([
  [3, ['three']],
  [4, []],
])('counts three endpoints only if they will stay three (%i replicas)', async (replicas, passed) => {
  const objects = {
    deployments: [{ metadata: { name: 'shop' }, spec: { replicas } }],
    endpointslices: [{ metadata: { labels: { 'kubernetes.io/service-name': 'shop' } }, endpoints: [{}, {}, {}] }],
  };
  expect((await judge('kube-proxy', 'rules', objects)).passed).toEqual(passed);
});

it('reads the replicas in each step that scales a workload and counts its pods', async () => {
  const counts = (check: LessonCheck): boolean => 'ready' in check && check.ready !== undefined;
  const readsReplicas = (check: LessonCheck): boolean =>
    (check.kind === 'pods' && check.workload !== undefined) ||
    (check.kind === 'endpoints' && 'all' in check) ||
    (check.kind === 'object' && check.equals.has('spec.replicas'));
  const steps = (await readLessons('en'))
    .flatMap((lesson) => lesson.steps.map((step) => ({ ...step, id: `${lesson.id}/${step.id}` })))
    .filter(({ commands, checks }) => commands.some(({ run }) => /replica\w+=/.test(run)) && checks.some(counts));
  expect(steps.length).toBeGreaterThan(10);
  expect(steps.filter(({ checks }) => !checks.some(readsReplicas)).map(({ id }) => id)).toEqual([]);
}, 120_000);

it.each([
  [{ observedGeneration: 2, replicas: 1, updatedReplicas: 1 }, ['probe', 'ready']],
  [{ observedGeneration: 2, replicas: 2, updatedReplicas: 1 }, ['probe']],
  [{ observedGeneration: 1, replicas: 1, updatedReplicas: 1 }, ['probe']],
])('takes no pod of an earlier template for the result of a change: %j', async (status, passed) => {
  const readinessProbe = { tcpSocket: { port: 6379 }, periodSeconds: 2, failureThreshold: 4 };
  const spec = { replicas: 1, template: { spec: { containers: [{ readinessProbe }] } } };
  const ownedBy = (uid: string) => ({ ownerReferences: [{ uid, controller: true }] });
  const objects = {
    deployments: [{ kind: 'Deployment', metadata: { name: 'cache', uid: 'cache', generation: 2 }, spec, status }],
    replicasets: [{ metadata: { uid: 'set', ...ownedBy('cache') } }],
    pods: [{ metadata: ownedBy('set'), status: { conditions: [{ type: 'Ready', status: 'True' }] } }],
  };
  expect((await judge('probes', 'complete', objects)).passed).toEqual(passed);
});

it('waits for the rollout in each step that reads a template and counts its pods', async () => {
  const fieldsOf = (check: LessonCheck): string =>
    check.kind === 'cel' ? check.expression : check.kind === 'object' ? [...check.equals.keys()].join() : '';
  const counts = (check: LessonCheck): boolean =>
    ('workload' in check && check.workload !== undefined) || /readyReplicas|availableReplicas/.test(fieldsOf(check));
  const waits = (check: LessonCheck): boolean =>
    'isUpdated' in check || ['status.replicas', 'status.updatedReplicas'].every((one) => fieldsOf(check).includes(one));
  const steps = (await readLessons('en'))
    .flatMap((lesson) => lesson.steps.map((step) => ({ ...step, id: `${lesson.id}/${step.id}` })))
    .filter(({ checks }) => checks.some((check) => fieldsOf(check).includes('spec.template')) && checks.some(counts));
  expect(steps.length).toBeGreaterThan(10);
  expect(steps.filter(({ checks }) => !checks.some(waits)).map(({ id }) => id)).toEqual([]);
}, 120_000);

it.each([
  [[], 'The node node-9 does not meet this goal yet.'],
  [[{ key: 'teem', value: 'ml', effect: 'NoSchedule' }], 'The field “key” is set to teem, but the goal is team.'],
  [[{ key: 'team', value: 'ml', effect: 'NoSchedule' }], undefined],
])('blames only a taint that the learner has set: %j', async (own, reason) => {
  const taints = [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }, ...own];
  const nodes = [{ kind: 'Node', metadata: { name: 'node-9' }, spec: { taints } }];
  expect((await judge('node-down', 'reserve', { nodes })).reason).toBe(reason);
});

it.each(['en', 'ko'] as const)(
  'a step names the word from an earlier step that a log or a response must have, in %s',
  async (language) => {
    const needed = (await readLessons(language)).flatMap(({ id: lessonId, steps }) =>
      steps.flatMap((step, index) => {
        const earlier = steps.slice(0, index).flatMap(({ asks }) => asks.map(({ id }) => `{{${id}}}`));
        const searched = step.checks.flatMap((check) =>
          /^(logs|http)$/.test(check.kind) ? JSON.stringify(check) : [],
        );
        const shown = JSON.stringify([
          step.body,
          step.commands,
          [...step.checks, ...step.mistakes].map(({ text }) => text),
        ]);
        return earlier
          .filter((value) => searched.some((check) => check.includes(value)))
          .map((value) => ({ place: `${lessonId}/${step.id} ${value}`, isShown: shown.includes(value) }));
      }),
    );
    expect(needed.length).toBeGreaterThan(3);
    expect(needed.filter(({ isShown }) => !isShown)).toEqual([]);
  },
);
