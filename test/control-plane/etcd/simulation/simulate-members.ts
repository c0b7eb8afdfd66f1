import type { Member, MemberTrouble } from '../../../../src/control-plane/etcd/index.ts';
import { type MembersOptions, openMembers } from '../../../../src/control-plane/etcd/raft/index.ts';
import { memberNames } from '../../../../src/control-plane/etcd/raft/names.ts';
import type { Proposal } from '../../../../src/control-plane/etcd/raft/proposal.ts';
import { type Clock, DiskError } from '../../../../src/platform/index.ts';
import { createSimulatedDisk, createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { clientActions, ignoreRefusal, keepWatching, speedMax } from './clients.ts';
import { type FragileDisk, fragileDisk } from './fragile-disk.ts';
import { History } from './history.ts';
import { check } from './log-checks.ts';

const actionCount = 300;
/** After this, every request and every change of the group has ended. */
const calmMs = 20_000;

/**
 * One life of a whole etcd of 3 or 5, with its files, keys, leases and watches: a storm, a power failure of all, and
 * calm. Throws if a promise is broken. Returns how many writes got through.
 */
export async function simulateMembers(seed: number): Promise<number> {
  const { clock, random } = createSimulatedWorld(seed);
  const pick = <T>(items: readonly T[]): T => items[Math.floor(random.next() * items.length)] as T;
  const upTo = (ms: number) => ms * random.next() ** 2;
  const errors: unknown[] = [];
  const inBackground = (work: Promise<unknown>) =>
    void work.catch((error) => error instanceof DiskError || ignoreRefusal(error)).catch((error) => errors.push(error));
  const finish = async <T>(work: Promise<T>): Promise<T> => {
    let isDone = false;
    work.finally(() => (isDone = true)).catch(() => undefined);
    await clock.advanceUntil(() => isDone, 120_000);
    if (errors.length > 0) throw errors[0];
    return work;
  };

  const calm = { loss: 0, repeats: 0, crashes: 0, delayMsMax: 0, diskMsMax: 0 };
  let weather = calm;
  const disks = new Map<string, FragileDisk>();
  const clocks = new Map(memberNames.map((name) => [name, skewed(clock, 0.8 + random.next() * (speedMax - 0.8))]));
  for (const name of memberNames) {
    const beforeCall = async () => {
      if (weather.diskMsMax > 0) await clock.sleep(upTo(weather.diskMsMax));
      if (random.next() < weather.crashes) crash(name);
    };
    disks.set(name, fragileDisk(createSimulatedDisk(random), beforeCall));
  }
  const cutPower = (name: string) => disks.set(name, (disks.get(name) as FragileDisk).fail());

  const history = new History();
  const committed = new Map<number, string>();
  const options: MembersOptions = {
    count: pick([3, 3, 5] as const),
    clock,
    random,
    onFailure: (name, cause) => cause.includes('the power has failed') || errors.push(new Error(`${name}: ${cause}`)),
    testing: {
      diskOf: (name) => disks.get(name) as FragileDisk,
      clockOf: (name) => clocks.get(name) as Clock,
      delaysMsOf: () =>
        random.next() < weather.loss
          ? []
          : [upTo(weather.delayMsMax), ...(random.next() < weather.repeats ? [upTo(3000)] : [])],
      onReady(name, _raft, ready) {
        for (const { index, term, data } of ready.committed) {
          const proposal = data as Proposal | undefined;
          const [first, own] = [committed.get(index), `${term} ${proposal?.id}`];
          check((first ?? own) === own, 'state machine safety', () => `${name} differs at entry ${index}`);
          committed.set(index, own);
          if (first === undefined && proposal !== undefined) history.commit(proposal.command, clock.elapsedMs());
        }
      },
      logBytesMin: pick([500, 5000, 1_000_000]),
      keptEntries: pick([2, 20, 5000]),
      batchEntriesMax: pick([1, 256]),
    },
  };
  let members = await finish(openMembers(options));

  const anyone = (): Member => {
    const leader = members.list().find((member) => member.status().role === 'Leader');
    return leader !== undefined && random.next() < 0.3 ? leader : pick(members.list());
  };
  const troubleFor = (name: string, trouble: MemberTrouble) => {
    inBackground(members.setTrouble(name, trouble));
    const troubled = members;
    clock.schedule(upTo(5000), () => inBackground(troubled.setTrouble(name, {})));
  };
  const crash = (name: string) => {
    cutPower(name);
    troubleFor(name, { state: 'Stopped' });
  };
  const troubles = [
    () => crash(anyone().name),
    () => troubleFor(anyone().name, { state: pick(['Stopped', 'Paused'] as const) }),
    () => troubleFor(anyone().name, { diskDelayMs: upTo(2000) }),
    () => troubleFor(anyone().name, { links: [{ lossPercent: 100 }] }),
    () => troubleFor(anyone().name, { links: [{ peer: anyone().name, lossPercent: 100 }] }),
    () => inBackground(members.moveLeader(anyone().name)),
    () => inBackground(members.add().then(({ name }) => members.promote(name))),
    () => members.list().length > 3 && inBackground(members.remove(anyone().name)),
  ].filter(() => random.next() < 0.6);
  const { read, write, grant, keepAlive } = clientActions(history, clock, pick);
  const watchers = [1, 2].map(() =>
    keepWatching(
      history,
      clock,
      () => anyone().etcd,
      (error) => errors.push(error),
    ),
  );

  weather = {
    loss: pick([0, 0.02, 0.2]),
    repeats: pick([0, 0.1]),
    crashes: pick([0, 0.002, 0.02]),
    delayMsMax: pick([0, 20, 300]),
    diskMsMax: pick([0, 10, 100]),
  };
  const troubleShare = troubles.length === 0 ? 0 : pick([0.03, 0.1]);
  for (let action = 0; action < actionCount && errors.length === 0; action++) {
    if (random.next() < troubleShare) pick(troubles)();
    else inBackground(pick([read, read, read, write, write, write, write, grant, keepAlive, keepAlive])(anyone().etcd));
    await clock.advance(upTo(200));
  }

  weather = calm;
  if (random.next() < 0.5) {
    for (const name of memberNames) cutPower(name);
    await finish(members.close());
    members = await finish(openMembers({ ...options, hadData: true }));
  }
  await finish(clock.sleep(calmMs));
  check(history.leases.size === 0, 'progress', () => `the leases ${[...history.leases]} do not end`);
  for (const { etcd } of members.list()) await finish(write(etcd).then(() => read(etcd)));
  await clock.advance(1000);
  for (const reached of watchers)
    check(reached() === history.revision, 'watch completeness', () => `a watcher stays at revision ${reached()}`);
  await finish(members.close());
  return history.revision;
}

/** A clock that runs at another speed. */
function skewed(clock: Clock, speed: number): Clock {
  return {
    nowMs: () => clock.nowMs(),
    elapsedMs: () => clock.elapsedMs() * speed,
    schedule: (delayMs, run) => clock.schedule(delayMs / speed, run),
    sleep: (delayMs, signal) => clock.sleep(delayMs / speed, signal),
  };
}
