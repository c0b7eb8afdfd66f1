/** Programs that only start another one. Dockerfiles put them in front of their command. */
import type { Process, Program } from '../process/process.ts';
import type { System } from '../process/system.ts';
import { namedUser } from '../process/user.ts';
import { programName } from './parse-options.ts';

/** tini and dumb-init. */
export const init: Program = (process) => {
  const first = process.args.findIndex((arg, index) => index > 0 && !arg.startsWith('-'));
  return runChild(process, process.system, first < 0 ? [] : process.args.slice(first));
};

/** gosu and su-exec: USER COMMAND. */
export const switchUser: Program = (process) => {
  const [, name = '', ...command] = process.args;
  const { system } = process;
  const user = namedUser(system.files.rootVolume.root, name);
  if (system.spec.user.uid !== 0) throw new Error(`failed switching to "${name}": operation not permitted`);
  process.environment = new Map(process.environment).set('HOME', user.home);
  return runChild(process, system.asUser(user), command);
};

/** Hands signals on to the command, and ends with its exit code. */
function runChild(process: Process, system: System, command: readonly string[]): Promise<number> {
  const { environment, workingFolder, group } = process;
  const found = system.findExecutable(command, process.variable('PATH'), workingFolder);
  if ('error' in found)
    return process.complain(`${programName(process)}: exec ${command[0] ?? ''} failed: ${found.error}`, 127);
  const spec = { args: found.args, environment, workingFolder, files: process.inheritFiles(), parent: process, group };
  const child = system.spawn(found.program, spec);
  for (const signal of ['TERM', 'INT', 'QUIT', 'HUP', 'USR1', 'USR2'] as const)
    process.handle(signal, () => child.signal(signal));
  return process.block(child.exited);
}
