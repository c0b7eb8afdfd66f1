import { assertDefined } from '../../../base/index.ts';
import { type Disk, subDisk } from '../../../platform/index.ts';
import type { Contents, ReviveValue } from '../commands.ts';
import { Machine, reviveAsBytes } from '../machine/machine.ts';
import { quotaBytes } from '../quota.ts';
import { DiskFailedError, StoreError } from '../store.ts';
import { isQuorum, type Membership, type Position } from './core/index.ts';
import { createFolder, emptyFolder } from './files/folder.ts';
import { damaged } from './files/records.ts';
import { type Recovered, recover } from './files/recovery.ts';
import { snapshotName } from './files/snapshot-file.ts';
import type { Group } from './group.ts';
import { memberNames, nameOf, newId } from './names.ts';
import { Proposal } from './proposal.ts';
import { addLearner, dismissStrangers, noContents, promote, remove, settledMembership } from './reconfigure.ts';

/** Even a very slow disk has elected a leader and replayed its log by then. */
const startMs = 120_000;

/** Starts all members from their folders, which it makes if they are new. Resolves when they have a leader. */
export async function startGroup(group: Group, contents: Contents = noContents): Promise<void> {
  const { onSalvage, hadData } = group.options;
  let { whole, damages } = await readFolders(group.diskOf, group.options.revive);
  // Nothing is acknowledged before the first term. So folders without one are from a start that was interrupted.
  if (whole.every(({ hardState }) => hardState.term === 0)) {
    if (damages.size > 0) throw new StoreError('corrupt', [...damages.values()].join('; '));
    if (hadData) throw damaged('etcd-1', snapshotName);
    whole = await createFolders(group, contents);
  }
  const membership = membershipOf(assertDefined(whole[0], 'a folder'));
  const isWhole = (id: string) => whole.some((folder) => folder.id === id);
  const lost = [...membership.voters, ...membership.learners].filter((id) => !isWhole(id));
  const report = (id: string) => damages.get(nameOf(id)) ?? damaged(nameOf(id), snapshotName).message;
  if (lost.length > 0 && (onSalvage === undefined || !isQuorum(membership, isWhole)))
    throw new StoreError('corrupt', lost.map(report).join('; '));
  for (const folder of whole) await group.join(folder);
  await elect(group, whole.find(({ id }) => membership.voters.includes(id))?.id);
  await dismissStrangers(group);
  for (const id of lost) {
    await remove(group, id);
    await promote(group, await addLearner(group, nameOf(id)));
    onSalvage?.(`${report(id)}. ${nameOf(id)} has got all data again from the other members. Nothing is lost.`);
  }
}

/**
 * The keys of the whole folder with the newest log, or undefined if none is whole. etcd: --force-new-cluster. But here
 * all of its entries count: the others may have committed them without its knowledge.
 */
export async function readSurvivor(disk: Disk, revive: ReviveValue) {
  const [best] = (await readFolders((name) => subDisk(disk, name), revive)).whole;
  if (best === undefined) return undefined;
  const machine = Machine.from(best.snapshot.data as Contents, { revive, quotaBytes });
  for (const { data } of best.entries) if (data instanceof Proposal) machine.apply(data.command);
  return { name: nameOf(best.id), contents: machine.contents() };
}

/** The whole folder with the newest log comes first. */
async function readFolders(diskOf: (name: string) => Disk, revive = reviveAsBytes) {
  const whole: Recovered[] = [];
  const damages = new Map<string, string>();
  for (const name of memberNames) {
    try {
      const recovered = await recover(name, diskOf(name), revive);
      if (recovered !== undefined) whole.push(recovered);
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      damages.set(name, error.message);
    }
  }
  whole.sort((a, b) => lastOf(b).term - lastOf(a).term || lastOf(b).index - lastOf(a).index);
  return { whole, damages };
}

/** The first members all begin with the same snapshot. A member that is added later begins before it. */
async function createFolders({ diskOf, options }: Group, data: Contents): Promise<Recovered[]> {
  const voters = memberNames.slice(0, options.count).map((name) => newId(name, options.random));
  const snapshot = { index: 1, term: 0, membership: { voters, learners: [] }, data };
  for (const name of memberNames.slice(options.count)) await emptyFolder(diskOf(name));
  return Promise.all(voters.map((id) => createFolder(diskOf(nameOf(id)), id, snapshot)));
}

/** Nobody needs to wait for an election timeout: all have just started, and the one with the newest log can win. */
async function elect(group: Group, id: string | undefined): Promise<void> {
  const first = group.seatOf(id)?.replica;
  let askedTerm: number | undefined;
  await group.until(() => {
    const failures = group.seats.flatMap(({ failure }) => failure ?? []);
    if (2 * failures.length >= group.seats.length) throw new DiskFailedError(failures[0] ?? '');
    const [membership, leader] = [settledMembership(group), group.leader()?.raft.state];
    if (first?.raft.state.role === 'follower' && leader === undefined && first.raft.state.term !== askedTerm) {
      askedTerm = first.raft.state.term; // if it learns of a higher term, it asks again
      first.raft.campaign();
      first.wake();
    }
    const isBehind = (voter: string) =>
      (group.seatOf(voter)?.replica?.raft.state.log.appliedIndex ?? Number.POSITIVE_INFINITY) <
      (leader?.log.lastIndex ?? 0);
    return membership !== undefined && !membership.voters.some(isBehind);
  }, startMs);
}

const lastOf = ({ entries, snapshot }: Recovered): Position => entries.at(-1) ?? snapshot;

const membershipOf = ({ entries, snapshot }: Recovered): Membership =>
  entries.findLast(({ membership }) => membership !== undefined)?.membership ?? snapshot.membership;
