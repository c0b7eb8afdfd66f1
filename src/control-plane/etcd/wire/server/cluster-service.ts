import { Code, ConnectError } from '@connectrpc/connect';
import { serverText } from '../../../../base/index.ts';
import type { Member } from '../../members.ts';
import { StoreError } from '../../store.ts';
import type { Sent } from '../messages.ts';
import { type Handlers, headerOf, type Served } from './served.ts';

/** etcd's service Cluster, and moving the leader. etcd: api/v3rpc/member.go. */
export function clusterService(
  served: Served,
): Handlers<'memberList' | 'memberAdd' | 'memberRemove' | 'memberUpdate' | 'memberPromote' | 'moveLeader'> {
  const { member, members } = served;
  const find = (wanted: bigint) => members.list().find(({ id }) => id === wanted);
  const nameOf = (id: bigint) => {
    const name = find(id)?.name;
    if (name === undefined) throw new ConnectError('etcdserver: member not found', Code.NotFound);
    return name;
  };
  const describe = ({ id, name, status }: Member): Sent<'Member'> => {
    const endpoint = served.endpointOf(name);
    return {
      id,
      name,
      peerUrls: [`lab://${name}`], // members talk inside the process, not on a port
      clientUrls: endpoint === undefined ? [] : [endpoint],
      isLearner: status().role === 'Learner',
    };
  };
  const list = () => ({ header: headerOf(served, 0), members: members.list().map(describe) });
  return {
    memberList: async () => list(),
    /** The lab names and starts the new member itself. A program outside of it can't join. */
    async memberAdd({ isLearner }) {
      const added = await members.add();
      if (!isLearner) await members.promote(added.name);
      return { ...list(), member: describe(added) };
    },
    async memberRemove({ id }) {
      await members.remove(nameOf(id));
      return list();
    },
    async memberPromote({ id }) {
      await members.promote(nameOf(id));
      return list();
    },
    async memberUpdate({ id }) {
      throw new StoreError(
        'refused',
        serverText('etcdserver: {0} runs inside the lab, and has no address to change', nameOf(id)),
      );
    },
    async moveLeader({ id }) {
      if (member.status().role !== 'Leader') throw new StoreError('refused', 'etcdserver: not leader');
      const target = find(id);
      if (target === undefined) throw new StoreError('refused', 'etcdserver: bad leader transferee');
      await members.moveLeader(target.name);
      return {};
    },
  };
}
