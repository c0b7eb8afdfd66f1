import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { Page } from 'playwright-core';
import { launchChromium, webviewWith } from '../browser.ts';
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

/** Measures a first visit up to the first app, beside the same VS Code without the extension. */
export async function measureSite(scratch: string): Promise<readonly Row[]> {
  const folder = await buildSite(path.join(scratch, 'site'));
  const vscode = readdirSync(folder).find((name) => name.startsWith('vscode-')) ?? '';
  writeFileSync(path.join(folder, 'peer.html'), formatPeerPage(vscode));
  const site = await serveSite(folder);
  const line = await openLine(site.url);
  const rows: Row[] = [];
  try {
    await visit(line, startFirstApp); // compresses the files
    for (const mbitPerSecond of [Number.POSITIVE_INFINITY, slowLineMbitPerSecond]) {
      line.mbitPerSecond = mbitPerSecond;
      const ours: Visit[] = [];
      const peer: Visit[] = [];
      for (let round = 0; round < rounds; round++) {
        ours.push(await visit(line, startFirstApp));
        peer.push(await visit(line, loadPeer));
      }
      const rowOf = (id: string, key: keyof Visit, unit: string) =>
        costRow(id, middleOf(ours.map((one) => one[key])), unit, middleOf(peer.map((one) => one[key])));
      const isSlow = mbitPerSecond === slowLineMbitPerSecond;
      const where = isSlow ? `at ${mbitPerSecond} Mbit/s` : 'on loopback';
      rows.push(rowOf(`site, ${where}: until the first app is ready; peer: until VS Code has loaded`, 'seconds', 's'));
      if (isSlow) rows.push(rowOf('site: the gzip that this downloads', 'megabytes', 'MB'));
    }
    return rows;
  } finally {
    line.stop();
    site.stop();
  }
}

/** Each visit has a new browser, and so an empty cache. */
async function visit(line: Line, act: (page: Page, url: string) => Promise<void>): Promise<Visit> {
  const browser = await launchChromium();
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 }, locale: 'en-US' });
    line.sentBytes = 0;
    const startMs = performance.now();
    await act(page, line.url);
    return { seconds: (performance.now() - startMs) / 1000, megabytes: line.sentBytes / 1e6 };
  } finally {
    await browser.close();
  }
}

async function startFirstApp(page: Page, url: string): Promise<void> {
  await page.goto(url, { waitUntil: 'commit' });
  const welcome = await webviewWith(page, 'button.start');
  await welcome.locator('button.start').first().click();
  await webviewWith(page, '.summary:has-text("2 of 2")');
}

async function loadPeer(page: Page, url: string): Promise<void> {
  await page.goto(`${url}peer.html`, { waitUntil: 'commit' });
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
  const server = createServer(async ({ url = '/' }, response) => {
    const answer = answers.get(url) ?? (await fetchCompressed(new URL(url, origin)));
    answers.set(url, answer);
    freeAtMs = Math.max(freeAtMs, performance.now()) + (answer.body.length * 8) / (line.mbitPerSecond * 1000);
    await sleep(Math.max(0, freeAtMs - performance.now()));
    line.sentBytes += answer.body.length;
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
