import { once } from 'node:events';
import http from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import tls from 'node:tls';
import type { Disposable } from '../../../../base/index.ts';

/** A reverse proxy on 127.0.0.1. */
export interface HostProxy extends Disposable {
  readonly port: number;
}

/**
 * Serves a site such as `https://shop.localhost:8443` as plain HTTP on a free port, for a browser that can't reach that
 * name. Each request goes to the site's port on 127.0.0.1, with the site's name in `Host`. WebSockets pass too.
 */
export async function startHostProxy(site: URL): Promise<HostProxy> {
  const sockets = new Set<Socket>();
  const server = http.createServer((request, response) => {
    const outgoing = sendToSite(site, request);
    outgoing.on('response', (answer) => {
      response.writeHead(answer.statusCode ?? 502, answerHeaders(site, answer.headers));
      response.flushHeaders(); // a stream of events may send its first bytes much later
      pipeline(answer, response, () => undefined); // it closes one side if the other breaks
    });
    outgoing.on('error', (error) => {
      if (response.headersSent) response.destroy();
      else response.writeHead(502, { 'content-type': 'text/plain' }).end(`${site.origin}: ${error.message}\n`);
    });
    response.on('close', () => outgoing.destroy());
    request.pipe(outgoing);
  });
  server.on('upgrade', (request, browser, head) => passUpgrade(site, request, browser, head));
  server.on('connection', (socket) => {
    sockets.add(socket);
    socket.on('close', () => sockets.delete(socket));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    dispose() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Starts a browser's request to the site's port on 127.0.0.1, under the site's name. The caller sends the body. */
export function sendToSite(
  site: URL,
  { method, url, headers }: Pick<http.IncomingMessage, 'method' | 'url' | 'headers'>,
): http.ClientRequest {
  const hasTls = site.protocol === 'https:';
  const address = { host: '127.0.0.1', port: Number(site.port || (hasTls ? 443 : 80)) };
  // Apps compare Origin with Host. The origin of another page stays as it is, so that they still refuse it.
  const isSameOrigin = headers.origin?.replace(/^https?:\/\//, '') === headers.host;
  // Not http.request, which VS Code replaces by one that may use the user's proxy.
  return new http.ClientRequest({
    method,
    path: url,
    headers: { ...headers, host: site.host, ...(isSameOrigin ? { origin: site.origin } : {}) },
    // The certificate is the learner's, mostly self-signed, and the connection stays on this computer.
    createConnection: () =>
      hasTls ? tls.connect({ ...address, servername: site.hostname, rejectUnauthorized: false }) : connect(address),
  });
}

/** Keeps redirects and cookies on the proxy, whose name the site does not know. */
function answerHeaders(site: URL, headers: http.IncomingHttpHeaders): http.OutgoingHttpHeaders {
  const { location, 'set-cookie': cookies } = headers;
  const target = location !== undefined && URL.canParse(location) ? new URL(location) : undefined;
  return {
    ...headers,
    ...(target?.origin === site.origin
      ? { location: target.pathname.replace(/^\/+/, '/') + target.search + target.hash }
      : {}),
    ...(cookies && {
      'set-cookie': cookies.map((cookie) => cookie.replace(/;\s*(domain=[^;]*|secure\s*(?=;|$))/gi, '')),
    }),
  };
}

function passUpgrade(site: URL, request: http.IncomingMessage, browser: Duplex, head: Buffer): void {
  const outgoing = sendToSite(site, request);
  const statusLine = ({ statusCode, statusMessage }: http.IncomingMessage) => `HTTP/1.1 ${statusCode} ${statusMessage}`;
  browser.on('error', () => undefined).on('close', () => outgoing.destroy());
  outgoing.on('error', () => browser.destroy());
  outgoing.on('response', (refusal) => {
    refusal.resume();
    browser.end(`${statusLine(refusal)}\r\nConnection: close\r\n\r\n`);
  });
  outgoing.on('upgrade', (answer, socket, answerHead) => {
    const lines = answer.rawHeaders.map((word, index) => (index % 2 === 0 ? `${word}: ` : `${word}\r\n`));
    browser.write(`${statusLine(answer)}\r\n${lines.join('')}\r\n`, 'latin1');
    browser.write(answerHead);
    socket.write(head);
    pipeline(browser, socket, browser, () => undefined);
  });
  outgoing.end();
}
