import { once } from 'node:events';
import { readFile, stat } from 'node:fs/promises';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.txt': 'text/plain; charset=utf-8',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.png': 'image/png',
  '.wasm': 'application/wasm',
};

/** Where the site is served. */
export interface SiteAddress {
  /** Default: any free one. */
  readonly port?: number;
  /** With a slash at both ends. Default: `/`. */
  readonly basePath?: string;
}

/** Serves a folder on 127.0.0.1 as a plain host does, without any special header. */
export async function serveSite(
  folder: string,
  { port = 0, basePath = '/' }: SiteAddress = {},
): Promise<{ readonly url: string; stop(): void }> {
  const answer = async ({ url = '/', headers }: IncomingMessage, response: ServerResponse) => {
    const wanted = decodeURIComponent(new URL(url, 'http://host').pathname).replace(/\/$/, '/index.html');
    const file = path.join(folder, wanted.slice(basePath.length));
    if (!wanted.startsWith(basePath) || !file.startsWith(folder + path.sep)) return response.writeHead(404).end();
    const etag = `"${(await stat(file)).mtimeMs}"`;
    if (headers['if-none-match'] === etag) return response.writeHead(304).end();
    const body = await readFile(file);
    const type = types[path.extname(file)] ?? 'application/octet-stream';
    return response.writeHead(200, { 'content-type': type, etag }).end(body);
  };
  const server = createServer((request, response) =>
    answer(request, response).catch(() => response.writeHead(404).end()),
  );
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}${basePath}`,
    stop: () => server.close().closeAllConnections(),
  };
}
