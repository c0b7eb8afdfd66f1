import { type ChildProcess, spawn, type SpawnOptions } from 'node:child_process';
import { rmSync } from 'node:fs';
import path from 'node:path';
import { root } from './root.ts';
import { type ExitStatus, type Tally, tallyArguments, tallyOfMocha, tallyOfVitest } from './test-tally.ts';

let vitestCount = 0;

/** Runs vitest with these arguments. `onSpawn` gets its process, whose output is not piped unless the options say so. */
export async function runVitest(
  name: string,
  args: readonly string[],
  options: SpawnOptions = {},
  onSpawn?: (child: ChildProcess) => void,
): Promise<Tally> {
  const tallyFile = path.join(root, '.vscode-test', `tally-${process.pid}-${++vitestCount}.json`);
  const vitest = [
    path.join(root, 'node_modules', 'vitest', 'vitest.mjs'),
    'run',
    ...args,
    ...tallyArguments(tallyFile),
  ];
  const child = spawn(process.execPath, vitest, { cwd: root, stdio: 'inherit', ...options });
  onSpawn?.(child);
  const status = await exitStatusOf(child);
  const tally = tallyOfVitest(name, tallyFile, options.signal?.aborted ? 'an interruption' : status);
  rmSync(tallyFile, { force: true });
  return tally;
}

/** The program that runs Mocha inside VS Code, where vitest can't run. */
export const extensionHostScript = 'test/extension-host/run.ts';

/** Runs the extension host's tests; with words as `args`, those that have them in their names. */
export async function runExtensionHost(
  name: string,
  args: readonly string[],
  options: SpawnOptions = {},
): Promise<Tally> {
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', extensionHostScript, ...args], {
    ...options,
    cwd: root,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const printed = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    child[stream].setEncoding('utf8').on('data', (chunk: string) => {
      printed[stream] += chunk;
      process[stream].write(chunk);
    });
  const status = await exitStatusOf(child);
  return tallyOfMocha(name, printed.stdout, printed.stderr, status);
}

/** Waits for the rest of the output too, but not for long: a program that the child has left behind may hold its pipes. */
function exitStatusOf(child: ChildProcess): Promise<ExitStatus> {
  return new Promise((resolve) => {
    const end = () => resolve(child.exitCode ?? String(child.signalCode));
    child.once('error', ({ message }) => resolve(message));
    child.once('close', end).once('exit', () => setTimeout(end, 2000));
  });
}
