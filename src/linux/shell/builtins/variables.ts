import { printText } from '../../lib/output.ts';
import { flag, UsageError } from '../../lib/command/index.ts';
import { ShellError } from '../errors.ts';
import { singleQuoted } from '../escapes.ts';
import { applySetFlags, setOptionsHelp } from '../set-options.ts';
import type { Builtin } from '../shell.ts';
import { declarationOf, declare } from './declare.ts';
import { defineBuiltin } from './define-builtin.ts';

export const exportVariables = (command: 'export' | 'readonly'): Builtin =>
  defineBuiltin({
    summary:
      command === 'export'
        ? 'Pass variables on to the programs that the shell starts'
        : 'Protect variables from changes',
    usage: '[-fnp] [NAME[=VALUE]]...',
    details: '-f is for functions, -n ends an export, and -p lists the variables.',
    syntax: 'operands',
    async run(shell, _flags, args) {
      const isReadOnly = command === 'readonly';
      if (/^-[aAf]$/.test(args[0] ?? ''))
        return declare('declare')(shell, ['declare', isReadOnly ? '-gr' : '-gx', ...args]);
      const names = args.filter((arg) => arg !== '-p' && arg !== '--');
      if (names.length === 0) {
        for (const variable of shell.list()) {
          if (isReadOnly ? variable.isReadOnly : variable.isExported)
            await printText(
              shell.process,
              shell.flavor === 'bash'
                ? `${declarationOf(shell, variable.name)}\n`
                : `${isReadOnly ? 'readonly' : 'export'} ${variable.name}=${singleQuoted(variable.value)}\n`,
            );
        }
        return 0;
      }
      let status = 0;
      const removes = args[0] === '-n';
      for (const arg of removes ? names.slice(1) : names) {
        const equals = arg.indexOf('=');
        const name = equals < 0 ? arg : arg.slice(0, equals);
        if (!/^[A-Za-z_]\w*$/.test(name)) {
          if (shell.flavor !== 'bash') throw new ShellError(`${command}: ${arg}: bad variable name`);
          status = await shell.complain(`${command}: \`${arg}': not a valid identifier`);
          continue;
        }
        if (equals >= 0) shell.set(name, arg.slice(equals + 1));
        shell.mark(name, removes ? 'not exported' : isReadOnly ? 'read-only' : 'exported');
      }
      return status;
    },
  });

export const unset = defineBuiltin({
  summary: 'Remove variables or functions',
  usage: 'NAME...',
  flags: {
    functions: flag.boolean('-f', 'Only functions'),
    variables: flag.boolean('-v', 'Only variables'),
    references: flag.noEffect('-n', 'no variable is a reference'),
  },
  async run(shell, { functions, variables }, operands) {
    for (const name of operands) {
      const isFunction = functions || (!variables && shell.functions.has(name) && !shell.variables.has(name));
      if (isFunction) shell.functions.delete(name);
      else shell.unset(name);
    }
    return 0;
  },
});

export const setOptions = defineBuiltin({
  summary: "Set the shell's options and $1, $2... Alone, list the variables",
  usage: '[OPTION]... [--] [ARGUMENT]...',
  details: setOptionsHelp,
  syntax: 'operands',
  async run(shell, _flags, args) {
    if (args.length === 0) {
      for (const { name, value } of shell.list()) await printText(shell.process, `${name}=${singleQuoted(value)}\n`);
      return 0;
    }
    try {
      const rest = args.slice(applySetFlags(shell, args).index);
      if (rest[0] === '-') for (const key of 'xv') shell.options.delete(key);
      const words = rest[0] === '--' || rest[0] === '-' ? rest.slice(1) : rest;
      if (words.length > 0 || rest[0] === '--') shell.positional = words;
      return 0;
    } catch (error) {
      // The script must not go on without an option that it relies on.
      throw error instanceof UsageError ? new ShellError(`set: ${error.message}`) : error;
    }
  },
});

export const shift = defineBuiltin({
  summary: 'Drop the first N arguments, so that the next becomes $1',
  usage: '[N]',
  syntax: 'operands',
  async run(shell, _flags, [text = '1']) {
    const count = Number(text);
    if (!Number.isInteger(count) || count < 0) return shell.complain(`shift: ${text}: invalid number`);
    if (count > shell.positional.length && shell.flavor === 'dash')
      throw new ShellError("shift: can't shift that many");
    if (count > shell.positional.length) return 1;
    shell.positional = shell.positional.slice(count);
    return 0;
  },
});

export const evaluate = defineBuiltin({
  summary: 'Calculate with integers. Fail if the last result is 0',
  usage: 'EXPRESSION...',
  syntax: 'operands',
  async run(shell, _flags, operands) {
    let value = 0n;
    for (const expression of operands) value = shell.evaluate(expression);
    return value === 0n ? 1 : 0;
  },
});
