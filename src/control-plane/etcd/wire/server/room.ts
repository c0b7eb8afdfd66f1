import { createMutex } from '../../../../base/index.ts';
import type { Clock, Processes } from '../../../../platform/index.ts';

/** How much all clients together may hold at one time. */
const limits = {
  connections: 2000,
  calls: 5000,
  /** Each may hold a queue and a request that is not complete. */
  streams: 1000,
  watchers: 10_000,
  /** Of large requests that arrive, and of large answers that were not read yet. */
  bytes: 256 * 1024 * 1024,
  /** The same for events. A watcher can hold them for a long time, so it must not take the room of the calls. */
  eventBytes: 128 * 1024 * 1024,
};

/** Smaller messages always have room, so that clients that don't read can't lock out the others. */
export const smallBytes = 32 * 1024;

/** The host must keep this share of its memory for the cluster. */
const memoryShareFree = 0.4;
/** The memory is measured each time that so many bytes were written. */
const measureAfterBytes = 1024 * 1024;

/** Shares the host's memory and time among etcd's clients, so that none of them can fill or freeze it. */
export class Room {
  private readonly left = { ...limits };
  private readonly turns = createMutex();
  private readonly clock: Clock;
  private readonly memory: Processes['ownMemory'];
  private unmeasuredBytes = 0;

  constructor(clock: Clock, memory: Processes['ownMemory']) {
    this.clock = clock;
    this.memory = memory;
  }

  /** False if waiting for room is of no use. */
  couldHave(what: keyof typeof limits, count: number): boolean {
    return count <= limits[what];
  }

  /** Returns false if there is no room. Otherwise the caller must give it back. */
  take(what: keyof typeof limits, count = 1): boolean {
    if (count > this.left[what]) return false;
    this.left[what] -= count;
    return true;
  }

  give(what: keyof typeof limits, count = 1): void {
    this.left[what] += count;
  }

  /** Await it before work that may take long. Between two such pieces of work, the host does everything else. */
  readonly turn = (): Promise<void> => this.turns(() => this.clock.sleep(0));

  /** False while the host is short of memory. The store's quota does not count history and leases. */
  mayGrowBy(bytes: number): boolean {
    this.unmeasuredBytes += bytes;
    if (this.unmeasuredBytes < measureAfterBytes) return true;
    const { usedBytes, bytesMax } = this.memory();
    if (usedBytes > bytesMax * (1 - memoryShareFree)) return false;
    this.unmeasuredBytes = 0;
    return true;
  }
}
