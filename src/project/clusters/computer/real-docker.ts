import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { fieldsOf, type JsonObject, labEngineName, message, MessageError, textOf } from '../../../base/index.ts';
import { platform, processGroups } from '../../../platform/real/systems/index.ts';
import { type Command, findRealProgram } from './real-programs.ts';

/** Where the user's programs run, and who sees them. */
export interface ProgramPlace {
  readonly folder: string;
  /** Ends the program, and the call then rejects with its reason. */
  readonly signal: AbortSignal;
  /** Gets all that the program prints. */
  readonly onText?: (text: string) => void;
}

/** The user's own Docker, which has answered. */
export interface RealDocker {
  /** True if Podman is installed under the name docker. */
  readonly isPodman: boolean;
  /** Runs docker or another program. Resolves with its output, and rejects with ProgramError if it fails. */
  run(command: Command, place: ProgramPlace): Promise<string>;
}

/** A program has ended with an error. */
export class ProgramError extends MessageError {
  /** The end of its standard error. */
  readonly errors: string;
  readonly lastLine: string;

  constructor(command: Command, exit: number | string, errors: string) {
    const lastLine = errors.trim().split('\n').at(-1) ?? '';
    super(message('{0} failed ({1}). {2}', command.slice(0, 2).join(' '), exit, lastLine));
    this.errors = errors;
    this.lastLine = lastLine;
  }
}

/** Callers read whole lists, and this is enough for 100,000 images. */
const outputLengthMax = 16 * 1024 * 1024;
const errorsLengthMax = 8192;

/** Rejects unless a real Docker answers, and the other programs are installed. Pass it a `realEnvironment`. */
export async function findDocker(
  environment: NodeJS.ProcessEnv,
  otherPrograms: readonly string[],
  place: ProgramPlace,
): Promise<RealDocker> {
  // A missing kind must not show only after a long build.
  for (const name of ['docker', ...otherPrograms]) findRealProgram(name, environment, platform);

  // No --format, because Podman has other fields than Docker.
  const version = await runProgram(['docker', 'version'], environment, place).catch((error: unknown) => {
    if (!(error instanceof ProgramError)) throw error;
    throw new MessageError(
      message('{0}\n{1}', message('Your Docker does not answer. Start it, and try again.'), error.errors.trim()),
    );
  });
  if (version.includes(labEngineName))
    throw new MessageError(
      message('Your docker uses the lab’s engine. Change {0} or Docker’s context, and restart VS Code.', 'DOCKER_HOST'),
    );
  return { isPodman: version.includes('Podman Engine'), run: (command, at) => runProgram(command, environment, at) };
}

/** The engine that docker would use. It reads only files. Docker: resolveContextName in cli/command/cli.go. */
export function dockerEndpointOf(environment: NodeJS.ProcessEnv, homeFolder: string): string {
  if (environment['DOCKER_HOST']) return environment['DOCKER_HOST'];
  const folder = environment['DOCKER_CONFIG'] || path.join(homeFolder, '.docker');
  const context = environment['DOCKER_CONTEXT'] || textOf(readJson(path.join(folder, 'config.json'))['currentContext']);
  if (context === '' || context === 'default')
    return platform === 'win32' ? 'npipe:////./pipe/docker_engine' : 'unix:///var/run/docker.sock';

  const digest = createHash('sha256').update(context).digest('hex');
  const meta = readJson(path.join(folder, 'contexts', 'meta', digest, 'meta.json'));
  return textOf(fieldsOf(meta, 'Endpoints', 'docker')['Host']) || `context ${context}`;
}

function readJson(file: string): JsonObject {
  try {
    return fieldsOf(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return {}; // docker also goes on without a missing or broken file
  }
}

async function runProgram(
  command: Command,
  env: NodeJS.ProcessEnv,
  { folder, signal, onText }: ProgramPlace,
): Promise<string> {
  signal.throwIfAborted();
  const child = spawn(findRealProgram(command[0], env, platform), command.slice(1), {
    ...processGroups.spawnOptions,
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });
  let output = '';
  let errors = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    errors = (errors + text).slice(-errorsLengthMax);
    onText?.(text);
  });
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    if (output.length < outputLengthMax) output += text;
    onText?.(text);
  });

  const kill = (): unknown => processGroups.signal(child, 'SIGTERM');
  signal.addEventListener('abort', kill);
  try {
    const [code, signalName] = await once(child, 'close', { signal });
    if (code === 0) return output;
    throw new ProgramError(command, code ?? signalName, errors);
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    signal.removeEventListener('abort', kill);
  }
}
