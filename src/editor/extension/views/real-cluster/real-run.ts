import { spawn } from 'node:child_process';
import { once } from 'node:events';
import * as vscode from 'vscode';
import { labEngineName, messageOf } from '../../../../base/index.ts';
import { platform, processGroups } from '../../../../platform/real/systems/index.ts';
import { RunTerminal } from '../terminal/run-terminal.ts';
import { t } from '../../ui/l10n.ts';
import { type Command, findRealProgram, realEnvironment } from './real-programs.ts';

/** One run of the user's real programs, in a terminal of its own. */
export interface RealRun {
  /** Aborts at Ctrl-C, and when the terminal is closed. */
  readonly signal: AbortSignal;
  print(line: string): void;
  /** Rejects unless a real Docker answers, and the other programs are installed. */
  findDocker(folder: string, otherPrograms?: readonly string[]): Promise<RealDocker>;
}

/** The user's own Docker, which has answered. */
export interface RealDocker {
  /** True if Podman is installed under the name docker. */
  readonly isPodman: boolean;
  /** Runs docker or another program in the project's folder. Resolves with its output, and rejects if it fails. */
  run(command: Command): Promise<string>;
}

/** Callers read whole lists, and this is enough for 100,000 images. The terminal also shows what comes after it. */
const outputLengthMax = 16 * 1024 * 1024;

let last: { readonly terminal: RunTerminal; isRunning: boolean } | undefined;

/** Does some work in view. The terminal stays open until the next run, and shows the error if the work rejects. */
export async function inRunTerminal<T>(name: string, work: (run: RealRun) => Promise<T>): Promise<T> {
  if (last?.isRunning) {
    last.terminal.show();
    throw new Error(t('The last run has not ended. Wait for it, or press Ctrl-C in its terminal.'));
  }
  last?.terminal.dispose();

  const stopping = new AbortController();
  const { signal } = stopping;
  const stop = () => stopping.abort(new vscode.CancellationError());
  const terminal = new RunTerminal(name, stop);
  terminal.show();
  const current = { terminal, isRunning: true };
  last = current;
  process.once('exit', stop);
  try {
    return await work({
      signal,
      print: (line) => terminal.print(line),
      findDocker: (folder, otherPrograms = []) => findDocker(otherPrograms, { folder, terminal, signal }),
    });
  } catch (error) {
    const isReported = error instanceof vscode.CancellationError;
    if (!isReported) terminal.printError(messageOf(error));
    terminal.print(t('Stopped. The remaining steps were not run.'));
    throw error;
  } finally {
    process.off('exit', stop);
    current.isRunning = false;
  }
}

interface RunOptions {
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly terminal: RunTerminal;
}

async function findDocker(otherPrograms: readonly string[], options: RunOptions): Promise<RealDocker> {
  const environment = realEnvironment(process.env, platform);
  // A missing kind must not show only after a long build.
  for (const name of ['docker', ...otherPrograms]) findRealProgram(name, environment, platform);

  // No --format, because Podman has other fields than Docker.
  const engine = await runCommand(['docker', 'version'], environment, options);
  if (engine.exit !== 0) throw new Error(t('Your Docker does not answer. Start it, and try again.'));
  if (engine.output.includes(labEngineName))
    throw new Error(
      t('Your docker uses the lab’s engine. Change {0} or Docker’s context, and restart VS Code.', 'DOCKER_HOST'),
    );

  return {
    isPodman: engine.output.includes('Podman Engine'),
    async run(command) {
      const { exit, output } = await runCommand(command, environment, options);
      if (exit === 0) return output;
      throw new Error(t('{0} failed ({1}). The terminal shows why.', command.slice(0, 2).join(' '), exit));
    },
  };
}

/** exit: the exit code, or the name of a signal. */
async function runCommand(
  command: Command,
  env: NodeJS.ProcessEnv,
  { folder, signal, terminal }: RunOptions,
): Promise<{ exit: number | string; output: string }> {
  signal.throwIfAborted();
  terminal.printCommand(command);
  const child = spawn(findRealProgram(command[0], env, platform), command.slice(1), {
    ...processGroups.spawnOptions,
    cwd: folder,
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });
  let output = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => terminal.write(text));
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    if (output.length < outputLengthMax) output += text;
    terminal.write(text);
  });

  const kill = () => processGroups.signal(child, 'SIGTERM');
  signal.addEventListener('abort', kill);
  try {
    const [code, signalName] = await once(child, 'close', { signal });
    return { exit: code ?? signalName, output };
  } catch (error) {
    throw signal.aborted ? signal.reason : error;
  } finally {
    signal.removeEventListener('abort', kill);
  }
}
