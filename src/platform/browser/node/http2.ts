import type { HttpSocket } from '../http/incoming.ts';
import { Http2Session } from '../http2/session.ts';
import { DesktopOnlyError } from '../refusals.ts';
import type { TlsOptions } from '../tls/handshake.ts';
import { connect as connectPlain } from './net.ts';
import { connect as connectTls, Server, type TLSSocket } from './tls.ts';

export { Http2ServerRequest, Http2ServerResponse } from '../http2/compatibility.ts';
export { constants } from '../http2/stream.ts';

const ALPNProtocols = ['h2'];
const missingProtocol =
  'HTTP/1.0 403 Forbidden\r\nContent-Type: text/plain\r\n\r\n' +
  'Missing ALPN Protocol, expected `h2` to be available.\n';

interface ClientOptions extends TlsOptions {
  readonly createConnection?: (origin: URL, options: ClientOptions) => HttpSocket;
}

/** A session with a server of this same module. */
export function connect(authority: string | URL, options: ClientOptions = {}): Http2Session {
  const origin = new URL(authority);
  const socket = options.createConnection?.(origin, options) ?? open(origin, options);
  const session = new Http2Session(socket, origin);
  const onConnect = () => {
    session.connecting = false;
    if (!session.destroyed) session.emit('connect', session, socket);
  };
  session.connecting = true;
  if ('pending' in socket && socket.pending)
    socket.once('encrypted' in socket ? 'secureConnect' : 'connect', onConnect);
  else process.nextTick(onConnect);
  return session;
}

/** Serves streams on a connection that is open. */
export function performServerHandshake(socket: HttpSocket): Http2Session {
  return new Http2Session(socket);
}

/** A server with the events `session` and `stream`. */
export function createSecureServer(options: TlsOptions & { readonly allowHTTP1?: boolean }): Server {
  if (options.allowHTTP1) throw new DesktopOnlyError('HTTP/2 with allowHTTP1');
  const server = new Server({ ...options, ALPNProtocols }, (socket: TLSSocket) => {
    if (socket.alpnProtocol !== 'h2')
      return void socket
        .on('error', () => undefined)
        .resume()
        .end(missingProtocol);
    const session = performServerHandshake(socket);
    session.on('error', (error) => server.emit('sessionError', error, session));
    session.on('stream', (...args) => server.emit('stream', ...args));
    server.emit('session', session);
  });
  return server;
}

function open({ protocol, hostname, port }: URL, options: ClientOptions): HttpSocket {
  const host = hostname.replace(/^\[|\]$/g, '');
  if (protocol !== 'https:') return connectPlain({ host, port: port || 80 });
  return connectTls({ ...options, host, port: port || 443, ALPNProtocols });
}
