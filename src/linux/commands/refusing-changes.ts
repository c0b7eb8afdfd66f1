import type { Program } from '../kernel/process/process.ts';
import { refuseChange } from '../lib/error-messages.ts';
import { wrapProgram } from '../lib/command/index.ts';

/** Refuses a line with one of the flags that change packet rules, before the flags of its rule are found unknown. */
export function refusingChanges(changingFlags: RegExp, works: string, program: Program): Program {
  return wrapProgram(program, (process) =>
    process.args.slice(1).some((arg) => changingFlags.test(arg)) ? refuseChange(process, works) : program(process),
  );
}
