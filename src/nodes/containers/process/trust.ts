import type { Process } from './process.ts';

/** Learners read this text when a Node.js program waits for trust. */
export const untrustedText = 'Your own programs run once you trust this folder';

/** Tells the learner and the container that a program waits for trust. Returns the exit code. */
export async function refuseUntrusted(process: Process, program: string): Promise<number> {
  await process.complain(`${program}: ${untrustedText}`);
  process.trust?.onRefused?.();
  return 126;
}
