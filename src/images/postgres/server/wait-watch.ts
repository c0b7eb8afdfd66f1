import type { Disposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';
import type { DatabaseTrouble } from '../../../linux/kernel/index.ts';

/** Clients take turns all the time. Only a wait of this length is reported. */
const quietMs = 3_000;

interface Watched {
  readonly ip: string;
  /** Runs while the client has had no answer to what it has sent. */
  timer?: Disposable | undefined;
  isOverdue: boolean;
  /** The client that has the advisory lock which this one waits for. */
  lockHolder?: number | undefined;
}

/** Finds a client that waits for another one. It runs in the container, because a busy engine can't tell anything. */
export class WaitWatch {
  private readonly clients = new Map<number, Watched>();
  private readonly clock: Clock;
  private readonly report: (wait: DatabaseTrouble['wait']) => void;
  private holder: number | undefined;

  constructor(clock: Clock, report: WaitWatch['report']) {
    this.clock = clock;
    this.report = report;
  }

  connected(id: number, ip: string): void {
    this.clients.set(id, { ip, isOverdue: false });
  }

  asked(id: number): void {
    const client = this.clients.get(id);
    if (client === undefined) return;
    client.timer ??= this.clock.schedule(quietMs, () => {
      client.isOverdue = true;
      this.update();
    });
  }

  answered(id: number): void {
    const client = this.clients.get(id);
    if (client === undefined) return;
    client.timer?.dispose();
    client.timer = undefined;
    client.isOverdue = false;
    this.update();
  }

  closed(id: number): void {
    this.answered(id);
    this.clients.delete(id);
  }

  /** id: the client that is in a transaction, if any. */
  held(id: number | undefined): void {
    this.holder = id;
    this.update();
  }

  blocked(id: number, lockHolder: number | undefined): void {
    const client = this.clients.get(id);
    if (client === undefined) return;
    client.lockHolder = lockHolder;
    if (lockHolder !== undefined) this.asked(id);
    this.update();
  }

  dispose(): void {
    for (const id of this.clients.keys()) this.closed(id);
  }

  private update(): void {
    for (const [id, { ip, isOverdue, lockHolder }] of this.clients) {
      const holderId = lockHolder ?? this.holder;
      const holder = holderId === undefined || holderId === id ? undefined : this.clients.get(holderId);
      if (isOverdue && holder !== undefined)
        return this.report({ for: lockHolder === undefined ? 'transaction' : 'lock', client: ip, holder: holder.ip });
    }
    this.report(undefined);
  }
}
