// @module-tag browser-only
import { build } from 'esbuild';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { launchChromiumWithProfile } from '../../scripts/browser.ts';
import { browserOptions } from '../../scripts/site/browser-build.ts';
import { createDeferred } from '../../src/base/index.ts';
import { it as walk } from '../support/window/fixture.ts';
import type { StorageTab } from './site-storage-page.ts';

declare const tab: StorageTab;

/** `launch` starts a browser. All browsers of one test have the same profile. */
const it = walk.extend<{ launch: () => Promise<BrowserContext> }>({
  async launch({ scratch }, use) {
    let context: BrowserContext | undefined;
    await use(async () => {
      context = await launchChromiumWithProfile(path.join(scratch, 'profile'));
      return context;
    });
    await context?.close();
  },
});

it('acknowledged writes survive a killed browser, and the lock of a lab does not', async ({ launch }) => {
  const site = await serveSite();
  const first = await launch();
  const before = await openPage(first, site.url);
  expect(await before.evaluate(() => tab.open(false))).toBe('opened');
  expect(await before.evaluate(async () => [await tab.lock(), await tab.lock()])).toEqual(['ok', 'ELOCKED']);
  const kill = await prepareKill(first);
  await before.evaluate(() => tab.appendLines(30));
  await kill();

  const after = await openPage(await launch(), site.url);
  expect(await after.evaluate(() => tab.open(false))).toBe('opened');
  expect(await after.evaluate(() => tab.read('wal'))).toBe(Array.from({ length: 30 }, (_, n) => `${n}\n`).join(''));
  expect(await after.evaluate(() => tab.listAsMounts())).toEqual([['wal'], ['wal']]);
  expect(await after.evaluate(async () => [await tab.holder(), await tab.lock()])).toEqual([undefined, 'ok']);
  await after.reload();
  expect(await after.evaluate(async () => [await tab.open(false), await tab.lock()])).toEqual(['opened', 'ok']);
});

it('a bind mount is one file for the tab and a container', async ({ launch }) => {
  const page = await openPage(await launch(), (await serveSite()).url);
  expect(await page.evaluate(() => tab.open(false))).toBe('opened');
  expect(await page.evaluate(() => tab.useBindMount())).toEqual(['root user container', 0o600, 999]);
});

it('a tab hands over after its last flush, and a tab that hangs is fenced out', async ({ launch }) => {
  const site = await serveSite();
  const context = await launch();
  const first = await openPage(context, site.url);
  expect(await first.evaluate(async () => [await tab.open(false), await tab.write('a', 1)])).toEqual(['opened', 'ok']);

  const second = await openPage(context, site.url);
  expect(await second.evaluate(() => tab.open(false))).toBe('open-elsewhere');
  expect(await second.evaluate(() => tab.open(true))).toBe('opened');
  expect(await second.evaluate(() => tab.list())).toEqual(['a', 'last-words']);
  expect(await first.evaluate(async () => [await tab.write('b', 1), tab.states()])).toEqual(['EACCES', ['stopped']]);

  const third = await openPage(context, site.url);
  const lateWrite = second.evaluate(() => tab.hangThenWrite());
  const hanging = await site.hanging;
  expect(await third.evaluate(() => tab.open(true, 200))).toBe('opened');
  hanging.end();
  expect(await lateWrite).toBe('EROFS');
  await third.reload();
  expect(await third.evaluate(() => tab.open(false).then(tab.list))).toEqual(['a', 'last-words']);
});

it('a full quota fails a write with ENOSPC, the files still load, and storing goes on with more room', async ({
  launch,
}) => {
  const { url } = await serveSite();
  const context = await launch();
  const page = await openPage(context, url);
  const session = await context.newCDPSession(page);
  await session.send('Storage.overrideQuotaForOrigin', { origin: url, quotaSize: 1_000_000 });

  expect(await page.evaluate(async () => [await tab.open(false), await tab.write('a', 1)])).toEqual(['opened', 'ok']);
  expect(await page.evaluate(() => tab.write('big', 3_000_000))).toBe('ENOSPC');

  // Chromium counts the aborted transaction until it compacts its files, so the quota stays full.
  await page.reload();
  expect(await page.evaluate(() => tab.open(false).then(tab.list))).toEqual(['a']);
  expect(await page.evaluate(() => tab.write('big', 3_000_000))).toBe('ENOSPC');
  await session.send('Storage.overrideQuotaForOrigin', { origin: url, quotaSize: 100_000_000 });
  expect(await page.evaluate(async () => [await tab.write('b', 1), tab.states()])).toEqual(['ok', ['full', 'storing']]);
  await page.reload();
  expect(await page.evaluate(() => tab.open(false).then(tab.list))).toEqual(['a', 'b']);
});

/** Serves the page on the loopback address. `hanging` is the response to /hang, which the test ends. */
async function serveSite() {
  const options = browserOptions({ entryPoints: { page: './test/browser/site-storage-page.ts' }, outdir: '/' });
  const { outputFiles } = await build({ ...options, write: false });
  const scripts = new Map(outputFiles.map((file) => [`/${path.basename(file.path)}`, file.contents]));
  const hanging = createDeferred<ServerResponse>();
  const server = createServer(({ url = '' }, response) => {
    const script = scripts.get(url);
    if (url === '/hang') hanging.resolve(response);
    else if (script) response.setHeader('content-type', 'text/javascript').end(script);
    else response.setHeader('content-type', 'text/html').end('<script type="module" src="/page.js"></script>');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, hanging: hanging.promise };
}

async function openPage(context: BrowserContext, url: string) {
  const page = await context.newPage();
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.goto(url);
  expect(errors).toEqual([]);
  return page;
}

/** Finds the browser's process first, so that the kill itself follows a write at once. IndexedDB runs in that process. */
async function prepareKill(context: BrowserContext): Promise<() => Promise<unknown>> {
  const session = await context.browser()?.newBrowserCDPSession();
  const main = (await session?.send('SystemInfo.getProcessInfo'))?.processInfo.find(({ type }) => type === 'browser');
  if (main === undefined) throw new Error('Chromium does not name its process');
  return () => {
    const closed = context.waitForEvent('close');
    process.kill(main.id, 'SIGKILL');
    return closed;
  };
}
