import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { describe, expect, it, onTestFinished } from 'vitest';
import { WebSocket, WebSocketServer } from 'ws';
import { type BrowserPlace, createBrowserUrls } from '../../../../../src/editor/extension/views/objects/browser-url.ts';
import { createTls } from '../../../../../src/platform/real/tls.ts';

const remote: BrowserPlace = { isRemote: true, platform: 'linux', release: '6.1.0' };

function urlsFor(place: BrowserPlace) {
  const urls = createBrowserUrls(place);
  onTestFinished(() => urls.dispose());
  return urls;
}

async function listen(server: http.Server): Promise<number> {
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return (server.address() as AddressInfo).port;
}

describe('Open in Browser', () => {
  it.each([
    ['on Windows', { isRemote: false, platform: 'win32', release: '10.0.22631' }, false],
    ['on macOS 26', { isRemote: false, platform: 'darwin', release: '25.0.0' }, false],
    ['on macOS 15', { isRemote: false, platform: 'darwin', release: '24.6.0' }, true],
    ['in a remote window', remote, true],
  ] as const)('reaches shop.localhost %s', async (_, place, isProxied) => {
    const urls = urlsFor(place);
    const url = await urls.urlOf('shop.localhost:30080/api');
    expect(url).toMatch(isProxied ? /^http:\/\/127\.0\.0\.1:\d+\/api$/ : /^http:\/\/shop\.localhost:30080\/api$/);
    expect(await urls.urlOf('shop.localhost:30080')).toBe(url.replace(/api$/, ''));
    expect(await urls.urlOf('localhost:30080')).toBe('http://localhost:30080/');
  });

  it("sends the site's name, and keeps its redirects and cookies on the proxy", async () => {
    const port = await listen(
      http.createServer(async (request, response) => {
        const { host, origin } = request.headers;
        response.writeHead(303, {
          location: request.url === '/away' ? 'https://example.test/a' : `http://${host}/cart?a=1`,
          'set-cookie': ['id=1; Domain=shop.localhost; Secure; Path=/'],
        });
        response.end(`${request.method} ${host}${request.url} ${origin} ${await text(request)}`);
      }),
    );
    const site = `shop.localhost:${port}`;
    const url = await urlsFor(remote).urlOf(site);
    const post = (path: string, origin: string) =>
      fetch(url + path, { method: 'POST', body: '책', redirect: 'manual', headers: { origin } });
    const own = await post('pay?b', new URL(url).origin);
    expect([own.status, own.headers.get('location'), own.headers.get('set-cookie'), await own.text()]).toEqual([
      303,
      '/cart?a=1',
      'id=1; Path=/',
      `POST ${site}/pay?b http://${site} 책`,
    ]);
    const foreign = await post('away', 'https://other.test');
    expect([foreign.headers.get('location'), await foreign.text()]).toEqual([
      'https://example.test/a',
      `POST ${site}/away https://other.test 책`,
    ]);
  });

  it('reaches a site with TLS, and its WebSockets', async () => {
    const tls = createTls();
    const key = await tls.makeKey();
    const cert = tls.makeCertificate({ keyPem: key, subject: [['CN', 'shop']], alternativeNames: [], days: 1 });
    const server = https.createServer({ key, cert }, ({ socket }, response) =>
      response.end((socket as TLSSocket).servername),
    );
    new WebSocketServer({ server, path: '/chat' }).on('connection', (socket, { headers }) =>
      socket.on('message', (message) => socket.send(`${message} from ${headers.host}`)),
    );
    const site = `shop.localhost:${await listen(server)}`;
    const url = await urlsFor(remote).urlOf(`https://${site}`);
    expect(await (await fetch(url)).text()).toBe('shop.localhost');
    const socket = new WebSocket(`${url}chat`);
    await once(socket, 'open');
    socket.send('hello');
    expect(String((await once(socket, 'message'))[0])).toBe(`hello from ${site}`);
    socket.terminate();
    await expect(once(new WebSocket(`${url}other`), 'open')).rejects.toThrow('Unexpected server response: 400');
  });

  it('answers 502 when the site hangs up, and stops listening when it is disposed', async () => {
    const port = await listen(http.createServer(({ socket }) => socket.destroy()));
    const urls = urlsFor(remote);
    const url = await urls.urlOf(`shop.localhost:${port}`);
    const answer = await fetch(url);
    expect([answer.status, await answer.text()]).toEqual([502, `http://shop.localhost:${port}: socket hang up\n`]);
    urls.dispose();
    await expect(fetch(url)).rejects.toThrow('fetch failed');
  });
});
