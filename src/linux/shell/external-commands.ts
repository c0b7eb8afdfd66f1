import { serverText } from '../../base/index.ts';
import { type SignalName, signalNumbers } from '../kernel/process/signals.ts';
import { type Executable, ProcessLimitError } from '../kernel/process/system.ts';
import { ShellError, ShellExit } from './errors.ts';
import { exportFunctions } from './exported-functions.ts';
import { readScript } from './read-script.ts';
import type { Shell } from './shell.ts';

/**
 * The maximum length of one argument of a command, and of all arguments together. Linux: MAX_ARG_STRLEN, a quarter of
 * the stack.
 */
const argumentLengthMax = 128 * 1024;
const argumentsLengthMax = 2 * 1024 * 1024;

/** Runs a program or a script as a child, and resolves with its exit status. */
export async function runExternal(shell: Shell, args: readonly string[]): Promise<number> {
  const { process, childGroup: group } = shell;
  const found = await findProgram(shell, args);
  if (typeof found === 'number') return found;
  const child =
    typeof found === 'string'
      ? shell.fork((copy) => runScriptFile(copy, found, args.slice(1)), process.inheritFiles(), group)
      : guardLimit(() =>
          process.system.spawn(found.program, {
            args: found.args,
            environment: shell.environment(),
            workingFolder: process.workingFolder,
            files: process.inheritFiles(),
            parent: process,
            ...(group === undefined ? {} : { group }),
          }),
        );
  return (await shell.waitForeground([child]))[0] ?? 0;
}

/** Replaces this shell by a command, like exec. */
export async function replaceProcess(shell: Shell, args: readonly string[]): Promise<never> {
  const { process } = shell;
  const found = await findProgram(shell, args);
  if (typeof found === 'number') throw new ShellExit(found);
  if (typeof found === 'string') {
    await runScriptFile(shell, found, args.slice(1));
    throw new ShellExit(shell.status);
  }
  shell.throwIfInterrupted();
  process.onFatalSignal = undefined;
  for (const signal of Object.keys(signalNumbers) as SignalName[])
    if (shell.traps.get(signal) !== '') process.handle(signal, undefined);
  shell.traps.clear();
  process.args = found.args;
  process.environment = shell.environment();
  const result = found.program(process);
  throw new ShellExit(result === 'resident' ? await process.block(process.exited) : await result);
}

/** Finds a program, or the path of a script without `#!`. If it can't be run, says why and resolves with the status. */
async function findProgram(shell: Shell, args: readonly string[]): Promise<Executable | string | number> {
  const [name = ''] = args;
  exportFunctions(shell);
  const found = shell.process.system.findExecutable(args, shell.get('PATH'), shell.process.workingFolder);
  if (!('error' in found)) return isTooLong(args) ? shell.complain(`${name}: Argument list too long`, 126) : found;
  if (found.error === 'exec format error') return name.includes('/') ? name : (shell.findInPath(name) ?? name);
  const [status, ashText, bashText] = refusals[found.error];
  const { missingCommandHint } = shell.process.system.spec;
  // A real shell says only that a script with CRLF is not found, although it is there.
  const hint =
    found.error === 'not found'
      ? missingCommandHint?.(name, shell.isInteractive)
      : found.error === 'no interpreter' && found.interpreter.endsWith('\r')
        ? `drydock: ${serverText('The script has Windows line ends (CRLF). Save it with LF')}.`
        : undefined;
  return shell.complain(`${name}: ${shell.flavor === 'bash' ? bashText : ashText}${hint ? `\n${hint}` : ''}`, status);
}

/** For each reason: the exit status, the words of ash and dash, and the words of bash. */
const refusals = {
  'not found': [127, 'not found', 'command not found'],
  'no such file': [127, 'not found', 'No such file or directory'],
  'no interpreter': [127, 'not found', 'cannot execute: required file not found'],
  'is a directory': [126, 'Permission denied', 'Is a directory'],
  'permission denied': [126, 'Permission denied', 'Permission denied'],
} as const;

function isTooLong(args: readonly string[]): boolean {
  const length = args.reduce((sum, arg) => sum + arg.length + 1, 0);
  return length > argumentsLengthMax || args.some((arg) => arg.length >= argumentLengthMax);
}

/** Runs a file without `#!` as a script in this shell. */
async function runScriptFile(shell: Shell, path: string, args: readonly string[]): Promise<void> {
  // The lab's terminal tells a script from a typed command by these arguments.
  if (shell.process.system.spec.profile.syntax === 'permissive') shell.process.args = ['bash', path, ...args];
  return runScript(shell, path, await readScript(shell.process, path), args);
}

/** Runs the text of a script in this shell. `path` becomes its `$0`. */
export async function runScript(shell: Shell, path: string, text: string, args: readonly string[]): Promise<void> {
  shell.aliases.clear();
  shell.name = path;
  shell.scriptPath = path;
  shell.positional = args;
  await shell.runText(text);
}

/** Turns the container's limit of processes into an error of the shell. */
export function guardLimit<T>(run: () => T): T {
  try {
    return run();
  } catch (error) {
    if (error instanceof ProcessLimitError) throw new ShellError(error.message);
    throw error;
  }
}
