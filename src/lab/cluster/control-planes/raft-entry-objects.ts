import type { Disposable } from '../../../base/index.ts';
import { formatTime, type RaftEntry } from '../../../kubernetes/api/index.ts';
import type { ComputedResource, UserInfo } from '../../../control-plane/apiserver/index.ts';
import type { EntryView, Members } from '../../../control-plane/etcd/index.ts';
import type { ControlPlanes } from './control-planes.ts';
import { type Author, describeCommand, isPerson, writeName } from './raft-entry-text.ts';
import type { EtcdWorld } from './etcd-home.ts';
import { labObject, liveObjects } from './live-objects.ts';

/** How many of the latest entries are kept. Each origin has its own number, so that heartbeats push out no others. */
const keptMax: Readonly<Record<RaftEntry['spec']['origin'], number>> = {
  Person: 50,
  Component: 30,
  Heartbeat: 10,
  Raft: 10,
};
/** One look at the log reads at most this many entries, and at least so many. */
const lookMax = 300;
const lookMin = 20;
/** The log is read this long after a person's write, so that the entry is kept also if nobody watches. */
const lookDelayMs = 250;
const authorsMax = 1000;
const commandLengthMax = 200;

/** The resource raftentries. */
export class EntryObjects {
  readonly resource: ComputedResource;
  private readonly planes: ControlPlanes;
  private readonly world: EtcdWorld;
  /** Who has asked for the latest writes, by writeName. */
  private readonly authors = new Map<string, Author>();
  private members: Members | undefined;
  private kept: RaftEntry[] = [];
  /** The entries up to here were committed at the last look. */
  private settledIndex = 0;
  private timer: Disposable | undefined;

  constructor(planes: ControlPlanes, world: EtcdWorld) {
    this.planes = planes;
    this.world = world;
    this.resource = liveObjects({ clock: world.machineClock, make: () => this.look(), planes });
  }

  /** Notes who writes. One member pays nothing for it. */
  noteWrite(key: string, modRevision: number, { name }: UserInfo, command?: string): void {
    if (this.planes.planes.length === 1) return;
    this.authors.set(writeName(key, modRevision), {
      user: name,
      ...(command && { command: command.slice(0, commandLengthMax) }),
    });
    if (this.authors.size > authorsMax) this.authors.delete(this.authors.keys().next().value as string);
    if (!isPerson(name)) return;
    this.timer ??= this.world.machineClock.schedule(lookDelayMs, () => {
      this.timer = undefined;
      this.look();
    });
  }

  dispose(): void {
    this.timer?.dispose();
  }

  /** Adds what is new in the log, and returns the kept entries in their order. */
  private look(): readonly RaftEntry[] {
    const { members, planes } = this.planes;
    if (members !== this.members) [this.members, this.kept, this.settledIndex] = [members, [], 0];
    if (members === undefined || planes.length === 1) return [];
    const statuses = members.list().map((member) => ({ name: member.name, ...member.status() }));
    const lastIndex = Math.max(...statuses.map((status) => status.lastIndex));
    const views = members.entries(Math.min(lookMax, lookMin + Math.max(0, lastIndex - this.settledIndex)));
    this.settledIndex = views.findLast(({ isCommitted }) => isCommitted)?.index ?? this.settledIndex;
    const known = new Map(this.kept.map((entry) => [entry.metadata.name, entry]));
    // These entries were not read again. A member holds one if its commit index has reached it.
    const older = this.kept
      .filter(({ spec, status }) => status.committed && spec.index < (views[0]?.index ?? Number.POSITIVE_INFINITY))
      .map((entry) => {
        const holders = statuses
          .filter(({ name, commitIndex }) => commitIndex >= entry.spec.index || entry.status.holders.includes(name))
          .map(({ name }) => name);
        return { ...entry, status: { holders, committed: true } };
      });
    const counts = { Person: 0, Component: 0, Heartbeat: 0, Raft: 0 };
    this.kept = [...older, ...views.map((view) => this.entryOf(view, known))]
      .reverse()
      .filter(({ spec: { origin } }) => ++counts[origin] <= keptMax[origin])
      .reverse();
    return this.kept;
  }

  private entryOf(view: EntryView, known: ReadonlyMap<string, RaftEntry>): RaftEntry {
    const { index, term, command, holders, isCommitted } = view;
    const name = `${String(index).padStart(10, '0')}-${term}`;
    const entry = known.get(name) ?? {
      ...labObject('RaftEntry', name, formatTime(this.world.clock.nowMs())),
      spec: { index, term, ...describeCommand(command, this.authors, this.planes.apiServer.resources.all()) },
    };
    return { ...entry, status: { holders, committed: isCommitted } };
  }
}
