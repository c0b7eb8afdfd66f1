import { once } from 'node:events';
import http, { createServer, type RequestListener } from 'node:http';
import { syncBuiltinESMExports } from 'node:module';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { readLocalPage } from '../../../../../src/editor/extension/course/scene/local-page.ts';
import { realSockets } from '../../../../../src/platform/real/index.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';

const { clock } = createSimulatedWorld(1);

async function read(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return readLocalPage(
    { clock, sockets: realSockets },
    `http://localhost:${(server.address() as AddressInfo).port}`,
    4,
  );
}

it('follows a redirect, and reads only the start of a page without end', async () => {
  const page = read(({ url }, response) =>
    url === '/' ? response.writeHead(302, { location: '/next' }).end() : response.write(url),
  );
  expect(await page).toBe('/next');
});

it('gives up on a redirect loop', async () => {
  await expect(read((_, response) => response.writeHead(302, { location: '/' }).end())).rejects.toThrow('redirects');
});

it('gives up on a server that does not answer, also where VS Code gives requests its own agent', async () => {
  const { get } = http;
  const patch = (patched: unknown) => {
    Object.assign(http, { get: patched });
    syncBuiltinESMExports();
  };
  patch((url: URL, options: object, listener: never) => get(url, { ...options, agent: new http.Agent() }, listener));
  onTestFinished(() => patch(get));
  await expect(read(() => clock.advance(2000))).rejects.toThrow('does not answer');
});
