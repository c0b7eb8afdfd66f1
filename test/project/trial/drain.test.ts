// @module-tag cpu-bound
import { expect, it } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import type { NodeLab } from '../../lab/cluster/node-config/harness.ts';
import { after, app, budget, object, service, tryObjects, workload } from './scenario-fixture.ts';

const request = { scenario: { kind: 'drain' } } as const;
const passed = ['Drain of the nodes: passed'];
const losing = ['Drain of the nodes: failed lost-requests of shop'];
const stuck = ['Drain of the nodes: failed stuck of shop'];
/** Its preStop hook ends before a new pod listens. */
const slow = after('sleep 6');
const pinned = { nodeSelector: { 'kubernetes.io/hostname': 'node-2' } };
const matchExpressions = [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['node-2', 'node-3'] }];
const onTwoNodes = {
  affinity: {
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] } },
  },
};
const oneAtATime = budget('shop', { maxUnavailable: 1 });
const store = [
  workload('store', {
    kind: 'StatefulSet',
    spec: {
      replicas: 1,
      volumeClaimTemplates: [
        {
          metadata: { name: 'data' },
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
        },
      ],
    },
    container: { ...slow, volumeMounts: [{ name: 'data', mountPath: '/data' }] },
  }),
  service('store'),
];
const callsStore = after(
  `echo 'server { listen 80; location / { proxy_pass http://store; } }' > /etc/nginx/conf.d/default.conf; sleep 6`,
);

async function setUnschedulable(lab: NodeLab, unschedulable: boolean): Promise<void> {
  for (const name of ['node-1', 'node-3'])
    await lab.passUntil(lab.client.resource(resourceRefs.Node).patch({ name }, { spec: { unschedulable } }));
}

it.each([
  ['two replicas without a budget', app('shop', { container: slow }), passed],
  ['one replica', app('shop', { container: slow, spec: { replicas: 1 } }), losing],
  ['replicas that need one node', app('shop', { container: slow, pod: pinned }), losing],
  ['replicas that have only two nodes', app('shop', { container: slow, pod: onTwoNodes }), losing],
  ['the same with a budget', [...app('shop', { container: slow, pod: onTwoNodes }), oneAtATime], passed],
  ['a budget that allows nothing', [...app('shop'), budget('shop', { minAvailable: 2 })], stuck],
  ['two budgets for one pod', [...app('shop'), oneAtATime, budget('other', { minAvailable: 1 }, 'shop')], stuck],
  ['a budget whose new pod needs the drained node', [...app('shop', { pod: pinned }), oneAtATime], stuck],
  ['pods that tolerate the cordon', app('shop', { pod: { tolerations: [{ operator: 'Exists' }] } }), passed],
])('judges %s', async (_, objects, expected) => {
  const { verdicts, lab } = await tryObjects(objects, { request });
  expect(verdicts).toEqual(expected);
  const { items } = await lab.passUntil(lab.client.resource(resourceRefs.Node).list());
  expect(items.filter(({ spec }) => spec.unschedulable)).toEqual([]);
});

it('does not blame replicas that have met on one node by chance', async () => {
  const { verdicts, notes } = await tryObjects(app('shop', { container: slow }), {
    request,
    prepare: (lab) => setUnschedulable(lab, true),
    arrange: (lab) => lab.advance(2000).then(() => setUnschedulable(lab, false)),
  });
  expect(verdicts).toEqual(passed);
  expect(notes).toEqual([
    'All pods of shop had met on one node by chance. The trial evicted the last one after the others were replaced.',
  ]);
});

it('notes that one replica has passed only because its stopping pod still answered', async () => {
  const objects = [...app('shop', { container: after('sleep 1'), spec: { replicas: 1 } }), ...app('cart')];
  const { verdicts, result } = await tryObjects(objects, { request });
  expect(verdicts).toEqual(passed);
  const notes = result.scenarios[0]?.notes.map((note) => say(note, inEnglish)) ?? [];
  expect(notes.filter((note) => note.includes('one replica'))).toEqual([
    expect.stringMatching(/^With one replica, shop had no ready pod for [1-4] s\. Only the stopping pod answered/),
  ]);
});

it('goes on with the other workloads after a budget has blocked one', async () => {
  const { verdicts } = await tryObjects(
    [...app('shop'), budget('shop', { maxUnavailable: 0 }), ...app('web', { container: slow, spec: { replicas: 1 } })],
    { request },
  );
  expect(verdicts).toEqual(['Drain of the nodes: failed lost-requests of web, stuck of shop']);
});

it('expects the gap of a backing service, and still finds a loss on the same node', async () => {
  const { verdicts, notes } = await tryObjects(
    [...store, ...app('shop', { container: callsStore }), ...app('web', { container: slow, spec: { replicas: 1 } })],
    {
      request,
      prepare: (lab) => setUnschedulable(lab, true),
      arrange: (lab) => lab.advance(9000).then(() => setUnschedulable(lab, false)),
    },
  );
  expect(verdicts).toEqual(['Drain of the nodes: failed lost-requests of web']);
  expect(notes).toContain('With one replica, a gap is expected while store moves. Requests lost in it: N, in N s.');
});

it('expects that gap in its rollout too', async () => {
  const scenario = { kind: 'rollout', workload: { kind: 'StatefulSet', namespace: 'default', name: 'store' } } as const;
  const { verdicts, notes } = await tryObjects([...store, ...app('shop', { container: callsStore })], {
    request: { scenario },
  });
  expect(verdicts).toEqual(['Rollout of store: passed']);
  expect(notes).toEqual(['With one replica, a gap is expected while store moves. Requests lost in it: N, in N s.']);
});

it('leaves bare pods, and workloads that were not chosen', async () => {
  const containers = [{ name: 'main', image: 'nginx' }];
  const bare = await tryObjects([object('v1', 'Pod', 'lone', { spec: { containers } })]);
  expect(bare.verdicts).toEqual(['Drain of the nodes: not-tried']);
  expect(bare.notes).toContain(
    'The pod lone was not evicted. It has no controller, so a drain would delete it for good.',
  );

  const { verdicts } = await tryObjects([...app('shop'), ...app('web', { container: slow, spec: { replicas: 1 } })], {
    request: { workloads: [{ kind: 'Deployment', namespace: 'default', name: 'shop' }] },
  });
  expect(verdicts).toEqual(['Rollout of shop: passed', ...passed]);
});
