import { on } from 'node:events';
import http2 from 'node:http2';
import { createHttpClient, type HttpAnswer, type HttpClient } from '../../../tools/shared/index.ts';

/** A server, and what a client needs for a TLS connection to it. */
export interface ServerCredentials {
  /** e.g. https://127.0.0.1:6443 */
  readonly server: string;
  /** PEM. */
  readonly certificateAuthority?: string;
  /** PEM. */
  readonly clientCertificate?: string;
  /** PEM. */
  readonly clientKey?: string;
  readonly token?: string;
}

const { NGHTTP2_CANCEL, NGHTTP2_NO_ERROR } = http2.constants;
/** With more, the stream pauses, so that the server has to wait. */
const unreadChunksMax = 4;
const cut = () => new Error('the cluster closed the connection');

/**
 * The way to the lab: one HTTP/2 connection with the credentials' certificate or token. Each watch is a stream of it.
 * It opens at the first request, and again after it broke.
 */
export function createHttp2Client({ server, token, ...certificates }: ServerCredentials): HttpClient {
  const { certificateAuthority: ca, clientCertificate: cert, clientKey: key } = certificates;
  const login = token === undefined ? {} : { authorization: `Bearer ${token}` };
  let session: http2.ClientHttp2Session | undefined;
  /** WebSockets need HTTP/1.1. */
  let sockets: HttpClient | undefined;

  const connect = (): http2.ClientHttp2Session => {
    if (session !== undefined && !session.closed && !session.destroyed) return session;
    const opened = http2.connect(server, { ca, cert, key });
    const forget = () => {
      if (session === opened) session = undefined;
    };
    opened.on('error', forget); // each stream reports this error too
    opened.on('close', forget);
    opened.on('goaway', forget);
    session = opened;
    return opened;
  };
  return {
    send: ({ method, path, headers, body, timeoutMs = 0, signal }) =>
      new Promise<HttpAnswer>((resolve, reject) => {
        // Without endStream, Node.js would end a DELETE before its body.
        const stream = connect().request(
          { ':method': method, ':path': path, ...login, ...headers },
          { endStream: body === undefined },
        );
        const cancel = () => stream.close(NGHTTP2_CANCEL);
        const noteActivity = cancelIfSilent(stream, timeoutMs);
        signal?.addEventListener('abort', cancel);
        stream.on('error', reject);
        stream.on('close', () => reject(cut()));
        stream.on('response', (answer) => {
          const status = answer[':status'] ?? 0;
          const headers = answer as HttpAnswer['headers'];
          noteActivity();
          resolve({ status, statusText: String(status), headers, body: read(stream, noteActivity) });
        });
        if (body !== undefined) stream.end(body);
      }),
    openSocket(path, protocols, headers) {
      sockets ??= createHttpClient({ url: server, ...certificates });
      return sockets.openSocket(path, protocols, { ...login, ...headers });
    },
    dispose() {
      session?.destroy();
      sockets?.dispose();
    },
  };
}

/**
 * Cancels a stream after `silentMsMax` of silence, or never if that is 0. It counts two halves, because a timer is due at
 * once when the computer wakes up. Returns a function to call when something has arrived.
 */
function cancelIfSilent(stream: http2.ClientHttp2Stream, silentMsMax: number): () => void {
  let isSecondHalf = false;
  stream.setTimeout(silentMsMax / 2);
  stream.on('timeout', () => {
    if (isSecondHalf) return stream.close(NGHTTP2_CANCEL);
    isSecondHalf = true;
    stream.setTimeout(silentMsMax / 2);
  });
  return () => {
    isSecondHalf = false;
  };
}

/** Not the stream's own iterator: that reports a whole answer as cut if it had arrived before the reading began. */
function read(stream: http2.ClientHttp2Stream, onChunk: () => void): AsyncIterable<Uint8Array> {
  const chunks = on(stream, 'data', { close: ['close'], highWaterMark: unreadChunksMax });
  return (async function* () {
    try {
      for await (const [chunk] of chunks) {
        onChunk();
        yield chunk as Uint8Array;
      }
    } catch {
      throw cut();
    } finally {
      if (!stream.closed) stream.close(NGHTTP2_CANCEL); // the reader has had enough
    }
    if (stream.aborted || !stream.readableEnded || stream.rstCode !== NGHTTP2_NO_ERROR) throw cut();
  })();
}
