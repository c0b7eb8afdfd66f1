import { decodeText } from '../../base/index.ts';
import type { Process } from '../process/process.ts';
import { type SignalName, signalNumbers } from '../process/signals.ts';
import { ProcessLimitError } from '../process/system.ts';
import { ShellError, ShellExit } from './errors.ts';
import type { Shell } from './shell.ts';

/**
 * The maximum length of one argument of a command, and of all arguments together. Linux: MAX_ARG_STRLEN, a quarter of
 * the stack.
 */
const argumentLengthMax = 128 * 1024;
const argumentsLengthMax = 2 * 1024 * 1024;

/** Starts a command. If it does not exist, sets the status and returns undefined. */
export async function spawnExternal(
  shell: Shell,
  args: readonly string[],
  group: number | undefined,
): Promise<Process | undefined> {
  const { process } = shell;
  const found = process.system.findExecutable(args, shell.get('PATH'), process.workingFolder);
  const name = args[0] ?? '';
  if ('error' in found) {
    if (found.error === 'exec format error') {
      const path = name.includes('/')
        ? name
        : (process.system.findInPath(name, shell.get('PATH'), process.workingFolder) ?? name);
      return shell.fork((copy) => runScriptFile(copy, path, args.slice(1)), process.inheritFiles(), group);
    }
    await reportMissing(shell, name, found.error);
    return undefined;
  }
  if (await isTooLong(shell, args)) return undefined;
  return guardLimit(() =>
    process.system.spawn(found.program, {
      args: found.args,
      environment: shell.environment(),
      workingFolder: process.workingFolder,
      files: process.inheritFiles(),
      parent: process,
      ...(group === undefined ? {} : { group }),
    }),
  );
}

/** Replaces this shell by a command, like exec. */
export async function replaceProcess(shell: Shell, args: readonly string[]): Promise<void> {
  const { process } = shell;
  const found = process.system.findExecutable(args, shell.get('PATH'), process.workingFolder);
  if ('error' in found) {
    if (found.error === 'exec format error') {
      const name = args[0] ?? '';
      await runScriptFile(
        shell,
        name.includes('/') ? name : (process.system.findInPath(name, shell.get('PATH'), process.workingFolder) ?? name),
        args.slice(1),
      );
      throw new ShellExit(shell.status);
    }
    await reportMissing(shell, args[0] ?? '', found.error);
    throw new ShellExit(shell.status);
  }
  if (await isTooLong(shell, args)) throw new ShellExit(shell.status);
  for (const signal of Object.keys(signalNumbers) as SignalName[])
    if (shell.traps.get(signal) !== '') process.handle(signal, undefined);
  shell.traps.clear();
  process.args = found.args;
  process.environment = shell.environment();
  const result = found.program(process);
  throw new ShellExit(result === 'resident' ? await process.block(process.exited) : await result);
}

/**
 * Returns true if the system would refuse a command because it is too long. Then reports this and sets the status.
 */
async function isTooLong(shell: Shell, args: readonly string[]): Promise<boolean> {
  const length = args.reduce((sum, arg) => sum + arg.length + 1, 0);
  if (length <= argumentsLengthMax && args.every((arg) => arg.length < argumentLengthMax)) return false;
  await shell.complain(`${args[0]}: Argument list too long`);
  shell.status = 126;
  return true;
}

async function reportMissing(shell: Shell, name: string, error: string): Promise<void> {
  const isMissing = error === 'not found' || error === 'no such file';
  const bashText =
    error === 'not found'
      ? `${name}: command not found`
      : `${name}: ${error === 'no such file' ? 'No such file or directory' : error === 'is a directory' ? 'Is a directory' : 'Permission denied'}`;
  const text = shell.flavor === 'bash' ? bashText : `${name}: ${isMissing ? 'not found' : 'Permission denied'}`;
  await shell.complain(text);
  shell.status = isMissing ? 127 : 126;
}

/** Runs a file without `#!` as a script in this shell. */
export async function runScriptFile(shell: Shell, path: string, args: readonly string[]): Promise<void> {
  const text = decodeText(shell.process.system.files.readFile(shell.process.path(path)));
  shell.name = path;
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
