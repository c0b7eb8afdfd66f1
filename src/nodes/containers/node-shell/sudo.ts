import { defineCommand, execCommand, flag, unsupported, UsageError } from '../../../linux/lib/index.ts';

export const sudo = defineCommand({
  summary: 'Run a command as root, which this session is already',
  usage: '[NAME=VALUE]... [COMMAND [ARGUMENT]...]',
  flagsFirst: true,
  helpFlags: '-h',
  flags: {
    logsIn: flag.boolean('-i --login', 'Start in /root, with a shell if there is no command'),
    opensShell: flag.boolean('-s --shell', 'Start a shell if there is no command'),
    user: flag.text('-u --user USER', 'Only root is possible'),
    environment: flag.noEffect('-E --preserve-env, -H --set-home', 'the user stays the same'),
    prompt: flag.noEffect('-n --non-interactive', 'no password is needed'),
  },
  run(process, { logsIn, opensShell, user }, operands) {
    if (process.system.spec.user.uid !== 0) return process.complain('sudo: this user is not in the sudoers file');
    if ((user ?? 'root') !== 'root') throw unsupported('a user other than root');
    const [name] = operands;
    if (name === undefined && !logsIn && !opensShell) throw new UsageError('a command, -i or -s is required');
    if (logsIn) process.workingFolder = '/root';
    const command = name === undefined ? ['bash'] : [...(name.includes('=') ? ['env'] : []), ...operands];
    const hint = process.system.spec.missingCommandHint?.(name ?? '', true) ?? [];
    return execCommand(process, command, () => [`sudo: ${name}: command not found`, hint].flat().join('\n'));
  },
});
