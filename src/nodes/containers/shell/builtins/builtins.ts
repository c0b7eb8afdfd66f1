import { FileError } from '../../files/inodes.ts';
import { resolvePath } from '../../files/path.ts';
import { echoText } from '../../programs/commands/echo.ts';
import { formatPrintf } from '../../programs/commands/printf.ts';
import { runTest } from '../../programs/commands/test.ts';
import { printResult, printText } from '../../programs/output.ts';
import { doWork } from '../../programs/cpu-and-memory.ts';
import { ShellError } from '../errors.ts';
import { replaceProcess, runExternal } from '../external-commands.ts';
import type { Builtin } from '../shell.ts';
import { alias, unalias } from './alias.ts';
import { exit, jump, returnFrom, runWords, source } from './control-flow.ts';
import { getopts } from './getopts.ts';
import { jobs, kill, trap, wait } from './jobs-and-traps.ts';
import { read } from './read.ts';
import { evaluate, exportVariables, local, setOptions, shift, unset } from './variables.ts';

const test: Builtin = (shell, args) => runTest(shell.process, args, (message) => shell.complain(message, 2));

const cd: Builtin = async (shell, args) => {
  const target = args[1] === '--' ? args[2] : args[1];
  const wanted = target === undefined ? shell.get('HOME') : target === '-' ? shell.get('OLDPWD') : target;
  if (wanted === undefined) throw new ShellError(target === '-' ? 'cd: OLDPWD not set' : 'cd: HOME not set', 1);
  const path = resolvePath(shell.process.workingFolder, wanted); // removes `..` without looking at links
  try {
    if (shell.process.system.files.get(path).node.kind !== 'folder') throw new FileError('ENOTDIR');
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (shell.flavor === 'bash') return shell.complain(`cd: ${wanted}: ${error.message}`);
    return shell.complain(`cd: can't cd to ${wanted}: ${error.message}`, 2);
  }
  shell.set('OLDPWD', shell.process.workingFolder);
  shell.process.workingFolder = path;
  shell.set('PWD', path);
  if (target === '-') await printText(shell.process, `${path}\n`);
  return 0;
};

const type: Builtin = async (shell, args) => {
  let status = 0;
  for (const name of args.slice(1).filter((arg) => !arg.startsWith('-'))) {
    const path = shell.findInPath(name);
    if (shell.functions.has(name)) await printText(shell.process, `${name} is a function\n`);
    else if (builtins.has(name)) await printText(shell.process, `${name} is a shell builtin\n`);
    else if (path !== undefined) await printText(shell.process, `${name} is ${path}\n`);
    else {
      if (shell.flavor === 'bash') await shell.complain(`type: ${name}: not found`);
      else await printText(shell.process, `${name}: not found\n`);
      status = shell.flavor === 'bash' ? 1 : 127;
    }
  }
  return status;
};

const command: Builtin = async (shell, args) => {
  if (args[1] === '-v' || args[1] === '-V') {
    const name = args[2] ?? '';
    if (args[1] === '-V') return type(shell, ['type', name]);
    const path = shell.findInPath(name);
    if (shell.functions.has(name) || builtins.has(name)) await printText(shell.process, `${name}\n`);
    else if (path !== undefined) await printText(shell.process, `${path}\n`);
    else return shell.flavor === 'bash' ? 1 : 127;
    return 0;
  }
  const rest = args[1] === '-p' ? args.slice(2) : args.slice(1);
  if (rest.length === 0) return 0;
  return (builtins.get(rest[0] as string) ?? runExternal)(shell, rest);
};

const hash: Builtin = async (shell, args) => {
  const missing = args.find(
    (name) => !name.startsWith('-') && !builtins.has(name) && shell.findInPath(name) === undefined,
  );
  return missing === undefined ? 0 : shell.complain(`hash: ${missing}: not found`);
};

const echo: Builtin = async (shell, args) => {
  await printText(shell.process, await doWork(shell.process, echoText(args.slice(1), shell.flavor)));
  return 0;
};

const printf: Builtin = async (shell, args) => {
  const words = args.slice(1);
  const [, variable] = shell.flavor === 'bash' && words[0] === '-v' ? words.splice(0, 2) : [];
  if (words[0] === '--') words.shift();
  if (words[0] === undefined) throw new ShellError('printf: usage: printf format [arguments]');
  const { text, problem } = await doWork(shell.process, formatPrintf(words[0], words.slice(1)));
  if (variable === undefined) await printText(shell.process, text);
  else shell.set(variable, text);
  return problem === undefined ? 0 : shell.complain(`printf: ${problem}`);
};

/** All commands that the shell runs itself. POSIX: 2.14 Special Built-In Utilities and 1.6. */
export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', async () => 0],
  ['true', async () => 0],
  ['false', async () => 1],
  ['.', source],
  ['source', source],
  ['echo', echo],
  ['printf', printf],
  ['test', test],
  ['[', test],
  ['pwd', ({ process }) => printResult(process, process.workingFolder)],
  ['cd', cd],
  ['export', exportVariables],
  ['readonly', exportVariables],
  ['unset', unset],
  ['set', setOptions],
  ['shift', shift],
  ['local', local],
  ['declare', local],
  ['typeset', local],
  ['let', evaluate],
  ['eval', runWords],
  ['exec', (shell, args) => replaceProcess(shell, args.slice(1))],
  ['exit', exit],
  ['return', returnFrom],
  ['break', jump('break')],
  ['continue', jump('continue')],
  ['read', read],
  ['trap', trap],
  ['wait', wait],
  ['kill', kill],
  ['jobs', jobs],
  ['type', type],
  ['command', command],
  ['getopts', getopts],
  ['hash', hash],
  ['alias', alias],
  ['unalias', unalias],
]);
