import { type MetricTable, tableText } from '../../base/index.ts';
import type { Member } from './members.ts';
import { quotaBytes } from './quota.ts';

/** The text of a member's /metrics. */
export function etcdMetrics(member: Member): string {
  return tableText(table, [{ ...member.status(), ...member.etcd.status(), id: member.id }]);
}

type Facts = ReturnType<Member['status']> & ReturnType<Member['etcd']['status']> & Pick<Member, 'id'>;

const table: MetricTable<Facts> = {
  etcd_debugging_mvcc_compact_revision: ['The revision of the last compaction.', (facts) => facts.compactRevision],
  etcd_debugging_mvcc_current_revision: ['The current revision.', ({ revision }) => revision],
  etcd_debugging_mvcc_keys_total: ['The number of keys.', ({ keyCount }) => keyCount, 'gauge'],
  etcd_mvcc_db_total_size_in_bytes: ['The size of its files.', ({ diskBytes }) => diskBytes || undefined],
  etcd_server_has_leader: ['1 if it knows a leader.', ({ leader }) => leader !== undefined],
  etcd_server_id: ['The id of the member. The value is always 1.', ({ id }) => [[{ server_id: id.toString(16) }, 1]]],
  etcd_server_is_leader: ['1 if it is the leader.', ({ role }) => role === 'Leader'],
  etcd_server_is_learner: ['1 if it is a learner.', ({ role }) => role === 'Learner'],
  etcd_server_proposals_applied_total: ['Entries that it has applied.', (facts) => facts.appliedIndex, 'gauge'],
  etcd_server_proposals_committed_total: ['Entries that a quorum has.', (facts) => facts.commitIndex, 'gauge'],
  etcd_server_quota_backend_bytes: [
    'The room for keys and values.',
    ({ diskBytes }) => (diskBytes > 0 ? quotaBytes : undefined),
  ],
};
