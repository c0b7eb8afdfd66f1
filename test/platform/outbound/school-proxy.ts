import { once } from 'node:events';
import http from 'node:http';
import https from 'node:https';
import type { AddressInfo } from 'node:net';
import { makeCertificate, makeKey } from '../../../src/platform/real/certificates.ts';

/** As a user would paste it into an address, without escapes. */
export const login: string = 'kim:12#se/cr%et';

/**
 * A proxy on loopback that needs a login, allows CONNECT only to port 443 as Squid does, and ends TLS with its own
 * certificate. It dials nothing: `answer` plays every server.
 */
export async function startSchoolProxy(answer: http.RequestListener) {
  const key = await makeKey();
  const alternativeNames = ['files.test', '1files.test', '127.0.0.1'];
  const cert = makeCertificate({ keyPem: key, subject: [['CN', 'School']], alternativeNames, days: 1 });
  const hasLogin = ({ headers }: http.IncomingMessage) => headers['proxy-authorization'] === `Basic ${btoa(login)}`;
  const inside = https.createServer({ key, cert }, (request, response) =>
    hasLogin(request) ? response.writeHead(400).end() : answer(request, response),
  );
  const servers: http.Server[] = [http.createServer(), https.createServer({ key, cert })];
  for (const server of servers) {
    server.on('request', (request, response) => {
      if (hasLogin(request) && request.url?.startsWith('http://files.test/')) answer(request, response);
      else response.writeHead(hasLogin(request) ? 403 : 407).end();
    });
    server.on('connect', (request, socket) => {
      socket.on('error', () => undefined);
      const status = hasLogin(request) ? (/^1?files\.test:443$/.test(request.url ?? '') ? 200 : 403) : 407;
      socket.write(`HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\n\r\n`);
      if (status === 200) inside.emit('connection', socket);
      else socket.end();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
  }
  const [host = '', tlsHost = ''] = servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`);
  return { host, tlsHost, cert, close: () => servers.map((server) => server.close()) };
}
