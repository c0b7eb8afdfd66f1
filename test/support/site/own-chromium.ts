import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { type Browser, chromium, type Page } from 'playwright-core';
import { onTestFinished } from 'vitest';
import { launchOptions } from '../../../scripts/browser.ts';
import { waitFactor } from '../../../scripts/wait-limits.ts';
import { waitMsMax } from '../window/walk.ts';

/** A Chromium that Playwright has not started, and whose hidden tabs are therefore throttled as a user's are. */
export interface OwnChromium {
  /** Attaches Playwright. Closing `browser` only detaches it. */
  attach(): Promise<{ readonly browser: Browser; readonly page: Page }>;
  /** Sends SIGKILL to all its processes at once, and resolves when the main one has ended. */
  kill(): Promise<void>;
}

/** Example: `DevTools listening on ws://127.0.0.1:41234/devtools/browser/8e3f`. */
const listening = /^DevTools listening on (\S+)/;

/** Starts Chromium with a profile folder and one tab. It is killed when the test ends. Windows has no process groups. */
export async function startOwnChromium(profile: string): Promise<OwnChromium> {
  const { executablePath, args } = launchOptions();
  const own = ['--headless', '--remote-debugging-port=0', '--window-size=1366,900', '--password-store=basic'];
  // Nobody uses the pipe. Chromium ends when it closes, so it does not outlast a test that is killed.
  const all = [...args, ...own, '--remote-debugging-pipe', `--user-data-dir=${profile}`, 'about:blank'];
  const child = spawn(executablePath, all, {
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe', 'pipe', 'pipe'],
  });
  await once(child, 'spawn');
  const exited = once(child, 'exit');
  const kill = async () => {
    if (child.exitCode === null && child.signalCode === null) process.kill(-Number(child.pid), 'SIGKILL');
    await exited;
  };
  onTestFinished(kill);

  const endpoint = await new Promise<string>((resolve, reject) => {
    createInterface(child.stderr as Readable).on('line', (line) => {
      const address = listening.exec(line)?.[1];
      if (address !== undefined) resolve(address);
    });
    exited.then(() => reject(new Error('Chromium has ended before it listened')), reject);
  });
  return { attach: () => attachTo(endpoint), kill };
}

async function attachTo(endpoint: string): ReturnType<OwnChromium['attach']> {
  const timeout = waitMsMax * waitFactor();
  const browser = await chromium.connectOverCDP(endpoint, { noDefaults: true, timeout });
  const [context] = browser.contexts();
  if (context === undefined) throw new Error('Chromium has no profile');
  context.setDefaultTimeout(timeout);
  const pages = context.pages();
  const page = pages.find((one) => one.url() !== 'about:blank') ?? pages[0] ?? (await context.waitForEvent('page'));
  return { browser, page };
}
