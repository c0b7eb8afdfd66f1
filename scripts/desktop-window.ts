import { spawnSync } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { spawnCommand } from './command.ts';

/** How long VS Code may take to write its lock file. */
const startMsMax = 10_000;

/**
 * Runs `code --wait`, and resolves with its exit code. That command starts VS Code detached, so Ctrl-C does not reach
 * it. On a signal, this function asks it to quit, which ends the lab too. A VS Code that ran before is left alone.
 */
export async function runDesktopWindow(command: string, args: readonly string[], userData: string): Promise<number> {
  // VS Code writes its pid here. After a crash, the old pid stays, and may now be another program's.
  const lock = path.join(userData, 'code.lock');
  const writtenMs = () => statSync(lock, { throwIfNoEntry: false })?.mtimeMs;
  const beforeMs = writtenMs();
  const newPid = () => ([beforeMs, undefined].includes(writtenMs()) ? 0 : Number(readFileSync(lock, 'utf8')));
  const deadline = Date.now() + startMsMax;
  const child = spawnCommand(command, args, { stdio: 'inherit' });
  const exitCode = await new Promise<number | null>((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => resolve(null));
    child.once('exit', resolve);
  });
  if (exitCode !== null) return exitCode;
  while (newPid() === 0 && Date.now() < deadline) await sleep(100);
  const pid = newPid();
  if (pid > 0) askToQuit(pid);
  else console.log('If VS Code is still open, close its window.');
  child.kill();
  return 0;
}

function askToQuit(pid: number): void {
  try {
    // Without /f, taskkill closes the windows, so that VS Code keeps unsaved files.
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid)], { stdio: 'ignore' });
    else process.kill(pid, 'SIGTERM');
  } catch {
    // It has ended already.
  }
}
