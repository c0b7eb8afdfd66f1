import type { Random } from '../../../../platform/index.ts';

/** Both ends are included. */
export type NumberRange = readonly [first: number, last: number];

/** Reserves a number until the current write is over. */
export type Take = (allocator: Allocator, number: number) => void;

/** The numbers of a range that are in use: by stored objects, or reserved for writes that are not finished. */
export class Allocator {
  /** The range may change. Numbers outside of it stay in use. */
  first: number;
  last: number;
  private readonly random: Random;
  /** How many objects use each number. A Service may use one node port for two protocols. */
  private readonly held = new Map<number, number>();
  private readonly reserved = new Set<number>();
  private readonly moreRanges: () => readonly NumberRange[];

  /**
   * Both ends are included. moreRanges are used by those who choose a number, and when the first range is full.
   * Kubernetes: ipallocator and portallocator, with their static band at the low end.
   */
  constructor(first: number, last: number, random: Random, moreRanges: () => readonly NumberRange[] = () => []) {
    this.moreRanges = moreRanges;
    this.first = first;
    this.last = last;
    this.random = random;
  }

  /** Random numbers start here. Lower ones are for users who choose one, or for when all others are taken. */
  private get dynamicFirst(): number {
    return this.first + staticBand(this.last - this.first + 1);
  }

  contains(number: number): boolean {
    const has = ([first, last]: NumberRange) => number >= first && number <= last;
    return Number.isInteger(number) && (has([this.first, this.last]) || this.moreRanges().some(has));
  }

  isFree(number: number): boolean {
    return !this.held.has(number) && !this.reserved.has(number);
  }

  /** True if a stored object has the number. */
  isHeld(number: number): boolean {
    return this.held.has(number);
  }

  reserve(number: number): void {
    this.reserved.add(number);
  }

  /** Ends a reservation, because the object was stored, or will never be. */
  settle(number: number): void {
    this.reserved.delete(number);
  }

  hold(number: number): void {
    this.held.set(number, (this.held.get(number) ?? 0) + 1);
  }

  release(number: number): void {
    const holders = this.held.get(number) ?? 0;
    if (holders > 1) this.held.set(number, holders - 1);
    else this.held.delete(number);
  }

  /** Reserves a random free number. Returns undefined if there is none. */
  reserveNext(): number | undefined {
    let number = this.nextFree(this.dynamicFirst, this.last) ?? this.nextFree(this.first, this.dynamicFirst - 1);
    if (number === undefined) for (const [first, last] of this.moreRanges()) number ??= this.nextFree(first, last);
    if (number !== undefined) this.reserved.add(number);
    return number;
  }

  private nextFree(first: number, last: number): number | undefined {
    const size = last - first + 1;
    if (size <= 0) return undefined;
    const start = Math.floor(this.random.next() * size);
    for (let step = 0; step < size; step++) {
      const number = first + ((start + step) % size);
      if (this.isFree(number)) return number;
    }
    return undefined;
  }
}

/** The size of the static band. Kubernetes: min(max(16, size/16), 256), and 0 if the range has less than 16 numbers. */
function staticBand(size: number): number {
  if (size < 16) return 0;
  return Math.min(Math.max(16, Math.floor(size / 16)), 256);
}
