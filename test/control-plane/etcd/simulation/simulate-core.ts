import type { Raft } from '../../../../src/control-plane/etcd/raft/core/index.ts';
import { createSeededRandom } from '../../../../src/platform/simulated/index.ts';
import { electionTicks, Group, tickMs } from './group.ts';
import { check } from './log-checks.ts';

const actionCount = 400;
const electionMs = electionTicks * tickMs;

/** One life of a group of 3 or 5: a storm, and then calm. Throws if a promise is broken. Returns how much got done. */
export function simulateCore(core: typeof Raft, seed: number): number {
  const random = createSeededRandom(seed);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random.next() * items.length)] as T;
  const group = new Group(core, random, pick([3, 3, 5]));
  const { machines, checks, cuts, weather: calm } = group;
  const leader = () => {
    const leaders = machines.filter(({ raft }) => raft?.state.role === 'leader');
    return pick(leaders.length > 0 ? leaders : machines);
  };
  const anyone = () => (random.next() < 0.5 ? leader() : pick(machines));
  const cut = (links: readonly string[]) => {
    for (const link of links) cuts.add(link);
    group.after(random.next() * 4 * electionMs, () => {
      for (const link of links) cuts.delete(link);
    });
  };
  const splitOff = (part: readonly { readonly id: string }[]) => {
    const others = machines.filter((machine) => !part.includes(machine));
    cut(part.flatMap((a) => others.flatMap((b) => [`${a.id}>${b.id}`, `${b.id}>${a.id}`])));
  };
  let count = 0;
  const propose = () => group.act(anyone(), (raft) => raft.propose(++count));
  const read = () =>
    group.act(anyone(), (raft) => {
      checks.readBegins(`r${++count}`);
      raft.read(`r${count}`);
    });
  const troubles = [
    () => group.crash(anyone(), random.next() * 3 * electionMs),
    () => splitOff([anyone()]),
    () => splitOff([leader(), pick(machines)]),
    () => cut([`${anyone().id}>${anyone().id}`]),
    () => group.compact(anyone()),
    () => group.act(pick(machines), (raft) => raft.campaign()),
    () => group.act(leader(), (raft) => raft.transferLeadership(pick(machines).id)),
    () => {
      const machine = anyone();
      machine.isPaused = true;
      group.after(random.next() * 4 * electionMs, () => (machine.isPaused = false));
    },
    () =>
      group.act(leader(), (raft) => {
        const type = pick(['add-learner', 'promote', 'remove'] as const);
        for (const _ of [1, 2]) raft.changeMembership({ type, id: pick(machines).id });
      }),
  ].filter(() => random.next() < 0.6); // some bugs show only if a trouble is left out

  group.weather = {
    loss: pick([0, 0.05, 0.25]),
    repeats: pick([0, 0.1]),
    crashes: pick([0, 0.005, 0.03]),
    delayMsMax: pick([5, 100, 400]),
    diskMsMax: pick([5, 100, 400]),
  };
  const troubleShare = troubles.length === 0 ? 0 : pick([0.05, 0.2, 0.4]);
  for (let action = 0; action < actionCount; action++) {
    pick(random.next() < troubleShare ? troubles : [propose, read])();
    group.advance(random.next() * tickMs);
  }

  group.weather = calm;
  group.advance(20 * electionMs);
  const last = leader();
  group.act(last, (raft) => raft.propose(-1));
  group.advance(electionMs);
  check(checks.isCommitted(-1), 'progress', () => 'nothing is committed although all works again');
  const { voters = [], learners = [] } = last.raft?.state.log.membership ?? {};
  for (const { id, state } of machines)
    check(state === last.state || ![...voters, ...learners].includes(id), 'progress', () => `${id} stays behind`);
  return checks.committedCount;
}
