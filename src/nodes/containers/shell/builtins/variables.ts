import { printText } from '../../programs/output.ts';
import { ShellError } from '../errors.ts';
import { singleQuoted } from '../escapes.ts';
import type { Builtin } from '../shell.ts';
import { declarationOf, declare } from './declare.ts';

export const exportVariables: Builtin = async (shell, args) => {
  const isReadOnly = args[0] === 'readonly';
  if (/^-[aAf]$/.test(args[1] ?? '')) return declare(shell, ['declare', isReadOnly ? '-gr' : '-gx', ...args.slice(1)]);
  const names = args.slice(1).filter((arg) => arg !== '-p');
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

export const unset: Builtin = async (shell, args) => {
  for (const name of args.slice(1)) {
    if (name === '-v' || name === '-f') continue;
    if (args[1] === '-f' || (shell.functions.has(name) && shell.get(name) === undefined)) shell.functions.delete(name);
    else shell.unset(name);
  }
  return 0;
};

export const setOptions: Builtin = async (shell, args) => {
  if (args.length === 1) {
    for (const { name, value } of shell.list()) await printText(shell.process, `${name}=${singleQuoted(value)}\n`);
    return 0;
  }
  const names: Readonly<Record<string, string>> = {
    errexit: 'e',
    nounset: 'u',
    errtrace: 'E',
    xtrace: 'x',
    noglob: 'f',
    allexport: 'a',
    pipefail: 'pipefail',
    verbose: 'v',
    noexec: 'n',
    monitor: 'm',
    noclobber: 'C',
  };
  for (let index = 1; index < args.length; index++) {
    const arg = args[index] as string;
    if (arg === '--' || arg === '-') {
      shell.positional = args.slice(index + 1);
      return 0;
    }
    if (!/^[-+]/.test(arg)) {
      shell.positional = args.slice(index);
      return 0;
    }
    for (const letter of arg.slice(1)) {
      let option = letter;
      if (letter === 'o') {
        const name = args[++index] ?? '';
        const known = names[name];
        if (known === undefined) throw new ShellError(`set: illegal option ${arg[0]}o ${name}`);
        option = known;
      } else if (!'euxfavnmhbCE'.includes(letter)) throw new ShellError(`set: illegal option ${arg[0]}${letter}`);
      if (arg.startsWith('-')) shell.options.add(option);
      else shell.options.delete(option);
    }
  }
  return 0;
};

export const shift: Builtin = async (shell, args) => {
  const count = Number(args[1] ?? '1');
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
