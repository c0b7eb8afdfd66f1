import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { build } from 'esbuild';
import { root } from '../../../../scripts/root.ts';
import type { Raft } from '../../../../src/control-plane/etcd/raft/core/index.ts';

/** A mistake that somebody could make in Raft's core: a piece of its text, and what stands there instead. */
export interface Mutation {
  readonly name: string;
  readonly file: string;
  readonly right: string;
  readonly wrong: string;
}

const mutation = (name: string, file: string, right: string, wrong: string): Mutation => ({ name, file, right, wrong });

export const mutations: readonly Mutation[] = [
  mutation('half is a quorum', 'quorum.ts', 'Math.floor(voters.length / 2) + 1', 'Math.ceil(voters.length / 2)'),
  mutation('a member votes twice in a term', 'election.ts', 'isFree && isUpToDate', 'isUpToDate'),
  mutation('a restart forgets the vote', 'raft.ts', 'votedFor: hardState.votedFor', 'votedFor: undefined'),
  mutation(
    'the longer log wins, not the newer one',
    'election.ts',
    'candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index)',
    'candidate.index >= own.index',
  ),
  mutation('an entry of an earlier term is committed', 'replication.ts', 'if (log.termAt(index) === term) ', ''),
  mutation("the leader's memory counts as its disk", 'replication.ts', 'log.stableIndex', 'log.lastIndex'),
  mutation('a follower answers before it writes', 'follower.ts', 'sendAfterWrite(state, leader', 'send(state, leader'),
  mutation(
    'a follower takes entries after a wrong one',
    'follower.ts',
    '!log.has(previous)',
    'previous.index > log.lastIndex',
  ),
  mutation(
    'a follower commits what it has not compared',
    'follower.ts',
    'commitIndex, matchIndex)',
    'commitIndex, log.lastIndex)',
  ),
  mutation('a message of an older term counts', 'step.ts', 'message.term === state.term', 'true'),
  mutation('a leader reads without asking a quorum', 'reads.ts', 'round <= confirmedRound', 'true'),
  mutation('a new leader reads before it has committed', 'reads.ts', ' && hasCommittedInTerm(state)', ''),
  mutation('two members change at once', 'membership.ts', 'log.membershipIndex > log.commitIndex || ', ''),
  mutation('a repeated proposal is taken again', 'leader.ts', 'leadership.lastProposals.set(run, number);', ''),
];

/** Builds Raft's core with the mistake. */
export async function mutatedCore({ file, right, wrong }: Mutation): Promise<typeof Raft> {
  const folder = path.join(root, 'src/control-plane/etcd/raft/core');
  const text = await readFile(path.join(folder, file), 'utf8');
  if (!text.includes(right)) throw new Error(`${file} does not have "${right}" any more`);
  const filter = new RegExp(`core[\\\\/]${file}$`);
  const contents = text.replace(right, wrong);
  const { outputFiles } = await build({
    entryPoints: [path.join(folder, 'index.ts')],
    bundle: true,
    write: false,
    globalName: 'core',
    plugins: [{ name: 'mutation', setup: ({ onLoad }) => onLoad({ filter }, () => ({ contents, loader: 'ts' })) }],
  });
  return new Function(`${outputFiles[0]?.text}; return core.Raft`)() as typeof Raft;
}
