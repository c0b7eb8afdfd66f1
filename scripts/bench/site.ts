import { once } from 'node:events';
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { launchChromiumWithProfile, webviewWith } from '../browser.ts';
import { buildSite } from '../site/build-site.ts';
import { serveSite } from '../site/serve.ts';
import { costRow, middleOf, type Row } from './row.ts';

const rounds = Number(process.env['ROUNDS'] ?? 5);
const slowLineMbitPerSecond = 10;

/** A host that compresses, behind a line that all requests share. */
interface Line {
  readonly url: string;
  mbitPerSecond: number;
  sentBytes: number;
  stop(): void;
}

interface Visit {
  readonly seconds: number;
  readonly megabytes: number;
}

/** Measures a first visit up to the first app, beside the same VS Code without the extension, and a returning one. */
export async function measureSite(scratch: string): Promise<readonly Row[]> {
  const folder = await buildSite(path.join(scratch, 'site'));
  const vscode = readdirSync(folder).find((name) => name.startsWith('vscode-')) ?? '';
  writeFileSync(path.join(folder, 'peer.html'), formatPeerPage(vscode));
  const site = await serveSite(folder);
  const line = await openLine(site.url);
  const rows: Row[] = [];
  try {
    const newProfile = () => mkdtempSync(path.join(scratch, 'profile-'));
    await visit(line, newProfile(), startFirstApp, untilOffline); // compresses the files
    for (const mbitPerSecond of [Number.POSITIVE_INFINITY, slowLineMbitPerSecond]) {
      line.mbitPerSecond = mbitPerSecond;
      const isSlow = mbitPerSecond === slowLineMbitPerSecond;
      const ours: Visit[] = [];
      const returning: Visit[] = [];
      const peer: Visit[] = [];
      for (let round = 0; round < rounds; round++) {
        const profile = newProfile();
        ours.push(await visit(line, profile, startFirstApp, isSlow ? untilOffline : undefined));
        if (isSlow) returning.push(await visit(line, profile, returnToFirstApp));
        peer.push(await visit(line, newProfile(), loadPeer));
      }
      const rowOf = (id: string, key: keyof Visit, unit: string, [own, other] = [ours, peer]) =>
        costRow(id, middleOf(own.map((one) => one[key])), unit, middleOf(other.map((one) => one[key])));
      const where = isSlow ? `at ${mbitPerSecond} Mbit/s` : 'on loopback';
      rows.push(rowOf(`site, ${where}: until the first app is ready; peer: until VS Code has loaded`, 'seconds', 's'));
      if (!isSlow) continue;
      rows.push(rowOf('site: the gzip that this downloads', 'megabytes', 'MB'));
      rows.push(rowOf(`site, ${where}: a returning visit; peer: the first`, 'seconds', 's', [returning, ours]));
    }
    return rows;
  } finally {
    line.stop();
    site.stop();
  }
}

/** Each visit has a new browser. `stay` is not measured. */
async function visit(
  line: Line,
  profile: string,
  act: (page: Page, url: string) => Promise<void>,
  stay?: (page: Page) => Promise<void>,
): Promise<Visit> {
  const context = await launchChromiumWithProfile(profile);
  try {
    const page = await context.newPage();
    await page.setViewportSize({ width: 1366, height: 768 });
    line.sentBytes = 0;
    const startMs = performance.now();
    await act(page, `${line.url}?lang=en`);
    const measured = { seconds: (performance.now() - startMs) / 1000, megabytes: line.sentBytes / 1e6 };
    await stay?.(page);
    return measured;
  } finally {
    await context.close();
  }
}

const untilOffline = (page: Page): Promise<void> => page.getByText('Works offline').waitFor({ timeout: 120_000 });

/** The pods are stored as ready, so this waits until both have started again. */
async function returnToFirstApp(page: Page, url: string): Promise<void> {
  await page.goto(url, { waitUntil: 'commit' });
  const graph = await webviewWith(page, '.summary');
  await graph
    .locator('.pod', { hasText: /READY 1\/1.*1 restart/ })
    .nth(1)
    .waitFor();
}

async function startFirstApp(page: Page, url: string): Promise<void> {
  await page.goto(url, { waitUntil: 'commit' });
  const welcome = await webviewWith(page, 'button.start');
  await welcome.locator('button.start').first().click();
  await webviewWith(page, '.summary:has-text("2 of 2")');
}

async function loadPeer(page: Page, url: string): Promise<void> {
  await page.goto(new URL('peer.html', url).href, { waitUntil: 'commit' });
  await page.waitForFunction("performance.getEntriesByName('code/LifecyclePhase/Restored').length > 0");
}

/** The site's VS Code in an empty window. */
function formatPeerPage(vscode: string): string {
  const main = `./${vscode}/editor/vs/code/browser/workbench/workbench`;
  return `<!DOCTYPE html><meta charset="utf-8">
<link rel="stylesheet" href="${main}.css"><link rel="modulepreload" href="${main}.js">
<body><script type="module">
  const folder = new URL('${vscode}', location).href;
  globalThis._VSCODE_FILE_ROOT = folder + '/editor/';
  await import(folder + '/editor/nls.messages.js');
  (await import('${main}.js')).create(document.body, {
    productConfiguration: { webEndpointUrlTemplate: folder, extensionsGallery: null, enableTelemetry: false },
    configurationDefaults: { 'workbench.startupEditor': 'none', 'chat.disableAIFeatures': true },
    userDataPath: '/user',
    isEnabledFileDownloads: true,
    isEnabledFileUploads: true,
    isEnabledCoderGettingStarted: false,
  });
</script>`;
}

async function openLine(origin: string): Promise<Line> {
  const answers = new Map<string, { status: number; type: string; body: Buffer }>();
  let freeAtMs = 0;
  const server = createServer(async ({ url = '/', method }, response) => {
    const answer = answers.get(url) ?? (await fetchCompressed(new URL(url, origin)));
    answers.set(url, answer);
    const bytes = method === 'HEAD' ? 0 : answer.body.length;
    freeAtMs = Math.max(freeAtMs, performance.now()) + (bytes * 8) / (line.mbitPerSecond * 1000);
    await sleep(Math.max(0, freeAtMs - performance.now()));
    line.sentBytes += bytes;
    const headers = { 'content-type': answer.type, 'content-encoding': 'gzip', 'cache-control': 'max-age=600' };
    response.writeHead(answer.status, headers).end(answer.body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const line: Line = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    mbitPerSecond: Number.POSITIVE_INFINITY,
    sentBytes: 0,
    stop: () => server.close().closeAllConnections(),
  };
  return line;
}

async function fetchCompressed(url: URL): Promise<{ status: number; type: string; body: Buffer }> {
  const answer = await fetch(url);
  return {
    status: answer.status,
    type: answer.headers.get('content-type') ?? '',
    body: gzipSync(await answer.arrayBuffer()),
  };
}
