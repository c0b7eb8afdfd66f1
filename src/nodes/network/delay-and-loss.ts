import type { Clock } from '../../platform/index.ts';

/** What is broken in the network. */
export interface Trouble {
  /** How much longer a packet needs from one node to another, in milliseconds. Infinity: it is lost. */
  linkDelayMs(from: string, to: string): number;
  /** The share of the packets from one node to another that is lost, from 0 to less than 1. Default 0. */
  linkLoss?(from: string, to: string): number;
  /** How long the pod with this address takes to read what has arrived. Infinity: it never does. */
  readDelayMs(ip: string): number;
}

/** The current trouble of something that can break. */
export class Troubles<T> {
  private readonly clock: Clock;
  private changed = new AbortController();
  /** Undefined while all is well. Then nothing else here is needed. */
  current: T | undefined;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  set(trouble: T | undefined): void {
    if (trouble === undefined && this.current === undefined) return;
    this.current = trouble;
    this.changed.abort();
    this.changed = new AbortController();
  }

  /**
   * Resolves when something has arrived that is sent now. delayOf says how long the way is at the moment, and is asked
   * again after each change. Resolves with false if the way was cut for giveUpMs.
   */
  async arrival(delayOf: (trouble: T) => number, giveUpMs = Number.POSITIVE_INFINITY): Promise<boolean> {
    const sentMs = this.clock.elapsedMs();
    for (;;) {
      const delayMs = this.current === undefined ? 0 : delayOf(this.current);
      const isCut = delayMs === Number.POSITIVE_INFINITY;
      const leftMs = sentMs + (isCut ? giveUpMs : delayMs) - this.clock.elapsedMs();
      if (leftMs <= 0) return !isCut;
      await this.clock.sleep(leftMs, this.changed.signal);
    }
  }
}

/** How much a program can send before it must wait for a slow way. */
const sendBufferBytes = 256 * 1024;

/** One direction of a connection. While there is trouble, things arrive later, but in order. */
export class Way<T> {
  private readonly troubles: Troubles<T>;
  private readonly delayOf: (trouble: T) => number;
  private readonly resendMs: (() => number) | undefined;
  private last: Promise<void> | undefined;
  private travellingBytes = 0;

  /** resendMs is asked once for each thing: how much later it arrives because it was lost and sent again. */
  constructor(troubles: Troubles<T>, delayOf: (trouble: T) => number, resendMs?: () => number) {
    this.resendMs = resendMs;
    this.troubles = troubles;
    this.delayOf = delayOf;
  }

  /** True if things arrive at once. Then don't call send. */
  get isFree(): boolean {
    return this.troubles.current === undefined && this.last === undefined;
  }

  /** Calls deliver on arrival. Resolves when the sender may go on: at once, until its buffer is full. */
  send(bytes: number, deliver: () => unknown): Promise<void> {
    this.travellingBytes += bytes;
    const resendMs = this.resendMs?.() ?? 0;
    const arrival = this.troubles.arrival((trouble) => this.delayOf(trouble) + resendMs);
    const delivered: Promise<void> = (this.last ?? Promise.resolve())
      .then(() => arrival)
      .then(deliver)
      .catch(() => undefined) // the other end is gone: whoever sends next will notice
      .then(() => {
        this.travellingBytes -= bytes;
        if (this.last === delivered) this.last = undefined;
      });
    this.last = delivered;
    return this.travellingBytes > sendBufferBytes ? delivered : Promise.resolve();
  }
}
