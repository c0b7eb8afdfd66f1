import { programDifferences } from '../../base/index.ts';
import { failAsOriginal } from '../kernel/process/difference-warning.ts';
import type { Program } from '../kernel/process/process.ts';
import { may } from '../kernel/process/user.ts';
import { wrapProgram } from './command/index.ts';
import { programName } from './error-messages.ts';

const notRoot = 'Permission denied (you must be root)';

/** What each program says and returns without the capability. */
function netAdminFailureOf(name: string): readonly [error: string, exitCode: number] {
  if (name === 'nft')
    return [
      'Operation not permitted (you must be root)\nnetlink: Error: cache initialization failed: Operation not permitted',
      1,
    ];
  if (name === 'ipvsadm')
    return [
      `Can't initialize ipvs: ${notRoot}\nAre you sure that IP Virtual Server is built in the kernel or as module?`,
      2,
    ];
  return [`${name} v1.8.9 (nf_tables): Could not fetch rule set generation id: ${notRoot}`, 4];
}

/** For a program that reads the kernel's packet rules. */
export function needingNetAdmin(program: Program): Program {
  return wrapProgram(program, (process) => {
    if (may(process.system.spec.user, 'NET_ADMIN') || /^(?:-V|--version|-h|--help)$/.test(process.args[1] ?? ''))
      return program(process);
    const name = programName(process);
    const [error, exitCode] = netAdminFailureOf(name);
    return failAsOriginal(process, programDifferences.withoutNetAdmin(name, error), 2).then(() => exitCode);
  });
}
