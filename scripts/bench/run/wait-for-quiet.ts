import { cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

const sampleMs = 250;
/** The computer is quiet if all its programs together use less than this many cores. */
const quietCoresMax = 0.25;
const samplesMax = 8;

/** Resolves with true as soon as the computer is quiet, or with false if it stays busy. */
export async function waitForQuiet(): Promise<boolean> {
  for (let sample = 0; sample < samplesMax; sample++) {
    const beforeMs = busyMs();
    await sleep(sampleMs);
    if (busyMs() - beforeMs < sampleMs * quietCoresMax) return true;
  }
  return false;
}

const busyMs = (): number =>
  cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
