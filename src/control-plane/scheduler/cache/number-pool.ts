/** A whole number for each of some nodes: their rows, or their scores. */
export type Numbers = Readonly<Int32Array>;

// A decision among thousands of nodes needs thousands of numbers. As new arrays, they would make much garbage.
let room = new Int32Array(0);
let used = 0;

/** Returns zeros. They are valid until the next decision begins; to keep them longer, the caller must copy them. */
export function newNumbers(count: number): Int32Array {
  if (used + count > room.length) room = new Int32Array(2 * (used + count));
  return room.subarray(used, (used += count));
}

/** Call this when a decision begins. It overwrites the numbers of the last decision. */
export function reuseNumbers(): void {
  room.fill(0, 0, used);
  used = 0;
}
