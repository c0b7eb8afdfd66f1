import { execFile, execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';
import { root } from '../../scripts/root.ts';
import { findObstacle, tallyOfObstacle } from '../../scripts/test-editor.ts';
import { needsLinux } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

it.each([
  ['linux', true, false, ['browser', 'extension host', 'window']],
  ['linux', false, false, []],
  ['darwin', false, true, ['extension host']],
  ['win32', true, false, ['browser']],
  ['win32', true, true, ['browser', 'extension host', 'window']],
])('on %s (browser: %s, desktop VS Code: %s) runs %j', (platform, hasBrowser, hasDesktopCode, names) => {
  const means = { platform, hasBrowser, hasDesktopCode };
  const needs = ['browser', 'extension host', 'window'] as const;
  expect(needs.filter((need) => !findObstacle(need, means))).toEqual(names);
});

it('fails without the editor only if CI is set', () => {
  const lines = ['THE EDITOR IS NOT TESTED (first): no browser'];
  expect(tallyOfObstacle('first', 'no browser', {})).toEqual({ passed: 0, failures: [], skips: lines });
  expect(tallyOfObstacle('first', 'no browser', { CI: 'true' })).toEqual({ passed: 0, failures: lines, skips: [] });
});

it.for([
  [0, true],
  [127, false],
])('gives an ordinary user Playwright’s download, which exits with %i: %s', async ([status, works], { skip }) => {
  skip(process.platform !== 'linux' || process.arch !== 'x64', 'the stub has only the archive for Linux on x64');
  const files = ['chrome-linux64/chrome', 'ffmpeg-linux'].map(
    (file) => `--add-virtual-file=${file}:#!/bin/sh\nexit ${status}\n`,
  );
  const zip = execFileSync('git', ['archive', '--format=zip', ...files, 'HEAD:.ci'], { cwd: root });
  const { home, stdout } = await ensureChromiumFrom((_, response) => response.end(zip));
  expect(stdout).toContain(`downloaded to ${home}`);
  expect(stdout.trim().split('\n').at(-1)).toBe(String(works));
});

it('goes on without a browser if its download never ends', needsLinux, async () => {
  const { stdout } = await ensureChromiumFrom(() => undefined, { DOWNLOAD_MINUTES: '0.02' });
  expect(stdout).toMatch(/Playwright did not end within 0.02 minutes.*\nfalse\n/);
});

/** Runs ensureChromium as an ordinary user without a browser, whose downloads this listener answers. */
async function ensureChromiumFrom(listener: RequestListener, variables = {}) {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const home = temporaryFolder();
  const host = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const script = `process.getuid = () => 1000; console.log((await import('./scripts/test-editor.ts')).ensureChromium())`;
  const env = { HOME: home, PATH: home, PLAYWRIGHT_DOWNLOAD_HOST: host, ...variables };
  const { stdout } = await promisify(execFile)(process.execPath, ['-e', script], { cwd: root, env });
  return { home, stdout };
}
