#!/usr/bin/env node
/*
 * Stands in for the desktop `code` executable where there is none: @vscode/test-electron starts it with
 * --extensionDevelopmentPath=… --extensionTestsPath=… [folder], and it runs that suite in code-server's real extension host.
 */
import { mkdtempSync, openSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { format } from 'node:util';
import { launchChromium, plainFiles } from '../../scripts/browser.ts';
import { ensureCodeServer, startCodeServer } from '../../scripts/code-server.ts';
import { createDeferred } from '../../src/base/index.ts';
import { quietSettings } from '../support/window/walk.ts';

/** Each test has a shorter limit and prints its result, so a longer silence is a hang. The suite has no limit. */
const silenceMsMax = 300_000;
/** What the workbench itself logs there. */
const noise =
  /^(Resolv|Creating a socket|\[|Updating additional|Timed out waiting for auth|getaddrinfo|Ignoring|Error fetching|Failed to fetch|rejected promise|Cannot find module '.*watchdog')/;

const options = new Map<string, string>();
let folder: string | undefined;
for (const arg of process.argv.slice(2)) {
  const [, name, value] = /^--([^=]+)=(.*)$/.exec(arg) ?? [];
  if (name !== undefined && value !== undefined) options.set(name, value);
  else if (!arg.startsWith('-')) folder = path.resolve(arg);
}
const scratch = mkdtempSync(path.join(tmpdir(), 'dd-')); // a unix socket lives below it, so that its name must be short
const server = await ensureCodeServer(console.error);
const running = await startCodeServer(server, {
  userDataFolder: path.join(scratch, 'ud'),
  extensionsFolder: path.join(scratch, 'ex'),
  logFile: openSync(path.join(scratch, 'log'), 'w'),
  settings: quietSettings,
  extraArgs: ['--disable-workspace-trust', '--vscode-option', 'enable-smoke-test-driver'],
});
const browser = await launchChromium();
let exitCode = 1;
try {
  const page = await (await browser.newContext({ viewport: { width: 1280, height: 800 }, ...plainFiles })).newPage();
  const exit = createDeferred<number>();
  const watchdog = setTimeout(() => {
    console.error(`the suite has printed nothing for ${silenceMsMax} ms`);
    exit.resolve(124);
  }, silenceMsMax);
  await page.exposeFunction('codeAutomationExit', exit.resolve);
  await page.exposeFunction('codeAutomationLog', (type: string, args: unknown[]) => {
    const line = format(...args);
    if (noise.test(line) || line.includes('Could not locate the bindings file')) return;
    (type === 'error' ? process.stderr : process.stdout).write(`${line}\n`);
    if (type === 'log') watchdog.refresh(); // VS Code's own warnings may go on during a hang
  });
  const remote = (file: string) => `vscode-remote://${running.host}${encodeURI(path.resolve(file))}`;
  const payload = ['extensionDevelopmentPath', 'extensionTestsPath'].map((name) => [
    name,
    remote(options.get(name) ?? ''),
  ]);
  const query = new URLSearchParams(folder === undefined ? { ew: 'true' } : { folder });
  query.set('payload', JSON.stringify([...payload, ['skipWelcome', 'true'], ['skipReleaseNotes', 'true']]));
  await page.goto(`${running.url}?${query}`, { waitUntil: 'commit' });
  exitCode = await exit.promise;
} finally {
  await browser.close();
  await running.stop();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
}
process.exit(exitCode);
