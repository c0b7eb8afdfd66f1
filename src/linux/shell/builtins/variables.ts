import { printText } from '../../lib/output.ts';
import { UsageError } from '../../lib/command/index.ts';
import { ShellError } from '../errors.ts';
import { singleQuoted } from '../escapes.ts';
import { applySetFlags } from '../set-options.ts';
import type { Builtin } from '../shell.ts';
import { withBuiltinOptions } from './builtin-options.ts';
import { declarationOf, declare } from './declare.ts';

export const exportVariables: Builtin = async (shell, args) => {
  const isReadOnly = args[0] === 'readonly';
  if (/^-[aAf]$/.test(args[1] ?? '')) return declare(shell, ['declare', isReadOnly ? '-gr' : '-gx', ...args.slice(1)]);
  const names = args.slice(1).filter((arg) => arg !== '-p' && arg !== '--');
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
  const removes = args[1] === '-n';
  for (const arg of removes ? names.slice(1) : names) {
    const equals = arg.indexOf('=');
    const name = equals < 0 ? arg : arg.slice(0, equals);
    if (!/^[A-Za-z_]\w*$/.test(name)) {
      if (shell.flavor !== 'bash') throw new ShellError(`${args[0]}: ${arg}: bad variable name`);
      status = await shell.complain(`${args[0]}: \`${arg}': not a valid identifier`);
      continue;
    }
    if (equals >= 0) shell.set(name, arg.slice(equals + 1));
    shell.mark(name, removes ? 'not exported' : isReadOnly ? 'read-only' : 'exported');
  }
  return status;
};

export const unset = withBuiltinOptions(
  '+fvn',
  async (shell, options) => {
    for (const name of options.operands) {
      const isFunction =
        options.has('f') || (!options.has('v') && shell.functions.has(name) && !shell.variables.has(name));
      if (isFunction) shell.functions.delete(name);
      else shell.unset(name);
    }
    return 0;
  },
  { n: 'no variable is a reference' },
);

export const setOptions: Builtin = async (shell, args) => {
  if (args.length === 1) {
    for (const { name, value } of shell.list()) await printText(shell.process, `${name}=${singleQuoted(value)}\n`);
    return 0;
  }
  try {
    const rest = args.slice(1 + applySetFlags(shell, args.slice(1)).index);
    if (rest[0] === '-') for (const key of 'xv') shell.options.delete(key);
    const words = rest[0] === '--' || rest[0] === '-' ? rest.slice(1) : rest;
    if (words.length > 0 || rest[0] === '--') shell.positional = words;
    return 0;
  } catch (error) {
    // The script must not go on without an option that it relies on.
    throw error instanceof UsageError ? new ShellError(`set: ${error.message}`) : error;
  }
};

export const shift: Builtin = async (shell, args) => {
  const count = Number(args[1] ?? '1');
  if (!Number.isInteger(count) || count < 0) return shell.complain(`shift: ${args[1]}: invalid number`);
  if (count > shell.positional.length && shell.flavor === 'dash') throw new ShellError("shift: can't shift that many");
  if (count > shell.positional.length) return 1;
  shell.positional = shell.positional.slice(count);
  return 0;
};

export const evaluate: Builtin = async (shell, args) => {
  let value = 0n;
  for (const expression of args.slice(1)) value = shell.evaluate(expression);
  return value === 0n ? 1 : 0;
};
