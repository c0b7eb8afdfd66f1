/** Programs that only start another one. Dockerfiles put them in front of their command. */
import type { User } from '../kernel/process/capabilities.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { runChild } from '../kernel/process/run-child.ts';
import { may, namedUser } from '../kernel/process/user.ts';
import { warnOfFlag, unapplied, programName } from '../lib/error-messages.ts';
import { findCommand } from '../lib/other-commands.ts';
import { optionsOf } from '../lib/parse-options.ts';

/** tini and dumb-init. */
export const init: Program = (process) => {
  const options = optionsOf(
    process,
    '+sgcvw',
    { 'single-child': 'c', verbose: 'v' },
    {
      's w': 'the lab itself reaps orphans',
      c: 'signals go only to the child',
    },
    unapplied(process, 'e: p: r: rewrite:'),
  );
  for (const { name } of options.inOrder('g', 'v')) warnOfFlag(process, `-${name}`);
  return runCommand(process, options.operands);
};

/** gosu and su-exec: USER COMMAND. */
export const switchUser: Program = (process) => {
  const [, name = '', ...command] = process.args;
  const { system } = process;
  const user = namedUser(system.files.rootVolume.root, name);
  if (!may(system.spec.user, 'SETUID')) throw new Error(`failed switching to "${name}": operation not permitted`);
  process.environment = new Map(process.environment).set('HOME', user.home);
  return runCommand(process, command, user);
};

function runCommand(process: Process, command: readonly string[], user?: User): Promise<number> {
  const found = findCommand(process, command);
  return 'error' in found
    ? process.complain(`${programName(process)}: exec ${command[0] ?? ''} failed: ${found.error}`, 127)
    : runChild(process, found, user);
}
