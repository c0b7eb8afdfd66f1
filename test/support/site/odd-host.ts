import { once } from 'node:events';
import { readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { gzipSync } from 'node:zlib';
import { onTestFinished } from 'vitest';
import type { Site } from './site-tab.ts';

/** A host in front of a site, with the habits of real ones. A test may change its fields at any time. */
export interface OddHost extends Site {
  /** `refusing` ends each connection. `silent` never answers, like a Wi-Fi that has dropped. */
  connection: 'up' | 'refusing' | 'silent';
  /** S3 answers 403. Cloudflare Pages answers 200 with index.html, unless there is a 404.html. */
  missingStatus: 200 | 403 | 404;
  /** A request for which this is true is refused, so that a cache stays incomplete. */
  refuses(url: string): boolean;
  /** A request for which this is true gets half of its answer, and then nothing. */
  stalls(url: string): boolean;
  /** Redirects `a.html` to `a` and `index.html` to its folder, as Cloudflare Pages does. */
  hidesEndings: boolean;
  /** As CloudFront does, it compresses only files of up to 10 MB. */
  compresses: boolean;
  /** Basic authentication, with any password. `expired` refuses one request, so the browser forgets it, as in a restart. */
  password: 'none' | 'required' | 'expired';
  /** The size of each answer, by path. */
  readonly sent: Map<string, number[]>;
  /** Closes its port. */
  stop(): void;
}

const compressedBytesMax = 10_000_000;

/** Serves a site at another port until the test ends. No answer may be stored in the browser's own cache. */
export async function startOddHost(site: Site): Promise<OddHost> {
  const { origin, pathname: base } = new URL(site.url);
  const answer = async (
    { url = '/', method, headers: { authorization } }: IncomingMessage,
    response: ServerResponse,
  ) => {
    if (host.connection === 'silent') return;
    if (host.connection === 'refusing' || host.refuses(url)) return void response.destroy();
    if (host.password === 'expired' || (host.password === 'required' && authorization === undefined)) {
      host.password = 'required';
      response.writeHead(401, { 'www-authenticate': 'Basic realm="class"' }).end('401 Unauthorized');
      return;
    }
    const { pathname, search } = new URL(url, origin);
    if (host.hidesEndings && pathname.endsWith('.html'))
      return void response.writeHead(308, { location: pathname.replace(/(index)?\.html$/, '') + search }).end();

    let found = await fetch(origin + pathname);
    if (!found.ok && host.hidesEndings) found = await fetch(`${origin}${pathname}.html`);
    if (!found.ok && host.missingStatus !== 200) return void response.writeHead(host.missingStatus).end();
    if (!found.ok) found = await fetch(site.url);
    const bytes = Buffer.from(await found.arrayBuffer());
    const isPacked = host.compresses && bytes.length <= compressedBytesMax;
    const body = isPacked ? gzipSync(bytes, { level: 1 }) : bytes;
    if (method === 'GET') host.sent.set(pathname, [...(host.sent.get(pathname) ?? []), body.length]);
    const headers = { 'content-type': found.headers.get('content-type') ?? '', 'cache-control': 'no-store' };
    response.writeHead(200, { ...headers, ...(isPacked && { 'content-encoding': 'gzip' }) });
    if (host.stalls(url)) response.write(body.subarray(0, body.length / 2));
    else response.end(body);
  };
  const server = createServer((request, response) => answer(request, response).catch(() => response.destroy()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = () => server.close().closeAllConnections();
  onTestFinished(stop);
  const host: OddHost = {
    folder: site.folder,
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`,
    connection: 'up',
    missingStatus: 404,
    password: 'none',
    refuses: () => false,
    stalls: () => false,
    hidesEndings: false,
    compresses: false,
    sent: new Map(),
    stop,
  };
  return host;
}

/** Gives the extension's folder another name, as a new version of the site does. */
export function renameBuild({ folder }: Site, name: string): void {
  const build = readdirSync(folder).find((entry) => entry.startsWith('drydock-')) ?? '';
  renameSync(path.join(folder, build), path.join(folder, name));
  for (const file of [path.join(folder, 'index.html'), path.join(folder, name, 'downloads.json')])
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(build, name));
}
