import { commandGapText, messageOf, serverText } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';
import { checkMounts } from './check-mounts.ts';
import type { Container } from './container.ts';
import { type ContainerConfig, type ExecStreams, RuntimeError } from './cri.ts';
import { type StoredImage, stopSignalOf } from './image-service.ts';
import {
  baseName,
  DeviceFile,
  type FindResult,
  namedUser,
  type ProcessSpec,
  type Program,
  refusedProgram,
  StreamInput,
  StreamOutput,
  type System,
  Terminal,
  untrustedLabText,
} from '../../linux/kernel/index.ts';

/** runc needs about this much to start a container. */
const memoryBytesMin = 4 * 1024 * 1024;

/** Starts the main process of a container. Throws RuntimeError CannotRun, and the container has then exited. */
export function startMain(container: Container): void {
  const args = commandLine(container.image, container.config);
  const workingFolder = workingFolderOf(container);
  const fail = (reason: string) => {
    const text = `failed to create containerd task: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: ${reason}: unknown`;
    container.failToStart(text);
    return new RuntimeError('CannotRun', text);
  };
  const { memoryLimitBytes = 0 } = container.config;
  if (memoryLimitBytes > 0 && memoryLimitBytes < memoryBytesMin && !container.config.isLenient)
    throw fail('container init was OOM-killed (memory limit too low?)');
  let found: FindResult;
  try {
    checkMounts(container);
    // runc creates the working folder if it does not exist.
    if (workingFolder !== '/') {
      const { files } = container.system;
      files.asRoot(() => files.makeFolders(workingFolder));
    }
    found = failingLate(args, container.system.findExecutable(args, searchPathOf(container), workingFolder));
  } catch (error) {
    throw fail(`error during container init: ${messageOf(error)}`);
  }
  if ('error' in found) throw fail(execErrorText(args, found.error));
  if (found.program === refusedProgram) throw fail(untrustedLabText);
  container.start(found, () => containerEnvironment(container), workingFolder);
}

/** Sends the image's stop signal, and KILL after the grace period. Resolves when the container has exited. */
export async function stopMain(container: Container, graceMs: number, clock: Clock): Promise<void> {
  const exited = container.exited;
  if (graceMs > 0) {
    container.askToStop(stopSignalOf(container.image.image));
    if (!container.isRunning) return;
    const timer = clock.schedule(graceMs, () => container.endAfterGrace());
    await exited;
    timer.dispose();
  } else {
    container.endAfterGrace();
    await exited;
  }
}

/** Runs a command in a running container. Resolves with its exit code. Throws RuntimeError if it can't start. */
export function execCommand(
  container: Container,
  command: readonly string[],
  io: ExecStreams,
  makeId: () => string,
): Promise<number> {
  const { system: own } = container;
  const system = io.user === undefined ? own : own.asUser(namedUser(own.files.rootVolume.root, io.user));
  const environment = new Map([...containerEnvironment(container, io.tty, system), ...(io.environment ?? [])]);
  const workingFolder = io.workingFolder ?? workingFolderOf(container);
  const found = failingLate(command, system.findExecutable(command, environment.get('PATH'), workingFolder));
  if ('error' in found) {
    throw new RuntimeError(
      'CommandNotFound',
      `failed to exec in container: failed to start exec "${makeId()}": OCI runtime exec failed: exec failed: unable to start container process: ${execErrorText(command, found.error)}: unknown`,
    );
  }
  // As an error, not an exit code: a liveness probe must not restart a container for what the lab lacks.
  if (found.isGap) throw new RuntimeError('CommandNotFound', commandGapText(baseName(found.args[0] ?? '')));
  return runWithStreams(system, found.program, { args: found.args, environment, workingFolder }, io);
}

