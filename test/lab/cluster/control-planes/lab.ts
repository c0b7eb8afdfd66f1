import type { RaftMember } from '../../../../src/kubernetes/api/index.ts';
import type { ClusterSpec } from '../../../../src/lab/cluster/index.ts';
import { startSimulatedLab } from '../../../support/simulated-lab.ts';

const lab = 'lab.drydock.dev/v1alpha1';

/** A cluster in virtual time, and what tests of its control planes need. */
export async function startLab(controlPlanes: number, more: Partial<ClusterSpec> = {}) {
  const fixture = await startSimulatedLab({ controlPlanes, ...more });
  const { resource, eventually, advance } = fixture;
  const memberObjects = resource(lab, 'raftmembers');
  const count = resource(lab, 'controlplanes');
  const members = async () => (await memberObjects.list()).items as unknown as readonly RaftMember[];
  const nameOf = async (is: (status: RaftMember['status']) => boolean | undefined) =>
    (await members()).find(({ status }) => is(status))?.metadata.name;
  /** Lets time pass until the work has ended. Returns its result or error, and how long it took. */
  const outcome = async <T>(work: Promise<T>) => {
    const startMs = fixture.world.clock.nowMs();
    let ended: { value?: T; error?: Error & { code: number }; ms: number } | undefined;
    const ms = () => fixture.world.clock.nowMs() - startMs;
    work.then(
      (value) => (ended = { value, ms: ms() }),
      (error) => (ended = { error, ms: ms() }),
    );
    return eventually('the answer', () => ended);
  };
  await advance(1000);
  return {
    ...fixture,
    memberObjects,
    count,
    members,
    outcome,
    entries: resource(lab, 'raftentries'),
    configMaps: resource('v1', 'configmaps', 'default'),
    leader: () => eventually('a leader', () => nameOf(({ role, reachable }) => role === 'Leader' && reachable)),
    holder: (component: 'kube-scheduler' | 'kube-controller-manager') =>
      eventually('a holder', () => nameOf(({ leases }) => leases?.includes(component))),
    async set(spec: object, ...names: string[]) {
      for (const name of names) await memberObjects.patch(name, { spec });
    },
    async ready(replicas: number) {
      await eventually(`${replicas} control planes`, async () => {
        const { status } = await count.get('lab');
        return status.replicas === replicas && status.readyReplicas === replicas;
      });
    },
    async deploy(replicas: number) {
      const labels = { app: 'web' };
      const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
      const spec = { replicas, selector: { matchLabels: labels }, template };
      await resource('apps/v1', 'deployments', 'default').create({ metadata: { name: 'web' }, spec });
      await this.rolledOut();
    },
    rolledOut: () =>
      eventually(
        'the rollout',
        async () => {
          const { value } = await outcome(resource('apps/v1', 'deployments', 'default').get('web'));
          const { observedGeneration, replicas, updatedReplicas, readyReplicas } = value?.['status'] ?? {};
          const isWanted = (number: number) => number === value?.['spec'].replicas;
          return (
            observedGeneration === (value?.metadata.generation ?? -1) &&
            [replicas, updatedReplicas, readyReplicas].every(isWanted)
          );
        },
        120_000,
      ),
    /** What must stay the same if pods just run on. */
    async pods() {
      const { items } = await resource('v1', 'pods', 'default').list();
      return items.map(({ metadata, status }) => [metadata.uid, status.containerStatuses, status.conditions]);
    },
  };
}
