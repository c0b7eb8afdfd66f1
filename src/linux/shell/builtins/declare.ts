import { serverText } from '../../../base/index.ts';
import { printText } from '../../lib/output.ts';
import { createArray } from '../arrays.ts';
import { ShellError } from '../errors.ts';
import type { Builtin, Shell } from '../shell.ts';
import { warnOfFlag } from '../../lib/error-messages.ts';
import { defineBuiltin } from './define-builtin.ts';

export const declare = (command: 'declare' | 'typeset' | 'local'): Builtin =>
  defineBuiltin({
    summary: 'Set or show variables and their attributes. In a function, they are local',
    usage: '[ATTRIBUTE]... [NAME[=VALUE]]...',
    details: `Attributes (+ in place of - removes i and x):
  -a  An array             -A  An associative array
  -i  An integer           -r  Read-only
  -x  Exported             -g  Global, also in a function
  -p  Show the variables   -F  Show the names of functions`,
    syntax: 'operands',
    async run(shell, _flags, args) {
      const flags = args.filter((arg) => arg.startsWith('-')).join('');
      const operands = args.filter((arg) => !/^[-+]/.test(arg));
      const attribute = args.find((arg) => /^[-+][a-zA-Z]/.test(arg));
      if (attribute !== undefined && command === 'local' && shell.lacks('attributes of local'))
        throw new ShellError(`local: ${attribute}: bad variable name`);
      if (/[nlu]/.test(flags))
        return shell.complain(serverText("{0}: the lab's shell has no -n, -l or -u", command), 2);
      const wrong = args.find((arg) => /^[-+]/.test(arg) && !/^(?:--|-[aAfFgiIprtx]+|\+[aAgilnrtux]+)$/.test(arg));
      if (wrong !== undefined) return shell.complain(`${command}: ${wrong}: invalid option`, 2);
      for (const arg of args) if (/^(?:-.*[It]|\+.*[aAr])/.test(arg)) warnOfFlag(shell.process, `${command} ${arg}`);
      const removed = args.filter((arg) => arg.startsWith('+')).join('');
      if (operands.length === 0 && command !== 'local' && !/[fF]/.test(flags))
        return showVariables(shell, namesWith(shell, flags));
      if (/[fF]/.test(flags)) return showFunctions(shell, operands, flags);
      if (flags.includes('p')) return showVariables(shell, operands);
      for (const operand of operands) {
        const equals = operand.indexOf('=');
        const name = equals < 0 ? operand : operand.slice(0, equals);
        const isNewLocal =
          (command === 'local' || shell.localScopes.length > 0) &&
          !flags.includes('g') &&
          shell.localScopes.at(-1)?.has(name) !== true;
        if (isNewLocal) shell.makeLocal(name);
        if (isNewLocal && shell.flavor !== 'dash')
          shell.variables.set(name, {
            value: undefined,
            isExported: shell.variables.get(name)?.isExported === true,
            isReadOnly: false,
          });
        if (/[aA]/.test(flags) && shell.variables.get(name)?.array === undefined)
          shell.setArray(name, createArray(flags.includes('A'), shell.array(name).items));
        if (flags.includes('i'))
          shell.variables.set(name, {
            value: undefined,
            isExported: false,
            isReadOnly: false,
            ...shell.variables.get(name),
            isInteger: true,
          });
        const variable = shell.variables.get(name);
        if (variable !== undefined && removed.includes('i')) variable.isInteger = false;
        if (removed.includes('x')) shell.mark(name, 'not exported');
        if (equals >= 0) shell.set(name, operand.slice(equals + 1));
        if (flags.includes('x')) shell.mark(name, 'exported');
        if (flags.includes('r')) shell.mark(name, 'read-only');
      }
      return 0;
    },
  });

/** Prints only names, because the shell does not keep the source of a function. */
async function showFunctions(shell: Shell, names: readonly string[], flags: string): Promise<number> {
  for (const name of names.length > 0 ? names : [...shell.functions.keys()].sort()) {
    if (!shell.functions.has(name)) return 1;
    if (flags.includes('x')) shell.exportedFunctions.add(name);
    else await printText(shell.process, names.length > 0 ? `${name}\n` : `declare -f ${name}\n`);
  }
  return 0;
}

/** The variables that have all attributes that the flags name. */
function namesWith(shell: Shell, flags: string): readonly string[] {
  const wanted = flags.match(/[aAirx]/g) ?? [];
  const attributesOf = (name: string): string => declarationOf(shell, name)?.split(' ', 2)[1] ?? '';
  return [...shell.variables.keys()]
    .filter((name) => wanted.every((letter) => attributesOf(name).includes(letter)))
    .sort();
}

async function showVariables(shell: Shell, names: readonly string[]): Promise<number> {
  let status = 0;
  for (const name of names) {
    const line = declarationOf(shell, name);
    if (line === undefined) status = await shell.complain(`declare: ${name}: not found`);
    else await printText(shell.process, `${line}\n`);
  }
  return status;
}

/** The command that declares a variable again, as bash prints it. Undefined if there is no such variable. */
export function declarationOf(shell: Shell, name: string): string | undefined {
  const variable = shell.variables.get(name);
  if (variable === undefined) return undefined;
  const { array, value, isExported, isReadOnly } = variable;
  const flags =
    (array === undefined ? '' : array.isAssociative ? 'A' : 'a') +
    (variable.isInteger === true ? 'i' : '') +
    (isReadOnly ? 'r' : '') +
    (isExported ? 'x' : '');
  const start = `declare -${flags || '-'} ${name}`;
  if (array === undefined) return value === undefined ? start : `${start}=${doubleQuoted(value)}`;
  const items = [...array.items].map(
    ([key, item]) => `[${/^[\w.-]+$/.test(key) ? key : doubleQuoted(key)}]=${doubleQuoted(item)}`,
  );
  return `${start}=(${items.join(' ')}${array.isAssociative && items.length > 0 ? ' ' : ''})`;
}

const doubleQuoted = (text: string): string => `"${text.replace(/["$`\\]/g, '\\$&')}"`;
