let factor = 1;

/** How many times longer than usual a test waits before it fails. */
export const waitFactor = (): number => factor;

/** Multiplies the limits of the walks' helpers while `work` runs, for a system that is known to be slow. */
export async function withLongerWaits(times: number, work: () => Promise<void>): Promise<void> {
  const before = factor;
  factor *= times;
  try {
    await work();
  } finally {
    factor = before;
  }
}
