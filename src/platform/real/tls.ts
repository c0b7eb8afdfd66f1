import { isIP } from 'node:net';
import type { Duplex } from 'node:stream';
import { connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import type { ByteDuplex } from '../../base/index.ts';
import { type Tls, type TlsConnection, TlsError, type TlsSide } from '../tls.ts';
import { checkIdentity, makeCertificate, makeKey, readCertificate } from './certificates.ts';
import { toNodeDuplex } from './node-duplex.ts';
import { toByteReader, toByteWriter } from './streams.ts';

/** Node.js needs at most so many turns of its event loop to pass bytes through TLS. */
const turnsMax = 4;

const contexts = new WeakMap<TlsSide, SecureContext>();

/** TLS by Node.js. A simulated world passes `holdFor`, and is told about all work that takes turns of the event loop. */
export function createTls(holdFor?: (work: Promise<unknown>) => void): Tls {
  const onActivity = () => holdFor?.(someTurns());
  return {
    connect: (connection, options = {}) =>
      shakeHands(connection, onActivity, (socket) => {
        const { serverName = '', protocols = [] } = options;
        return connect({
          socket,
          secureContext: contextOf(options),
          rejectUnauthorized: false,
          checkServerIdentity: () => undefined,
          ...(serverName === '' || isIP(serverName) !== 0 ? {} : { servername: serverName }),
          ...(protocols.length === 0 ? {} : { ALPNProtocols: [...protocols] }),
        });
      }),
    accept: (connection, choose) =>
      shakeHands(connection, onActivity, (socket) => {
        const first = choose('');
        return new TLSSocket(socket, {
          isServer: true,
          secureContext: contextOf(first),
          requestCert: first.authoritiesPem !== undefined,
          rejectUnauthorized: false,
          ...(first.protocols === undefined ? {} : { ALPNProtocols: [...first.protocols] }),
          SNICallback(name, done) {
            try {
              done(null, contextOf(choose(name)));
            } catch (error) {
              done(toTlsError(error));
            }
          },
        });
      }),
    readCertificate,
    checkIdentity,
    makeCertificate,
    nowMs: () => Date.now(),
    makeKey(kind) {
      const key = makeKey(kind);
      holdFor?.(key);
      return key;
    },
  };
}

function contextOf(side: TlsSide): SecureContext {
  const { identity, authoritiesPem, onlyVersion } = side;
  // The list of authorities is never left out: Node.js would take those of the internet.
  const context =
    contexts.get(side) ??
    createSecureContext({
      ca: authoritiesPem === undefined ? [] : [authoritiesPem],
      ...(identity === undefined ? {} : { cert: identity.certificatePem, key: identity.keyPem }),
      ...(onlyVersion === undefined ? {} : { minVersion: onlyVersion, maxVersion: onlyVersion }),
    });
  contexts.set(side, context);
  return context;
}

async function shakeHands(
  connection: ByteDuplex,
  onActivity: () => void,
  start: (plain: Duplex) => TLSSocket,
): Promise<TlsConnection> {
  const plain = toNodeDuplex(watched(connection, onActivity));
  /** The first error. If the connection itself broke, the caller gets that error. */
  let failure: Error | undefined;
  plain.on('error', (error) => {
    failure ??= error;
  });
  onActivity();
  try {
    const socket = start(plain);
    socket.on('error', (error) => {
      failure ??= toTlsError(error);
    });
    await new Promise((resolve, reject) => {
      socket.once('secure', resolve).once('error', reject).once('end', reject).once('close', reject);
    });
    const duplex = watched(
      toDuplex(socket, () => failure),
      onActivity,
    );
    const flushed = new Promise<void>((resolve) => {
      plain.once('finish', resolve).once('close', resolve);
    });
    return { ...duplex, ...describe(socket), flushed };
  } catch (error) {
    plain.destroy();
    throw failure ?? toTlsError(error);
  }
}

function describe(socket: TLSSocket): Omit<TlsConnection, keyof ByteDuplex | 'flushed'> {
  // Only tls.Server tells a server what OpenSSL thinks of the client, and that class brings timers of its own.
  const { ssl, servername } = socket as unknown as {
    readonly ssl: { verifyError(): { readonly code: string } | null };
    readonly servername: unknown;
  };
  const raw: Uint8Array | undefined = socket.getPeerCertificate()?.raw;
  return {
    version: socket.getProtocol() ?? '',
    cipher: socket.getCipher().name,
    protocol: socket.alpnProtocol || undefined,
    serverName: typeof servername === 'string' ? servername : '',
    peer: raw === undefined ? undefined : readCertificate(raw),
    distrust: ssl.verifyError()?.code,
  };
}

/** As with a connection in memory, what was written still arrives after the reader has cancelled. */
function toDuplex(socket: TLSSocket, failure: () => Error | undefined): ByteDuplex {
  const reader = toByteReader(socket);
  const explain = (error: unknown) => Promise.reject(failure() ?? error);
  let endRead: ((chunk: undefined) => void) | undefined;
  let isCancelled = false;
  return {
    writer: toByteWriter(socket),
    reader: {
      read: () =>
        new Promise((resolve, reject) => {
          endRead = resolve;
          if (isCancelled) resolve(undefined);
          else reader.read().catch(explain).then(resolve, reject);
        }),
      cancel() {
        isCancelled = true;
        endRead?.(undefined);
        if (socket.writableFinished) reader.cancel();
        else socket.once('finish', () => reader.cancel());
      },
    },
  };
}

/** The same connection, which reports whenever something happens on it. */
function watched({ reader, writer }: ByteDuplex, onActivity: () => void): ByteDuplex {
  const reporting = <T>(result: T): T => {
    onActivity();
    return result;
  };
  return {
    reader: {
      read: () => reporting(reader.read().finally(onActivity)),
      cancel: () => reporting(reader.cancel()),
    },
    writer: {
      write: (chunk) => reporting(writer.write(chunk).finally(onActivity)),
      end: () => reporting(writer.end()),
      abort: (error) => reporting(writer.abort(error)),
    },
  };
}

async function someTurns(): Promise<void> {
  for (let turn = 0; turn < turnsMax; turn++) await new Promise((resolve) => setImmediate(resolve));
}

function toTlsError(error: unknown): TlsError {
  if (error instanceof TlsError) return error;
  const reason = error instanceof Error && 'reason' in error ? String(error.reason) : '';
  // BoringSSL, which VS Code has, writes WRONG_VERSION_NUMBER.
  return new TlsError(reason.toLowerCase().replaceAll('_', ' '));
}
