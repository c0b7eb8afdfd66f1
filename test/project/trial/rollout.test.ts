// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { calmMs } from '../../../src/project/trial/scenarios/calm.ts';
import { judgeKills } from '../../../src/project/trial/scenarios/judge-kills.ts';
import { after, app, budget, object, service, tryObjects, workload } from './scenario-fixture.ts';

const shop = { kind: 'Deployment', namespace: 'default', name: 'shop' };
const request = { scenario: { kind: 'rollout', workload: shop } } as const;
const sleeper = { image: 'busybox', command: ['sleep', '9999'], readinessProbe: undefined, lifecycle: undefined };
const antiAffinity = {
  podAntiAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'shop' } } },
    ],
  },
};

it('passes a sound app, within the waits that it demands', async () => {
  const events: string[] = [];
  const { verdicts, notes, seconds } = await tryObjects(
    [...app('shop', { container: after('sleep 2') }), budget('shop', { maxUnavailable: 1 })],
    { onEvent: ({ type }) => void (events.at(-1) === type || events.push(type)) },
  );
  expect(verdicts).toEqual(['Rollout of shop: passed', 'Drain of the nodes: passed']);
  expect(notes).toEqual([]);
  expect(events).toEqual(['step', 'planned', 'progress', 'scenario', 'progress', 'scenario']);
  expect(seconds).toBeLessThan(30);
});

it('waits for the calm once, and not again after a scenario that has ended in it', async () => {
  const times = new Map<string, number>();
  await tryObjects(app('shop'), {
    arrange: (lab) => lab.advance(10_000),
    onEvent(event, { world }) {
      const name = event.type === 'progress' ? event.record.key.kind : event.type;
      if (!times.has(name)) times.set(name, world.clock.elapsedMs());
    },
  });
  const between = (from: string, to: string): number => Number(times.get(to)) - Number(times.get(from));
  expect(between('step', 'planned')).toBeLessThan(calmMs + 200);
  expect(between('scenario', 'drain')).toBe(0);
});

it.each([
  ['a missing preStop hook', { container: { lifecycle: undefined } }],
  ['a missing readiness probe', { container: { ...after('sleep 3'), readinessProbe: undefined } }],
  ['Recreate', { spec: { strategy: { type: 'Recreate' } }, container: after('sleep 2') }],
])('measures the loss from %s without a repetition', async (_, changes) => {
  const steps: unknown[] = [];
  const onEvent = ({ type }: { type: string }) => void (type === 'step' && steps.push(type));
  const { verdicts, result } = await tryObjects(app('shop', changes), { request, onEvent });
  expect(verdicts).toEqual(['Rollout of shop: failed lost-requests of shop']);
  expect(steps).toHaveLength(1);
  const { requests = [], actions = [] } = result.scenarios[0]?.record ?? {};
  const calm = requests.filter(({ atMs, isLost }) => atMs < (actions[0]?.atMs ?? 0) && !isLost);
  expect(calm.length).toBeGreaterThan(5);
});

it('finds a rollout without room, and does not charge it to the drain', async () => {
  const { verdicts, result } = await tryObjects(
    app('shop', { spec: { replicas: 3 }, pod: { affinity: antiAffinity } }),
  );
  expect(verdicts).toEqual(['Rollout of shop: failed stuck of shop', 'Drain of the nodes: passed']);
  expect(result.scenarios[0]?.record.durationMs).toBeLessThan(8000);
});

it('waits for a pod that gets its node only after an old one has gone', async () => {
  const spec = { replicas: 3, strategy: { rollingUpdate: { maxUnavailable: 1 } } };
  const container = { lifecycle: { preStop: { sleep: { seconds: 15 } } } };
  const { verdicts } = await tryObjects(app('shop', { spec, container, pod: { affinity: antiAffinity } }), { request });
  expect(verdicts).toEqual(['Rollout of shop: passed']);
});

it('judges a workload without a target, and waits out only its first kill', async () => {
  const { verdicts, notes, seconds } = await tryObjects([
    workload('worker', { kind: 'StatefulSet', spec: { replicas: 3 }, container: sleeper }),
  ]);
  expect(verdicts).toEqual(['Rollout of worker: failed killed of worker', 'Drain of the nodes: passed']);
  expect(notes).toEqual(['The trial sent no requests to worker. A loss there shows only if a caller fails.']);
  expect(seconds).toBeLessThan(60);
});

