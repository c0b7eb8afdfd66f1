import type { Duplex } from 'node:stream';
import { readArguments } from '../net/arguments.ts';
import { Server as NetServer, type ServerOptions } from '../net/server.ts';
import type { SocketOptions } from '../net/socket.ts';
import { createSecureContext } from '../tls/context.ts';
import type { TlsOptions } from '../tls/handshake.ts';
import { acceptTls, TLSSocket } from '../tls/socket.ts';
import { connect as connectPlain } from './net.ts';

export { checkServerIdentity } from '../tls/trust.ts';
export { createSecureContext, TLSSocket };

/** A tab reaches no host of the internet, so it trusts none of its authorities. */
export const rootCertificates: readonly string[] = [];

/** See `rootCertificates`. */
export function getCACertificates(): string[] {
  return [];
}

/** Takes `(options)` or `(port, host, options)`, and a listener for `secureConnect`. */
export function connect(...args: unknown[]): TLSSocket {
  const [place, onSecure] = readArguments<TlsOptions & SocketOptions & { readonly socket?: Duplex }>(args);
  const options = { ...place, ...(args.slice(1).find((one) => typeof one === 'object') as object | undefined) };
  const secureContext = options.secureContext ?? createSecureContext(options);
  const plain = options.socket ?? connectPlain({ ...options, timeout: 0 });
  const socket = new TLSSocket(plain, { ...options, secureContext, isServer: false });
  if (options.timeout && options.socket === undefined) socket.setTimeout(options.timeout);
  return onSecure === undefined ? socket : socket.once('secureConnect', onSecure);
}

/** Node.js' `tls.Server`. */
export class Server extends NetServer {
  constructor(options: TlsOptions & ServerOptions = {}, onSecure?: (socket: TLSSocket) => void) {
    super(options);
    const secured = { ...options, secureContext: createSecureContext(options) };
    this.on('connection', (plain: Duplex) => acceptTls(this, plain, secured));
    if (onSecure !== undefined) this.on('secureConnection', onSecure);
  }
}

/** A server that does not listen yet. */
export function createServer(...args: ConstructorParameters<typeof Server>): Server {
  return new Server(...args);
}
