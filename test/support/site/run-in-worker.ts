import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import type { Browser } from 'playwright-core';

/** A Worker that takes longer hangs. */
const runMsMax = 900_000;

/** Starts a bundle of a folder in a Worker of a new tab, and prints its log. Resolves with the first message that it posts. */
export async function runInWorker(browser: Browser, folder: string, bundle: string): Promise<unknown> {
  const server = await serveFolder(folder);
  const page = await browser.newPage();
  try {
    page.on('console', (line) => console.log(line.text()));
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
    return await page.evaluate(`new Promise((resolve, reject) => {
      const worker = new Worker(${JSON.stringify(bundle)}, { type: 'module' });
      worker.onmessage = ({ data }) => resolve(data);
      worker.onerror = ({ message, lineno }) => reject(new Error(message + ' at line ' + lineno));
      setTimeout(() => reject(new Error('the Worker has not answered')), ${runMsMax});
    })`);
  } finally {
    await page.close();
    server.close();
  }
}

/** A static host without special headers. `/` is an empty page. */
async function serveFolder(folder: string): Promise<Server> {
  const server = createServer(async ({ url = '/' }, response) => {
    const name = path.posix.basename(new URL(url, 'http://host').pathname);
    const isEmpty = name === '' || name === 'favicon.ico';
    const body = isEmpty ? '' : await readFile(path.join(folder, name)).catch(() => undefined);
    const type = name.endsWith('.js') ? 'text/javascript' : 'text/html';
    response.writeHead(body === undefined ? 404 : 200, { 'content-type': `${type}; charset=utf-8` }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}
