import { type Disposable, Emitter } from '../../../base/index.ts';
import { type Disk, subDisk } from '../../../platform/index.ts';
import { createSimulatedDisk } from '../../../platform/simulated/index.ts';
import type { MessageView } from '../members.ts';
import { StoreError } from '../store.ts';
import type { Message } from './core/index.ts';
import type { Recovered } from './files/recovery.ts';
import { memberNames } from './names.ts';
import { type MembersOptions, requestMs } from './timeouts-and-options.ts';
import type { Replica, Surroundings } from './replica.ts';
import { Seat } from './seat.ts';

/** The members in this process, and the links between them. */
export class Group implements Surroundings {
  readonly options: MembersOptions;
  readonly diskOf: (name: string) => Disk;
  /** In the order of their names. */
  seats: readonly Seat[] = [];
  /** False while the first leader is elected. */
  isOpen = false;
  /** Fires after anything may have changed. */
  readonly worked = new Emitter<void>();
  readonly sent = new Emitter<MessageView>();
  private readonly travelling = new Set<Disposable>();
  private isClosed = false;

  constructor(options: MembersOptions) {
    this.options = options;
    const root = options.disk ?? createSimulatedDisk(options.random);
    const disks = new Map(memberNames.map((name) => [name, subDisk(root, name)]));
    this.diskOf = options.testing?.diskOf ?? ((name) => disks.get(name) as Disk);
  }

  /** Starts a member from its files. */
  async join(recovered: Recovered): Promise<Seat> {
    const seat = new Seat(recovered.id, this.diskOf, this);
    await seat.setTrouble({}, recovered);
    if (this.isClosed) await seat.close();
    seat.running();
    this.seats = [...this.seats, seat].sort((a, b) => (a.name < b.name ? -1 : 1));
    this.onWorked();
    return seat;
  }

  /** Stops a member that is no longer in the group, and deletes its files. */
  async dismiss(seat: Seat): Promise<void> {
    this.seats = this.seats.filter((other) => other !== seat);
    await seat.erase();
    this.onWorked();
  }

  seatOf(id: string | undefined): Seat | undefined {
    return this.seats.find((seat) => seat.id === id);
  }

  /** The working leader with the highest term. */
  leader(): Replica | undefined {
    const leaders = this.seats.flatMap(({ working }) => (working?.raft.state.role === 'leader' ? [working] : []));
    return leaders.sort((a, b) => b.raft.state.term - a.raft.state.term)[0];
  }

  /** See MemberStatus.isReachable. */
  isReachable({ id, working }: Seat): boolean {
    const leader = this.leader()?.raft;
    return leader?.hears(id) === true && working?.raft.state.leader === leader.state.id;
  }

  send(message: Message): void {
    const [from, to] = [this.seatOf(message.from), this.seatOf(message.to)];
    if (from === undefined || to === undefined) return;
    const delaysMs = this.delaysMs(from, to, message);
    if (this.sent.hasListeners) {
      const { term } = message;
      const isRefusal = 'isGranted' in message && !message.isGranted;
      const type = isRefusal ? message.type.replace('answer', 'refusal') : message.type;
      const isLost = delaysMs.length === 0 || to.replica === undefined;
      this.sent.fire({ from: from.name, to: to.name, type, term, delayMs: delaysMs[0] ?? 0, isLost });
    }
    for (const delayMs of delaysMs) {
      if (delayMs <= 0) to.replica?.receive(message);
      else {
        const timer = this.options.clock.schedule(delayMs, () => {
          this.travelling.delete(timer);
          to.replica?.receive(message);
        });
        this.travelling.add(timer);
      }
    }
  }

  onWorked(): void {
    this.worked.fire();
  }

  /** Calls `isDone` after each change until it returns true or throws. Throws StoreError no-leader or timed-out. */
  until(isDone: () => boolean, waitMs = requestMs): Promise<void> {
    return new Promise((resolve, reject) => {
      const end = (error?: unknown) => {
        timer.dispose();
        listening.dispose();
        if (error === undefined) resolve();
        else reject(error);
      };
      const look = () => {
        try {
          if (this.isClosed) throw new StoreError('closed');
          if (isDone()) end();
        } catch (error) {
          end(error);
        }
      };
      const timer = this.options.clock.schedule(waitMs, () =>
        end(new StoreError(this.leader() === undefined ? 'no-leader' : 'timed-out')),
      );
      const listening = this.worked.event(look);
      look();
    });
  }

  async close(): Promise<void> {
    this.isClosed = true;
    for (const timer of this.travelling) timer.dispose();
    const closing = this.seats.map((seat) => seat.close());
    this.onWorked();
    await Promise.all(closing);
  }

  /** The delay of each copy that arrives. The troubles of both ends add up. */
  private delaysMs(from: Seat, to: Seat, message: Message): readonly number[] {
    const { random, testing } = this.options;
    let addedMs = 0;
    for (const [{ trouble }, other] of [[from, to] as const, [to, from] as const]) {
      for (const { peer = other.name, delayMs = 0, lossPercent = 0 } of trouble.links ?? []) {
        if (peer !== other.name) continue;
        if (lossPercent > 0 && random.next() * 100 < lossPercent) return [];
        addedMs += delayMs;
      }
    }
    const delaysMs = this.isOpen ? testing?.delaysMsOf?.(from.name, to.name, message) : undefined;
    return delaysMs?.map((delayMs) => delayMs + addedMs) ?? [addedMs];
  }
}
