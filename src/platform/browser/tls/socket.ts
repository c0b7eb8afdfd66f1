import type { Duplex } from 'node:stream';
import { type Connection, codedError } from '../net/driver.ts';
import { outsidePromise, Socket } from '../net/socket.ts';
import type { X509Certificate } from '../node/crypto.ts';
import { createSecureContext } from './context.ts';
import { type Agreement, greetClient, greetServer, type TlsOptions } from './handshake.ts';
import { Records, recordTypes } from './records.ts';
import { checkServerIdentity, findDistrust, type NamedCertificate } from './trust.ts';

/** Node.js' `TLSSocket`. It checks certificates and encrypts nothing. Its handshake starts at once. */
export class TLSSocket extends Socket {
  readonly encrypted = true;
  authorized = false;
  authorizationError: string | null = null;
  alpnProtocol: string | false | null = null;
  servername: string | false | null = null;
  /** Node.js' inner handle, as far as platform/real/tls.ts uses it. */
  readonly ssl = { verifyError: () => this.distrust ?? null };
  private readonly plain: Duplex;
  private peer: X509Certificate | undefined;
  private distrust: Error | undefined;

  constructor(plain: Duplex, options: TlsOptions = {}) {
    super({ allowHalfOpen: plain.allowHalfOpen });
    const context = options.secureContext ?? createSecureContext(options);
    this.plain = plain;
    this.connecting = plain instanceof Socket && plain.connecting;
    plain.allowHalfOpen = true; // its end must wait until this socket's reader has come to it
    plain.on('error', (error) => this.destroy(error));
    plain.once('connect', () => {
      this.connecting = false;
      this.emit('connect');
    });
    plain.once('close', () => {
      // A handshake reports this itself, and after two proper ends there may be something left to read.
      if (!this.pending && !(plain.readableEnded && plain.writableFinished)) this.destroy();
    });
    const records = new Records(plain);
    (options.isServer ? greetClient : greetServer)(records, context, options)
      .then((agreement) => this.judge(agreement, options))
      .then(
        outsidePromise(() => this.open(records, options)),
        (error: Error) => this.destroy(this.writableLength > 0 ? asWriteError(error) : error),
      );
  }

  getPeerCertificate(): NamedCertificate {
    return (this.peer?.toLegacyObject() ?? {}) as NamedCertificate;
  }

  getPeerX509Certificate(): X509Certificate | undefined {
    return this.peer;
  }

  /** What the desktop agrees on, so that a lesson's output is the same. */
  getProtocol(): string {
    return 'TLSv1.3';
  }

  getCipher(): { name: string; standardName: string; version: string } {
    return { name: 'TLS_AES_256_GCM_SHA384', standardName: 'TLS_AES_256_GCM_SHA384', version: 'TLSv1.3' };
  }

  override _destroy(error: Error | null, done: (error?: Error | null) => void): void {
    if (this.pending) this.plain.destroy();
    super._destroy(error, done);
  }

  /** Throws if the peer is refused. */
  private judge({ shown, authorities, protocol, serverName }: Agreement, options: TlsOptions): void {
    this.peer = shown[0];
    this.alpnProtocol = protocol ?? false;
    this.servername = serverName ?? false;
    this.distrust = findDistrust(shown, authorities, options.isServer ? 'client' : 'server');
    if (options.isServer && !options.requestCert) return;
    const checkName = options.checkServerIdentity ?? checkServerIdentity;
    const host = serverName ?? options.host ?? 'localhost';
    const problem: NodeJS.ErrnoException | undefined =
      this.distrust ?? (options.isServer ? undefined : checkName(host, this.getPeerCertificate()));
    this.authorized = !problem;
    this.authorizationError = problem ? (problem.code ?? problem.message) : null;
    if (problem && options.rejectUnauthorized !== false) throw problem;
  }

  private open(records: Records, { isServer }: TlsOptions): void {
    this.attach(toConnection(this.plain, records));
    if (!this.destroyed) this.emit('secure');
    if (!this.destroyed && !isServer) this.emit('secureConnect');
  }
}

/** Makes the server's end of a connection. `server` gets Node.js' events `secureConnection` or `tlsClientError`. */
export function acceptTls(server: NodeJS.EventEmitter, plain: Duplex, options: TlsOptions): void {
  const socket = new TLSSocket(plain, { ...options, isServer: true });
  const onError = (error: Error) => server.emit('tlsClientError', error, socket);
  socket.on('error', onError).once('secure', () => server.emit('secureConnection', socket.off('error', onError)));
}

/** Node.js reports a failed handshake to the write that waits for it. */
function asWriteError(error: Error): Error {
  return 'library' in error ? codedError('EPROTO', `write EPROTO ${error.message}`) : error;
}

function toConnection(plain: Duplex, records: Records): Connection {
  const socket = plain instanceof Socket ? plain : undefined;
  const endpoint = (address = '', port = 0) => ({ address, port });
  return {
    ...(socket?.remotePort !== undefined && {
      local: endpoint(socket.localAddress, socket.localPort),
      remote: endpoint(socket.remoteAddress, socket.remotePort),
    }),
    read: () => records.read(recordTypes.data),
    write: (bytes) => records.write(recordTypes.data, bytes),
    end: () => void plain.end(),
    close(isReset) {
      if (isReset && socket !== undefined) socket.resetAndDestroy();
      else if (plain.writableEnded && plain.writableLength === 0) plain.end(() => plain.destroy());
      else plain.destroy();
    },
    setRef: (isRef) => void (isRef ? socket?.ref() : socket?.unref()),
  };
}