it('does not try what a new template would not replace', async () => {
  const set = (name: string, updateStrategy: object) => app(name, { kind: 'StatefulSet', spec: { updateStrategy } });
  const { verdicts, notes } = await tryObjects([
    ...set('manual', { type: 'OnDelete' }),
    ...set('held', { rollingUpdate: { partition: 2 } }),
    ...set('canary', { rollingUpdate: { partition: 1 } }),
    ...app('off', { spec: { replicas: 0 } }),
    ...app('agent', { kind: 'DaemonSet' }),
  ]);
  expect(verdicts).toEqual([
    'Rollout of manual: not-tried',
    'Rollout of held: not-tried',
    'Rollout of canary: passed',
    'Rollout of off: not-tried',
    'Rollout of agent: passed',
    'Drain of the nodes: passed',
  ]);
  expect(notes).toEqual([
    'A new template replaces no pod of manual, because of OnDelete.',
    'A new template replaces no pod of held, because of partition.',
    'off has no pods.',
    'A drain leaves the pods of the DaemonSet agent alone.',
  ]);
});

it("charges a front end's 502 to its API", async () => {
  const config = `echo 'server { listen 80; location / { proxy_pass http://api; } }' > /etc/nginx/conf.d/default.conf`;
  const { verdicts } = await tryObjects([
    ...app('api', { container: { lifecycle: undefined } }),
    ...app('front', { container: after(config) }),
  ]);
  expect(verdicts).toEqual([
    'Rollout of api: failed lost-requests of api',
    'Rollout of front: passed',
    'Drain of the nodes: failed lost-requests of api',
  ]);
});

it('counts a loss that the record does not explain if it recurs', async () => {
  const file = '/usr/share/nginx/html/warm';
  const config = `server { listen 80; location / { if (!-f ${file}) { return 503; } return 200; } }`;
  const script = `echo '${config}' > /etc/nginx/conf.d/default.conf; (sleep 3; touch ${file}) & true`;
  const { verdicts, notes } = await tryObjects(app('shop', { container: after(script) }));
  expect(verdicts).toEqual([
    'Rollout of shop: failed lost-requests of shop',
    'Drain of the nodes: failed lost-requests of shop',
  ]);
  expect(notes).toEqual([]);
});

it('drops a loss that does not recur', async () => {
  let isBroken = false;
  const { verdicts, notes } = await tryObjects(app('shop'), {
    request,
    onEvent(event, { client, world }) {
      if (event.type !== 'progress' || event.record.durationMs < 500 || isBroken) return;
      isBroken = true;
      const lead = (targetPort: number) =>
        client.resource(resourceRefs.Service).patch(shop, { spec: { ports: [{ port: 80, targetPort }] } });
      void lead(81)
        .then(() => world.clock.sleep(2500))
        .then(() => lead(80));
    },
  });
  expect(verdicts).toEqual(['Rollout of shop: passed']);
  expect(notes).toEqual([
    'The rollout of shop lost N of N requests in N s. That did not recur in a repetition, so it does not count.',
  ]);
});

it('keeps a certain weakness if the app does not come to rest again, and repeats no doubt beside it', async () => {
  let isBroken = false;
  const { result, verdicts, notes } = await tryObjects([...app('shop'), workload('worker', { container: sleeper })], {
    request: { scenario: { kind: 'rollout', workload: { ...shop, name: 'worker' } } },
    onEvent(event, { client }) {
      if (event.type !== 'progress' || event.record.durationMs < 500 || isBroken) return;
      isBroken = true;
      void client.resource(resourceRefs.Service).patch(shop, { spec: { ports: [{ port: 80, targetPort: 81 }] } });
    },
  });
  expect([result.verdict, ...verdicts]).toEqual(['failed', 'Rollout of worker: failed killed of worker']);
  expect(notes.at(-1)).toMatch(/shop .* A busy computer could have caused that/);
});

it('tells the grace period of a pod that a busy computer has killed late', () => {
  const events = [
    { type: 'deleting', atMs: 1000 },
    { type: 'signalled', atMs: 1000, container: 'main' },
    { type: 'killed', atMs: 43_000, container: 'main' },
  ] as const;
  const { weaknesses } = judgeKills(shop, [{ uid: 'a', name: 'shop-a', workload: shop, events }], [], 30_000);
  expect(weaknesses).toMatchObject([{ type: 'killed', afterMs: 30_000 }]);
});

