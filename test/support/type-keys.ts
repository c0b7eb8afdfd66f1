import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';

const commandMsMax = 120_000;
/** A program may show its prompt a moment before it reads keys. */
const pauseMs = 500;

/** Wait for a text on the screen, then type keys. */
export type Exchange = readonly [shown: string, keys: string];

/** Starts a shell command in a pseudo-terminal, by util-linux' `script`. */
export function spawnInTty(command: string, env: NodeJS.ProcessEnv): ChildProcessWithoutNullStreams {
  return spawn('script', ['-qec', `stty cols 200 rows 50; ${command}`, '/dev/null'], {
    env: { TERM: 'xterm', LANG: 'C.UTF-8', ...env },
    timeout: commandMsMax,
  });
}

/**
 * Runs a shell command in a pseudo-terminal, and answers it. Resolves with all that it has
 * printed, including control sequences, when it has ended.
 */
export async function typeKeys(
  command: string,
  env: NodeJS.ProcessEnv,
  dialogue: readonly Exchange[],
): Promise<string> {
  const child = spawnInTty(command, env);
  const closed = once(child, 'close');
  let output = '';
  child.stdin.on('error', () => undefined); // the command has ended early, which its output shows
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    output += text;
    if (text.includes('\x1b[6n')) child.stdin.write('\x1b[1;1R'); // PowerShell asks where the cursor is
  });
  let answered = 0;
  for (const [shown, keys] of dialogue) {
    const isRunning = () => child.exitCode === null && child.signalCode === null;
    while (isRunning() && !stripVTControlCharacters(output.slice(answered)).includes(shown)) await sleep(50);
    await sleep(pauseMs);
    answered = output.length;
    child.stdin.write(keys);
  }
  await closed;
  return output;
}
