import { runChild } from '../kernel/process/run-child.ts';
import { may, namedUser } from '../kernel/process/user.ts';
import { accountNames } from '../lib/account-names.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { findCommand } from '../lib/other-commands.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

/** Only root can use it, because no account has a password. */
export const su = defineCommand({
  summary: 'Run a shell as another user. Only root can do so',
  usage: '[-] [USER [ARG]...]',
  helpFlags: '-h',
  flags: {
    command: flag.text('-c --command COMMAND', 'Let the shell run this command and end'),
    logsIn: flag.boolean('-l --login', 'Start in the home directory with new variables, as - does'),
    otherShell: flag.text('-s --shell PATH', "Use this shell, not the user's own"),
  },
  run(process, { command, logsIn, otherShell }, operands) {
    const [name = 'root', ...args] = operands.filter((operand) => operand !== '-');
    const { files, spec } = process.system;
    const isBusybox = hasBusybox(process);
    const ownShell = accountNames(process).shell(name);
    if (ownShell === undefined) {
      const missing = `user ${name} does not exist or the user entry does not contain all the required fields`;
      return process.complain(`su: ${isBusybox ? `unknown user ${name}` : missing}`);
    }
    if (!may(spec.user, 'SETUID'))
      return process.complain(`su: ${isBusybox ? 'must be suid to work properly' : 'Authentication failure'}`);
    const user = namedUser(files.rootVolume.root, name);
    const shell = otherShell ?? ownShell;
    const isLogin = logsIn || operands[0] === '-';
    // A login keeps PATH, because the lab's images have no profile that would set it.
    const kept = [...process.environment].filter(([key]) => !isLogin || key === 'PATH' || key === 'TERM');
    process.environment = new Map([...kept, ['HOME', user.home], ['SHELL', shell], ['USER', name], ['LOGNAME', name]]);
    if (isLogin && files.find(user.home)?.node.kind === 'folder') process.workingFolder = user.home;
    const found = findCommand(process, [shell, ...(command === undefined ? [] : ['-c', command]), ...args]);
    return 'error' in found
      ? process.complain(`su: failed to execute ${shell}: No such file or directory`, 127)
      : runChild(process, found, user);
  },
});
