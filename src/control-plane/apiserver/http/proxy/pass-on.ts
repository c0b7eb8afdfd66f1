// What both proxies do: the one to pods and Services, and the one to aggregated servers.
import type { ClientRequest, IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Exchange, ResponseHeaders } from '../exchange.ts';

/** These headers belong to one connection, not to the message. RFC 9110 §7.6.1. */
const hopByHop = new Set([
  'connection',
  'keep-alive',
  'proxy-connection',
  'proxy-authenticate',
  'proxy-authorization',
  'te',
  'trailer',
  'transfer-encoding',
  'upgrade',
  'http2-settings',
]);

/** The client's headers, without its credentials and without those for its own connection. */
export function requestHeaders(exchange: Exchange, host: string, path: string): OutgoingHttpHeaders {
  const headers: OutgoingHttpHeaders = {};
  const upgrading = exchange.upgrade !== undefined;
  for (const [name, value] of Object.entries(exchange.headers)) {
    if (name.startsWith(':') || name === 'authorization' || name.startsWith('impersonate-') || value === undefined)
      continue;
    if (hopByHop.has(name) && !(upgrading && (name === 'upgrade' || name === 'connection'))) continue;
    headers[name] = value;
  }
  const before = headers['x-forwarded-for'];
  headers['host'] = host;
  headers['x-forwarded-for'] = typeof before === 'string' ? `${before}, 127.0.0.1` : '127.0.0.1';
  headers['x-forwarded-uri'] = path;
  return headers;
}

/** Sends the client's body, if its request can have one, and ends the request. */
export function sendBody(exchange: Exchange, outgoing: ClientRequest): void {
  if (exchange.upgrade !== undefined || exchange.method === 'GET' || exchange.method === 'HEAD') outgoing.end();
  else exchange.body.pipe(outgoing);
}

/** Passes the answer on to the client. Resolves when one side has ended it. */
export async function passAnswer(
  exchange: Exchange,
  response: IncomingMessage,
  headers: ResponseHeaders,
): Promise<void> {
  const code = response.statusCode ?? 502;
  const body = exchange.respondStream(code, headers);
  if (exchange.method === 'HEAD' || code === 204 || code === 304) {
    response.resume();
    body.end();
    return;
  }
  response.pipe(body);
  response.on('aborted', () => exchange.destroy());
  await new Promise<void>((resolve) => {
    const stop = () => {
      response.destroy();
      resolve();
    };
    body.once('close', stop).on('error', stop);
    response.once('end', resolve);
  });
}

/** The answer's headers, without those for its own connection. */
export function responseHeaders(response: IncomingMessage): ResponseHeaders {
  const headers: ResponseHeaders = {};
  for (const [name, value] of Object.entries(response.headers)) {
    if (value !== undefined && !hopByHop.has(name)) headers[name] = value;
  }
  return headers;
}

/** The other server has switched protocols. From now on, bytes are copied in both directions. */
export function joinUpgraded(exchange: Exchange, response: IncomingMessage, socket: Duplex, head: Buffer): void {
  const { upgrade } = exchange;
  if (upgrade === undefined) {
    socket.destroy();
    exchange.destroy();
    return;
  }
  upgrade.taken = true;
  const client = upgrade.socket;
  const lines = [`HTTP/1.1 ${response.statusCode ?? 101} ${response.statusMessage ?? 'Switching Protocols'}`];
  for (let index = 0; index + 1 < response.rawHeaders.length; index += 2)
    lines.push(`${response.rawHeaders[index]}: ${response.rawHeaders[index + 1]}`);
  client.write(`${lines.join('\r\n')}\r\n\r\n`);
  if (head.length > 0) client.write(head);
  if (upgrade.head.length > 0) socket.write(upgrade.head);
  client.pipe(socket);
  socket.pipe(client);
  const end = () => {
    socket.destroy();
    client.destroy();
  };
  socket.on('error', end);
  client.on('error', end);
  socket.on('close', () => client.end());
  client.on('close', () => socket.destroy());
}