/** Runs a program as a new process on a client's streams. Resolves with its exit code. */
export async function runWithStreams(
  system: System,
  program: Program,
  spec: Omit<ProcessSpec, 'files'>,
  io: ExecStreams,
): Promise<number> {
  const terminal = io.tty ? new Terminal(system, io.stdout) : undefined;
  const files = terminal?.openStreams() ?? [
    io.stdin === undefined ? new DeviceFile() : new StreamInput(io.stdin),
    io.stdout === undefined ? new DeviceFile() : new StreamOutput(io.stdout),
    io.stderr === undefined ? new DeviceFile() : new StreamOutput(io.stderr),
  ];
  const process = (io.isCheck ? system.forChecks() : system).createProcess({ ...spec, files });
  if (terminal !== undefined) {
    terminal.foregroundGroup = process.group;
    io.onResize?.((size) => terminal.resize(size));
    if (io.stdin !== undefined) void terminal.feedFrom(io.stdin).then(() => terminal.hangUp());
  }
  io.signal?.addEventListener('abort', () => system.signalGroup(process.group, 'KILL'));
  process.start(program);
  const code = await process.exited;
  if (io.tty) io.stdout?.end();
  return code;
}

/** The program and its arguments, from the image and the container's own command and args. */
export function commandLine(image: StoredImage, config: ContainerConfig): readonly string[] {
  const { entrypoint, command } = image.image.config;
  if (image.isPlaceholder) return entrypoint;
  if (config.command !== undefined && config.command.length > 0) return [...config.command, ...(config.args ?? [])];
  return [...entrypoint, ...(config.args !== undefined && config.args.length > 0 ? config.args : command)];
}

function containerEnvironment(
  container: Container,
  tty = container.config.tty,
  system = container.system,
): ReadonlyMap<string, string> {
  const { config, image } = container;
  const environment = new Map(Object.entries(image.image.config.environment));
  environment.set('HOSTNAME', system.hostname);
  if (tty) environment.set('TERM', 'xterm');
  for (const name in config.environment) environment.set(name, config.environment[name] as string);
  if (!environment.has('HOME')) environment.set('HOME', system.spec.user.home);
  return environment;
}

const workingFolderOf = ({ config, image }: Container) => config.workingDir ?? image.image.config.workingFolder;

const searchPathOf = ({ config, image }: Container) =>
  config.environment['PATH'] ?? image.image.config.environment['PATH'];

/** runc only checks that the file is executable. If the kernel then refuses it, the container has already started. */
function failingLate(args: readonly string[], found: FindResult): FindResult {
  if (!('error' in found) || (found.error !== 'no interpreter' && found.error !== 'exec format error')) return found;
  let [reason, cause] = [
    'exec format error',
    serverText(
      'A script must begin with a line such as #!/bin/sh, without a byte order mark. Binaries from elsewhere do not run in this lab',
    ),
  ];
  if (found.error === 'no interpreter') {
    reason = 'no such file or directory';
    cause = found.interpreter.endsWith('\r')
      ? serverText('The script has Windows line ends (CRLF). Save it with LF')
      : serverText("The script's first line names {0}, which the image does not have", found.interpreter);
  }
  const program: Program = (process) => {
    const [name = ''] = args;
    const path = name.includes('/')
      ? name
      : process.system.findInPath(name, process.variable('PATH'), process.workingFolder);
    return process.complain(`exec ${path}: ${reason}\ndrydock: ${cause}.`, 255);
  };
  return { program, args };
}

/** The error texts of runc and of Go's os/exec. */
function execErrorText(args: readonly string[], error: string): string {
  const name = args[0] ?? '';
  // Unlike a shell, Go's search of PATH skips a file that is not executable.
  switch (error === 'permission denied' && !name.includes('/') ? 'not found' : error) {
    case 'not found':
      return `exec: "${name}": executable file not found in $PATH`;
    case 'no such file':
      return `exec: "${name}": stat ${name}: no such file or directory`;
    default:
      return `exec: "${name}": ${error}`;
  }
}
