import { describeEtcd } from '../etcd-conformance.ts';
import { describeStore } from '../store-conformance.ts';
import { openEnsemble } from './ensemble.ts';

for (const [role, number] of Object.entries({ leader: 1, follower: 2 })) {
  const name = `the ${role} of a Raft of three`;
  describeStore(name, async () => (await openEnsemble()).etcd(number));
  describeEtcd(name, async () => {
    const { etcd, clock } = await openEnsemble();
    return { etcd: etcd(number), advance: clock.advance };
  });
}
