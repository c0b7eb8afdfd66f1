/** The builtins that say what a name is, or choose what it shall be. */
import { flag } from '../../lib/command/index.ts';
import { printText } from '../../lib/output.ts';
import { singleQuoted } from '../escapes.ts';
import { runExternal } from '../external-commands.ts';
import { reservedWords } from '../parser.ts';
import type { Shell } from '../shell.ts';
import { defineBuiltin } from './define-builtin.ts';

/** One thing that a name can mean. */
interface Meaning {
  /** As `type -t` prints it. */
  readonly kind: 'alias' | 'keyword' | 'function' | 'builtin' | 'file';
  /** What `type` prints after "NAME is". */
  readonly description: string;
  /** What `command -v` prints. */
  readonly command: string;
}

export const type = defineBuiltin({
  summary: 'Say what a name means as a command',
  usage: 'NAME...',
  rewrite: (args, shell) => (/^-\w/.test(args[0] ?? '') && shell.lacks('options of type') ? ['--', ...args] : args),
  flags: {
    all: flag.boolean('-a', 'Each meaning, not only the first'),
    onlyKind: flag.boolean('-t', 'Only its kind, such as alias or file'),
    onlyPath: flag.boolean('-p', 'Only its path, if it means a file'),
    onlyFiles: flag.boolean('-P', 'Only the file in $PATH, whatever else it means'),
  },
  async run(shell, { all, onlyKind, onlyPath, onlyFiles }, operands) {
    let status = 0;
    for (const name of operands) {
      const meanings = meaningsOf(shell, name).filter(({ kind }) => kind === 'file' || !onlyFiles);
      for (const { kind, description, command } of all ? meanings : meanings.slice(0, 1)) {
        if (onlyKind) await printText(shell.process, `${kind}\n`);
        else if (!onlyPath && !onlyFiles) await printText(shell.process, `${name} is ${description}\n`);
        else if (kind === 'file') await printText(shell.process, `${command}\n`);
      }
      if (meanings.length > 0) continue;
      status = shell.flavor === 'bash' ? 1 : 127;
      if (shell.flavor !== 'bash') await printText(shell.process, `${name}: not found\n`);
      else if (!onlyKind && !onlyPath && !onlyFiles) await shell.complain(`type: ${name}: not found`);
    }
    return status;
  },
});

export const command = defineBuiltin({
  summary: 'Run a builtin or a program, but no function',
  usage: 'NAME [ARGUMENT]...',
  flags: {
    isStandard: flag.boolean('-p', 'Look in /bin and /usr/bin first'),
    prints: flag.boolean('-v', 'Only print what would run'),
    describes: flag.boolean('-V', 'Only describe it, as type does'),
  },
  async run(shell, { isStandard, prints, describes }, words) {
    const { system, workingFolder } = shell.process;
    const [first = '', ...rest] = words;
    const standard =
      isStandard && !shell.findBuiltin(first) ? system.findInPath(first, '/bin:/usr/bin', workingFolder) : undefined;
    const operands = standard === undefined ? words : [standard, ...rest];
    if (operands[0] === undefined) return 0;
    if (describes) return type(shell, ['type', ...operands]);
    if (!prints) return (shell.findBuiltin(operands[0]) ?? runExternal)(shell, operands);
    let status = shell.flavor === 'bash' ? 1 : 127;
    for (const name of operands) {
      const [meaning] = meaningsOf(shell, name);
      if (meaning === undefined) continue;
      await printText(shell.process, `${meaning.command}\n`);
      status = 0;
    }
    return status;
  },
});

export const builtin = defineBuiltin({
  summary: 'Run a builtin, even if a function has its name',
  usage: 'NAME [ARGUMENT]...',
  syntax: 'operands',
  async run(shell, _flags, args) {
    if (args[0] === undefined) return 0;
    return shell.findBuiltin(args[0])?.(shell, args) ?? shell.complain(`builtin: ${args[0]}: not a shell builtin`);
  },
});

/** In the order in which the shell tries them. */
function meaningsOf(shell: Shell, name: string): readonly Meaning[] {
  const meanings: Meaning[] = [];
  const alias = shell.findAlias(name);
  if (alias !== undefined) {
    const description = shell.flavor === 'bash' ? `aliased to \`${alias}'` : `an alias for ${alias}`;
    meanings.push({ kind: 'alias', description, command: `alias ${name}=${singleQuoted(alias)}` });
  }
  if (reservedWords.has(name) && (name !== 'time' || shell.flavor === 'bash'))
    meanings.push({ kind: 'keyword', description: 'a shell keyword', command: name });
  if (shell.functions.has(name)) meanings.push({ kind: 'function', description: 'a function', command: name });
  if (shell.findBuiltin(name)) meanings.push({ kind: 'builtin', description: 'a shell builtin', command: name });
  const isRunnable = () => {
    const found = shell.process.system.findExecutable([name], '', shell.process.workingFolder);
    return !('error' in found) && !found.isGap;
  };
  const path = name.includes('/') ? (isRunnable() ? name : undefined) : shell.findInPath(name);
  if (path !== undefined) meanings.push({ kind: 'file', description: path, command: path });
  return meanings;
}
