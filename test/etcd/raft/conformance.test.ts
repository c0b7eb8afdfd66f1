import { openMembers } from '../../../src/etcd/raft/index.ts';
import { createSimulatedWorld } from '../../../src/world/simulated/index.ts';
import { describeStore } from '../store-conformance.ts';

for (const role of ['Leader', 'Follower']) {
  describeStore(`the ${role.toLowerCase()} of a Raft of three`, async () => {
    const members = await openMembers({ ...createSimulatedWorld(1), count: 3 });
    const [member] = members.list().filter(({ status }) => status().role === role);
    if (member === undefined) throw new Error(`there is no ${role}`);
    return member.etcd;
  });
}
