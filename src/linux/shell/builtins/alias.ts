import { flag } from '../../lib/command/index.ts';
import { printText } from '../../lib/output.ts';
import { ShellError } from '../errors.ts';
import { singleQuoted } from '../escapes.ts';
import type { Shell } from '../shell.ts';
import { defineBuiltin } from './define-builtin.ts';

/** How many aliases one shell may have, and how many characters the value of each. */
const aliasesMax = 1000;
const aliasLengthMax = 16 * 1024;

export const alias = defineBuiltin({
  summary: 'Define or show aliases',
  usage: '[NAME[=VALUE]]...',
  syntax: 'operands',
  flags: { print: flag.noEffect('-p', 'aliases are listed if none is named') },
  async run(shell, _flags, args) {
    const operands = args.slice(args[0] === '--' ? 1 : 0);
    let status = 0;
    for (const operand of operands.length > 0 ? operands : [...shell.aliases.keys()].sort()) {
      const equals = operand.indexOf('=', 1);
      if (equals >= 0) status = (await define(shell, operand.slice(0, equals), operand.slice(equals + 1))) || status;
      else status = (await show(shell, operand)) || status;
    }
    return status;
  },
});

export const unalias = defineBuiltin({
  summary: 'Remove aliases',
  usage: 'NAME...',
  flags: { all: flag.boolean('-a', 'Remove all') },
  async run(shell, { all }, operands) {
    if (all) {
      shell.aliases.clear();
      return 0;
    }
    if (operands.length === 0) return shell.process.complain('unalias: usage: unalias [-a] name [name ...]', 2);
    let status = 0;
    for (const name of operands)
      if (!shell.aliases.delete(name)) status = await shell.complain(`unalias: ${name}: not found`);
    return status;
  },
});

async function define(shell: Shell, name: string, value: string): Promise<number> {
  if (/[ \t\n/$`'"\\|&;<>()]/.test(name)) return shell.complain(`alias: \`${name}': invalid alias name`);
  if (name.length + value.length > aliasLengthMax || (shell.aliases.size >= aliasesMax && !shell.aliases.has(name)))
    throw new ShellError('out of memory: the aliases are too large');
  shell.aliases.set(name, value);
  return 0;
}

async function show(shell: Shell, name: string): Promise<number> {
  const value = shell.aliases.get(name);
  if (value === undefined) return shell.complain(`alias: ${name}: not found`);
  await printText(shell.process, `${shell.flavor === 'bash' ? 'alias ' : ''}${name}=${singleQuoted(value)}\n`);
  return 0;
}
