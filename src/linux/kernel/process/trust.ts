import { serverText } from '../../../base/index.ts';
import type { Process, Program } from './process.ts';

/** Learners read this text when a Node.js program waits for trust. */
export const untrustedText: string = serverText('Your own programs run once you trust this folder');

/** Tells the learner and the container that a program waits for trust. Returns the exit code. */
export async function refuseUntrusted(process: Process, program: string): Promise<number> {
  await process.complain(`${program}: ${untrustedText}`);
  process.trust?.onRefused?.();
  return 126;
}

/** Why a lab that was started with --untrusted refuses a program. */
export const untrustedLabText: string = serverText(
  'this lab was started with --untrusted, so it starts no programs of containers as processes of this machine',
);

/** Stands for each program that needs a process of this machine, in a lab that was started with --untrusted. */
export const refusedProgram: Program = (process) => process.complain(`${process.args[0]}: ${untrustedLabText}`, 126);
