import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { expect } from 'vitest';

/** Starts a process that can take a folder: see hold-lock.ts. */
export async function startHolder(): Promise<ChildProcess> {
  const child = fork(path.join(import.meta.dirname, 'hold-lock.ts'), {
    execArgv: ['--disable-warning=ExperimentalWarning'],
  });
  await once(child, 'message');
  return child;
}

/** What a process answers that is told to take a folder. */
export async function askFor(child: ChildProcess, folder: string): Promise<unknown> {
  child.send(folder);
  return ((await once(child, 'message')) as unknown[])[0];
}

export async function killHolder(child: ChildProcess): Promise<void> {
  const exited = once(child, 'exit');
  child.kill('SIGKILL');
  await exited;
}

/** Again and again, two processes want a folder at the same moment, whose last holder was killed. */
export async function startTwice(folder: string, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    const both = await Promise.all([startHolder(), startHolder()]);
    const answers = await Promise.all(both.map((child) => askFor(child, folder)));
    const refusal = expect.stringMatching(/ is in use by /) as string;
    expect(answers.toSorted((a, b) => Number(b === 'mine') - Number(a === 'mine'))).toEqual(['mine', refusal]);
    await Promise.all(both.map(killHolder));
  }
}
