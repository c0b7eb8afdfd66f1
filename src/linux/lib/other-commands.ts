import { createBytePipe, serverText } from '../../base/index.ts';
import { FileError } from '../kernel/files/inodes.ts';
import { DeviceFile, type OpenFile, StreamInput, StreamOutput } from '../kernel/process/open-file.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import type { Executable, FindResult } from '../kernel/process/system.ts';
import { takeStep } from './cpu-and-memory.ts';
import { programName } from './error-messages.ts';

/** Finds a command in the PATH of a process. */
export function findCommand(process: Process, args: readonly string[]): FindResult {
  return process.system.findExecutable(args, process.variable('PATH'), process.workingFolder);
}

/** Replaces the program of a process, as an entrypoint does. `missing` makes the message for an unknown command. */
export function execCommand(
  process: Process,
  args: readonly string[],
  missing: (error: string) => string,
): ReturnType<Program> {
  const found = findCommand(process, args);
  if ('error' in found) return process.complain(missing(found.error), 127);
  return becomeProgram(process, found);
}

/** A program may become itself without end, and each time keeps some memory until the process ends. */
const changesMax = 1000;
const changesOf = new WeakMap<Process, number>();

/** Lets a process go on as another program. That counts as a step. */
export function becomeProgram(process: Process, { program, args }: Executable): ReturnType<Program> {
  const changes = changesOf.get(process) ?? 0;
  if (changes === changesMax)
    return process.complain(
      serverText(
        '{0}: the lab has stopped a chain of {1} commands. Does a script start itself?',
        programName(process),
        changesMax,
      ),
      126,
    );
  changesOf.set(process, changes + 1);
  process.args = args;
  const pause = takeStep(process);
  if (pause === undefined) return program(process);
  return pause.then(() => {
    const result = program(process);
    return result === 'resident' ? process.block(process.exited) : result;
  });
}

/** Runs a command as a child process and returns its exit code. Returns 127 if the command does not exist. */
export async function runCommand(process: Process, args: readonly string[], input?: 'none'): Promise<number> {
  const found = findCommand(process, args);
  if ('error' in found)
    return process.complain(
      `${programName(process)}: ${args[0] ?? ''}: ${found.error === 'permission denied' ? 'Permission denied' : 'No such file or directory'}`,
      127,
    );
  const files = process.inheritFiles();
  if (input === 'none') {
    files[0]?.release();
    files[0] = new DeviceFile();
  }
  const child = process.system.spawn(found.program, {
    args: found.args,
    environment: process.environment,
    workingFolder: process.workingFolder,
    files,
    parent: process,
    group: process.group,
  });
  return process.block(child.exited);
}

/** Starts a command line of the shell that reads what is written to `input`, like popen. The caller releases `input`. */
export function startReader(process: Process, command: string): { readonly input: OpenFile; readonly child: Process } {
  const found = findCommand(process, ['/bin/sh', '-c', command]);
  if ('error' in found) throw new FileError('ENOENT');
  const pipe = createBytePipe();
  const files = process.inheritFiles();
  files[0]?.release();
  files[0] = new StreamInput(pipe.reader);
  const { environment, workingFolder, group } = process;
  const child = process.system.spawn(found.program, {
    args: found.args,
    environment,
    workingFolder,
    files,
    parent: process,
    group,
  });
  return { input: new StreamOutput(pipe.writer), child };
}

/** Says why a command can't run, after words such as "can't execute". Resolves with 126 or 127, as POSIX asks. */
export function refuseCommand(
  process: Process,
  words: string,
  [name]: readonly string[],
  error: string,
): Promise<number> {
  const [reason, code] =
    error === 'permission denied' ? ['Permission denied', 126] : ['No such file or directory', 127];
  return process.complain(`${programName(process)}: ${words} '${name}': ${reason}`, code);
}
