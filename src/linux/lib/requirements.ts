// Commands that run in the lab without what their originals need. They say so.
import { warnOfLeniency } from '../kernel/process/leniency.ts';
import type { Program } from '../kernel/process/process.ts';
import { may } from '../kernel/process/user.ts';
import { wrapProgram } from './command/index.ts';
import { programName } from './error-messages.ts';

/** For a program that reads the kernel's packet rules. */
export function needingNetAdmin(program: Program): Program {
  return wrapProgram(program, (process) => {
    if (!may(process.system.spec.user, 'NET_ADMIN') && !/^(?:-V|--version|-h|--help)$/.test(process.args[1] ?? ''))
      warnOfLeniency(process, `fail: ${programName(process)} needs root and the capability NET_ADMIN`);
    return program(process);
  });
}

/** For a command of the package procps. The event is for probes, whose output nobody sees. */
export function needingProcps(program: Program): Program {
  return wrapProgram(program, (process) => {
    if (process.system.host.originalImage?.lacksProcps(process)) {
      const outcome = `probably fail: ${programName(process)} is in the package procps, which Debian's base image lacks`;
      warnOfLeniency(process, outcome);
      process.system.noteDifference(`On a real cluster this would ${outcome}.`);
    }
    return program(process);
  });
}
