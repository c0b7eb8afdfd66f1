import { flag } from '../../lib/command/index.ts';
import { echoText } from '../../commands/echo.ts';
import { formatPrintf } from '../../commands/printf.ts';
import { runTest } from '../../commands/test.ts';
import { printText } from '../../lib/output.ts';
import { doWork } from '../../lib/cpu-and-memory.ts';
import { ShellError } from '../errors.ts';
import { replaceProcess } from '../external-commands.ts';
import type { Builtin } from '../shell.ts';
import { alias, unalias } from './alias.ts';
import { cd, dirs, popd, pushd, pwd } from './cd-pushd-popd.ts';
import { complete } from './complete.ts';
import { exit, jump, returnFrom, runWords, source } from './control-flow.ts';
import { declare } from './declare.ts';
import { bg, fg } from './fg-bg.ts';
import { getopts } from './getopts.ts';
import { history } from './history.ts';
import { disown, jobs, kill, trap, wait } from './jobs-and-traps.ts';
import { mapfile } from './mapfile.ts';
import { read } from './read.ts';
import { shopt, umask } from './shopt-umask.ts';
import { builtin, command, type } from './type-command.ts';
import { evaluate, exportVariables, setOptions, shift, unset } from './variables.ts';
import { defineBuiltin } from './define-builtin.ts';

const test: Builtin = (shell, args) => {
  const words = args.slice(1, args[0] === '[' ? -1 : undefined);
  const lacksEquals = words.slice(1, -1).includes('==') && shell.lacks('==');
  const lacksIsSet = words.length === 2 && words[0] === '-v' && shell.lacks('test -v');
  if (lacksEquals || lacksIsSet) return shell.complain(`${args[0]}: ${args[1]}: unexpected operator`, 2);
  return runTest(
    shell.process,
    args,
    (message) => shell.complain(message, 2),
    (name) => shell.parameter(name) !== undefined,
  );
};

const exec = defineBuiltin({
  summary: 'Replace the shell with a program. Without one, keep the redirections',
  usage: '[COMMAND [ARGUMENT]...]',
  syntax: 'operands',
  run: (shell, _flags, args) => replaceProcess(shell, args),
});

const hash: Builtin = defineBuiltin({
  summary: 'Check that commands are in $PATH',
  usage: '[NAME]...',
  flags: {
    prints: flag.boolean('-t', 'Print their paths'),
    table: flag.noEffect('-r, -d, -l', 'the shell keeps no table of commands that it could forget or list'),
  },
  async run(shell, { prints }, operands) {
    let status = 0;
    for (const name of operands.filter((operand) => !builtins.has(operand))) {
      const path = shell.findInPath(name);
      if (path === undefined) status = await shell.complain(`hash: ${name}: not found`);
      else if (prints) await printText(shell.process, `${path}\n`);
    }
    return status;
  },
});

const echo: Builtin = async (shell, args) => {
  await printText(shell.process, await doWork(shell.process, echoText(args.slice(1), shell.flavor)));
  return 0;
};

const printf = defineBuiltin({
  summary: 'Print values in a format, such as "%s: %5d\\n"',
  usage: '[-v VARIABLE] FORMAT [VALUE]...',
  syntax: 'operands',
  async run(shell, _flags, [...words]) {
    const [, variable] = shell.flavor === 'bash' && words[0] === '-v' ? words.splice(0, 2) : [];
    if (words[0] === '--') words.shift();
    if (words[0] === undefined) throw new ShellError('printf: usage: printf format [arguments]');
    const { text, problem } = await doWork(shell.process, formatPrintf(words[0], words.slice(1)));
    if (variable === undefined) await printText(shell.process, text);
    else shell.set(variable, text);
    return problem === undefined ? 0 : shell.complain(`printf: ${problem}`);
  },
});

/**
 * All commands that the shell runs itself. POSIX: 2.14 Special Built-In Utilities and 1.6.
 * As in bash, `--help` is an ordinary word for :, true, false, echo, test and [.
 */
export const builtins: ReadonlyMap<string, Builtin> = new Map<string, Builtin>([
  [':', async () => 0],
  ['true', async () => 0],
  ['false', async () => 1],
  ['.', source('.')],
  ['source', source('source')],
  ['echo', echo],
  ['printf', printf],
  ['test', test],
  ['[', test],
  ['pwd', pwd],
  ['cd', cd],
  ['export', exportVariables('export')],
  ['readonly', exportVariables('readonly')],
  ['unset', unset],
  ['set', setOptions],
  ['shift', shift],
  ['local', declare('local')],
  ['declare', declare('declare')],
  ['typeset', declare('typeset')],
  ['let', evaluate],
  ['eval', runWords],
  ['exec', exec],
  ['exit', exit],
  ['return', returnFrom],
  ['break', jump('break')],
  ['continue', jump('continue')],
  ['read', read],
  ['trap', trap],
  ['wait', wait],
  ['kill', kill],
  ['jobs', jobs],
  ['fg', fg],
  ['bg', bg],
  ['history', history],
  ['disown', disown],
  ['type', type],
  ['command', command],
  ['getopts', getopts],
  ['hash', hash],
  ['alias', alias],
  ['unalias', unalias],
  ['builtin', builtin],
  ['pushd', pushd],
  ['popd', popd],
  ['dirs', dirs],
  ['shopt', shopt],
  ['umask', umask],
  ['complete', complete],
  ['mapfile', mapfile],
  ['readarray', mapfile],
]);