it('blames nobody for how a placeholder or a stand-in stops', async () => {
  const bare = { readinessProbe: undefined, lifecycle: undefined };
  const { verdicts, notes } = await tryObjects([
    ...app('echo', { container: { ...bare, image: 'traefik/whoami' } }),
    ...app('blog', {
      container: { ...bare, image: 'lab.drydock.dev/placeholder/team/blog:1', ports: [{ containerPort: 80 }] },
    }),
  ]);
  expect(verdicts).toEqual(['Rollout of echo: passed', 'Rollout of blog: not-tried', 'Drain of the nodes: passed']);
  expect(notes).toMatchInlineSnapshot(`
    [
      "The trial sent no requests to blog. A loss there shows only if a caller fails.",
      "Requests lost while pods of echo stopped: N. They don’t count, because the original image may stop otherwise.",
      "How echo stops was not tried: the lab has its own version of the image of main.",
      "blog runs a placeholder for team/blog:1. The trial shows only whether its pods can be replaced.",
      "Requests lost while pods of echo stopped: N. They don’t count, because the original image may stop otherwise.",
      "blog runs a placeholder for team/blog:1. The trial shows only whether its pods can be replaced.",
    ]
  `);
});

it('holds an autoscaled workload at its minimum', async () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'shop' };
  const { verdicts, notes } = await tryObjects([
    workload('shop', { spec: { replicas: undefined } }),
    service('shop'),
    budget('shop', { minAvailable: 1 }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'shop', {
      spec: { scaleTargetRef, minReplicas: 2, maxReplicas: 5 },
    }),
  ]);
  expect(verdicts).toEqual(['Rollout of shop: passed', 'Drain of the nodes: passed']);
  expect(notes).toEqual(['The trial holds shop at the minimum of its autoscaler: N.']);
});

it('passes a sound StatefulSet behind a headless Service', async () => {
  const { verdicts } = await tryObjects([
    workload('shop', { kind: 'StatefulSet', spec: { serviceName: 'shop' }, container: after('sleep 2') }),
    service('shop', { clusterIP: 'None' }),
  ]);
  expect(verdicts).toEqual(['Rollout of shop: passed', 'Drain of the nodes: passed']);
});

it('finds a rollout for which a quota has no room', async () => {
  const quota = object('v1', 'ResourceQuota', 'pods', { spec: { hard: { pods: '2' } } });
  const { verdicts, result } = await tryObjects([quota, ...app('shop')]);
  expect(verdicts).toEqual(['Rollout of shop: failed stuck of shop', 'Drain of the nodes: passed']);
  expect(result.scenarios[0]?.record.durationMs).toBeLessThan(8000);
});

it('finds a rollout whose new pod crashes beside the old one', async () => {
  const container = {
    ...after('mkdir /data/lock || exit 1'),
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  const pod = {
    nodeSelector: { 'kubernetes.io/hostname': 'node-2' },
    volumes: [{ name: 'data', hostPath: { path: '/tmp' } }],
  };
  const { verdicts } = await tryObjects(app('shop', { spec: { replicas: 1 }, container, pod }), { request });
  expect(verdicts).toEqual(['Rollout of shop: failed stuck of shop']);
});

it('ends without a verdict if a new pod is neither ready nor broken', async () => {
  const container = {
    ...after('mkdir /data/lock || sleep 9999'),
    volumeMounts: [{ name: 'data', mountPath: '/data' }],
  };
  const pod = {
    nodeSelector: { 'kubernetes.io/hostname': 'node-2' },
    volumes: [{ name: 'data', hostPath: { path: '/tmp' } }],
  };
  const { verdicts, result } = await tryObjects(app('shop', { spec: { replicas: 1 }, container, pod }), { request });
  expect(result.verdict).toBe('untried');
  expect(verdicts).toEqual(['The trial has waited for 300 s. The app has not come to rest.']);
});

it('waits for a sidecar, and blames only the container that was killed', async () => {
  const sidecar = { name: 'agent', image: 'busybox', command: ['sleep', '9999'], restartPolicy: 'Always' };
  const { verdicts, seconds } = await tryObjects(app('shop', { pod: { initContainers: [sidecar] } }));
  expect(verdicts).toEqual(['Rollout of shop: failed killed of shop', 'Drain of the nodes: passed']);
  expect(seconds).toBeLessThan(55);
});
