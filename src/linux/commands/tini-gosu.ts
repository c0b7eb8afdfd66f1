/** Programs that only start another one. Dockerfiles put them in front of their command. */
import type { User } from '../kernel/process/capabilities.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { runChild } from '../kernel/process/run-child.ts';
import { may, namedUser } from '../kernel/process/user.ts';
import { programName } from '../lib/error-messages.ts';
import { findCommand, becomeProgram } from '../lib/other-commands.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

/** tini and dumb-init. */
export const init = defineCommand({
  summary: 'Run a command as a child, and pass signals on to it',
  usage: '[--] COMMAND [ARG]...',
  helpFlags: '-h',
  flagsFirst: true,
  flags: {
    reaping: flag.noEffect('-s, -w', 'the lab itself reaps orphans'),
    singleChild: flag.noEffect('-c --single-child', 'signals go only to the child'),
    lacking: flag.notSimulated('-g, -v --verbose, -e CODE, -p SIGNAL, -r --rewrite SIGNALS'),
  },
  run(process, _, operands) {
    return runCommand(process, operands);
  },
});

/** gosu and su-exec: USER COMMAND. */
export const switchUser = defineCommand({
  summary: 'Run a command as another user',
  usage: 'USER[:GROUP] COMMAND [ARG]...',
  helpFlags: '-h',
  syntax: 'operands',
  run(process, _, operands) {
    const [name = '', ...command] = operands;
    const { system } = process;
    const user = namedUser(system.files.rootVolume.root, name);
    if (!may(system.spec.user, 'SETUID')) throw new Error(`failed switching to "${name}": operation not permitted`);
    process.environment = new Map(process.environment).set('HOME', user.home);
    return runCommand(process, command, user);
  },
});

function runCommand(process: Process, command: readonly string[], user?: User): ReturnType<Program> {
  const found = findCommand(process, command);
  if ('error' in found)
    return process.complain(`${programName(process)}: exec ${command[0] ?? ''} failed: ${found.error}`, 127);
  if (user === undefined) return runChild(process, found);
  // The command takes the place of gosu, also as PID 1.
  process.system = process.system.asUser(user);
  return becomeProgram(process, found);
}
