import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { findChromium } from './browser.ts';
import { describeSlowDownload, downloadLimit } from './download-limit.ts';
import { root } from './root.ts';
import type { Tally } from './test-tally.ts';

/** What the tests that start the extension can use on this computer. */
export interface EditorMeans {
  readonly platform: string;
  readonly hasBrowser: boolean;
  readonly hasDesktopCode: boolean;
}

/** What a test drives: pages in a browser, a window of VS Code, or only its extension host. */
export type EditorNeed = 'browser' | 'window' | 'extension host';

/** Why the extension host's tests or a walk can't run here. */
export function findObstacle(
  need: EditorNeed,
  { platform, hasBrowser, hasDesktopCode }: EditorMeans,
): string | undefined {
  if (need === 'extension host' && hasDesktopCode) return undefined;
  if (!hasBrowser) return 'no Chromium, Chrome or Edge starts here; install one, or name it in CHROMIUM';
  if (need === 'browser' || platform !== 'win32' || hasDesktopCode) return undefined;
  return 'code-server does not run on Windows; name a desktop VS Code in DESKTOP_CODE';
}

/** A skip, or a failure if CI is set. */
export function tallyOfObstacle(name: string, obstacle: string, env: NodeJS.ProcessEnv): Tally {
  const lines = [`THE EDITOR IS NOT TESTED (${name}): ${obstacle}`];
  return env['CI'] ? { passed: 0, failures: lines, skips: [] } : { passed: 0, failures: [], skips: lines };
}

/** Installs a browser if there is none. True if there is one that starts. */
export function ensureChromium(): boolean {
  if (findChromium() === undefined && process.getuid?.() === 0 && existsSync('/usr/bin/apt-get')) installWithApt();
  if (findChromium() === undefined) downloadWithPlaywright();
  const browser = findChromium();
  // On Linux, a downloaded browser may lack system libraries.
  return browser !== undefined && (process.platform !== 'linux' || spawnSync(browser, ['--version']).status === 0);
}

/** Installs Chromium, a Korean font, and the shells that tests of the terminal use. */
function installWithApt(): void {
  const packages = 'chromium fonts-nanum zsh fish';
  console.log(`There is no Chromium. Installing these system packages with apt-get: ${packages}`);
  const aptGet = (words: string): boolean => download('apt-get', 'apt-get', words.split(' '), 'ignore');
  if (aptGet('update -qq')) aptGet(`install -y -qq --no-install-recommends ${packages}`);
}

function downloadWithPlaywright(): void {
  console.log('There is no Chromium. Playwright downloads one into its cache.');
  const cli = path.join(root, 'node_modules', 'playwright-core', 'cli.js');
  download('Playwright', process.execPath, [cli, 'install', '--no-shell', 'chromium'], 'inherit');
}

/** True if the program has succeeded within the limit. */
function download(name: string, program: string, args: readonly string[], output: 'ignore' | 'inherit'): boolean {
  const { status, signal } = spawnSync(program, args, { ...downloadLimit, stdio: ['ignore', output, 'inherit'] });
  if (signal === downloadLimit.killSignal) console.log(describeSlowDownload(name));
  return status === 0;
}
