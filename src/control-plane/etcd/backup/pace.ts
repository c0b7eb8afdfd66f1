/** Lets the host do other work. A program that has nothing else to do passes `async () => {}`. */
export type Pause = () => Promise<void>;

/** The bytes that are read or written between two pauses: about 2 ms of work. */
export const sliceBytes = 128 * 1024;

/** The length of the SHA-256 at the end of a snapshot. */
export const checksumBytes = 32;

/** Returns a function that counts bytes, and pauses after each slice. */
export function pacer(pause: Pause): (bytes: number) => Promise<void> | undefined {
  let spent = 0;
  return (bytes) => {
    spent += bytes;
    if (spent < sliceBytes) return undefined;
    spent = 0;
    return pause();
  };
}
