import type { Disposable } from '../../../base/index.ts';
import type { Members, MemberStatus } from '../../../control-plane/etcd/index.ts';

const roleWords = {
  Leader: 'leader',
  Follower: 'follower',
  Learner: 'learner',
  Candidate: 'candidate',
  PreCandidate: 'pre-candidate',
} as const;

/** Tells of elections in each member's log, in etcd's words. etcd has ids where these lines have names. */
export function logElections(members: Members, log: (member: string, line: string) => void): Disposable {
  const known = new Map<string, MemberStatus>();
  const look = () => {
    for (const member of members.list()) {
      const status = member.status();
      for (const line of electionLines(known.get(member.name), status)) log(member.name, `${member.name} ${line}`);
      known.set(member.name, status);
    }
  };
  look();
  return members.observe((message) => {
    if (message === undefined) look();
  });
}

function electionLines(old: MemberStatus | undefined, { role, term, leader, votedFor }: MemberStatus): string[] {
  const lines: string[] = [];
  const at = `at term ${term}`;
  const isNewTerm = term !== old?.term;
  if (old?.leader !== undefined && leader === undefined) lines.push(`lost leader ${old.leader} ${at}`);
  if (role !== old?.role || isNewTerm) lines.push(`became ${roleWords[role]} ${at}`);
  if (votedFor !== undefined && (votedFor !== old?.votedFor || isNewTerm))
    lines.push(`cast MsgVote for ${votedFor} ${at}`);
  if (leader !== undefined && leader !== old?.leader)
    lines.push(
      old?.leader === undefined
        ? `elected leader ${leader} ${at}`
        : `changed leader from ${old.leader} to ${leader} ${at}`,
    );
  return lines;
}
