import type { Process } from '../linux/kernel/index.ts';

/** Reports a wrong command line for an image's own software, whose wording is the same in every distribution. */
export const refuseAsCalled = (process: Process, message: string): Promise<number> =>
  process.complain(`${process.args[0]}: ${message}`);
