import { serverText } from '../../../base/index.ts';
import { flag } from '../../lib/command/index.ts';
import { parseMode } from '../../lib/file-mode.ts';
import { printText } from '../../lib/output.ts';
import { defineBuiltin } from './define-builtin.ts';

/** The options of `shopt` that work. */
const working = ['dotglob', 'expand_aliases', 'failglob', 'nullglob'];
/** Startup files set these for the comfort of bash's prompt. They are remembered, and have no effect. */
const withoutEffect = ['checkwinsize', 'cmdhist', 'histappend', 'progcomp'];
const known = [...working, ...withoutEffect].sort();

export const shopt = defineBuiltin({
  summary: 'Set or show options of bash',
  usage: '[NAME]...',
  details: `Names: ${working.join(', ')}`,
  flags: {
    sets: flag.boolean('-s', 'Switch on'),
    unsets: flag.boolean('-u', 'Switch off'),
    asCommands: flag.boolean('-p', 'Show as commands'),
    isQuiet: flag.boolean('-q', 'Answer only with the exit status'),
  },
  async run(shell, { sets, unsets, asCommands, isQuiet }, operands) {
    if (sets && unsets) return shell.complain('shopt: cannot set and unset shell options simultaneously');
    let status = 0;
    for (const name of operands.length > 0 ? operands : known) {
      const isOn = shell.shellOptions.has(name);
      if (!known.includes(name))
        status = await shell.complain(serverText("shopt: {0}: the lab's shell has only {1}", name, working.join(', ')));
      else if (operands.length > 0 && sets) shell.shellOptions.add(name);
      else if (operands.length > 0 && unsets) shell.shellOptions.delete(name);
      else {
        if (operands.length > 0 && !isOn) status = 1;
        if (isQuiet || (isOn ? unsets : sets)) continue;
        const line = asCommands ? `shopt ${isOn ? '-s' : '-u'} ${name}` : `${name.padEnd(15)}\t${isOn ? 'on' : 'off'}`;
        await printText(shell.process, `${line}\n`);
      }
    }
    return status;
  },
});

export const umask = defineBuiltin({
  summary: "Set or show the permissions that new files don't get",
  usage: '[MODE]',
  flags: { isSymbolic: flag.boolean('-S', 'Show those that they get, as letters') },
  async run(shell, { isSymbolic }, [mask]) {
    const { process } = shell;
    if (mask !== undefined) {
      const isOctal = /^\d/.test(mask);
      const mode = parseMode(mask)?.(0o777 & ~process.umask, false, 0);
      if (mode === undefined)
        return shell.complain(`umask: ${mask}: ${isOctal ? 'octal number out of range' : 'invalid symbolic mode'}`);
      process.umask = (isOctal ? mode : ~mode) & 0o777;
      if (!isSymbolic) return 0;
    }
    const rights = (shift: number) =>
      [...'rwx'].filter((_, at) => ((process.umask >> (shift + 2 - at)) & 1) === 0).join('');
    const text = isSymbolic
      ? `u=${rights(6)},g=${rights(3)},o=${rights(0)}`
      : process.umask.toString(8).padStart(4, '0');
    await printText(process, `${text}\n`);
    return 0;
  },
});
