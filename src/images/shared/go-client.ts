// Requests with the errors of Go's net/http.
import { connectFailure, encodeText, messageOf } from '../../base/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import { type TlsConnection, TlsError } from '../../platform/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import {
  type ClientRequest,
  EmptyReplyError,
  hostOf,
  type HttpUrl,
  parseUrl,
  sendRequest,
} from '../../linux/lib/index.ts';

export interface GetRequest {
  /** Default: GET. */
  readonly method?: string;
  readonly body?: string;
  readonly url: string;
  readonly headers: readonly (readonly [string, string])[];
  readonly tls: ClientTls;
  /** Aborts the request, and also the reading of its body, with the signal's reason. */
  readonly signal: AbortSignal;
}

/** How to trust an HTTPS server, and whom to claim to be. The texts are PEM. */
export interface ClientTls {
  readonly authoritiesPem?: string | undefined;
  readonly certificatePem?: string | undefined;
  readonly keyPem?: string | undefined;
  readonly serverName?: string | undefined;
  readonly isInsecure?: boolean | undefined;
}

export interface GetResponse {
  readonly status: number;
  /** For example `404 Not Found`. */
  readonly statusLine: string;
  header(name: string): string | undefined;
  /** The next part of the body. The connection stays open until the request's signal aborts. */
  read(): Promise<Uint8Array | undefined>;
}

const sidesMax = 256;

/** Makes the function that sends a process's requests. */
export function createGet(process: Process): (request: GetRequest) => Promise<GetResponse> {
  /** TLS parses the certificates of one object only once. */
  const sides = new Map<string, ClientRequest['tls']>();
  const sideFor = (tls: ClientTls, host: string) => {
    const serverName = tls.serverName ?? (tls.isInsecure === true && /^[\d.]+$/.test(host) ? '' : host);
    const key = JSON.stringify([tls, serverName]);
    if (sides.size >= sidesMax) sides.clear();
    if (!sides.has(key)) sides.set(key, toSide(tls, serverName));
    return sides.get(key);
  };
  return async (request) => {
    const url = parseUrl(request.url);
    try {
      if (url === undefined) throw new Error('http: no Host in request URL');
      if (!/^https?$/.test(url.scheme)) throw new Error(`unsupported protocol scheme "${url.scheme}"`);
      return await get(process, url, request, url.scheme === 'https' ? sideFor(request.tls, url.host) : undefined);
    } catch (error) {
      const { method = 'GET' } = request;
      throw new Error(`${method[0]}${method.slice(1).toLowerCase()} "${request.url}": ${goError(error, process, url)}`);
    }
  };
}

async function get(
  process: Process,
  url: HttpUrl,
  { method = 'GET', body: content, headers, signal }: GetRequest,
  tls: ClientRequest['tls'],
): Promise<GetResponse> {
  let close: (() => void) | undefined;
  let fail: (reason: unknown) => void = () => undefined;
  const onAbort = () => {
    fail(signal.reason);
    close?.();
  };
  signal.addEventListener('abort', onAbort, { once: true });
  const untilAborted = <T>(waiting: Promise<T>) =>
    new Promise<T>((resolve, reject) => {
      fail = reject;
      process.block(waiting).then(resolve, reject);
      if (signal.aborted) onAbort();
    });
  const bytes = content === undefined ? undefined : encodeText(content);
  const length = bytes === undefined ? [] : [['Content-Length', `${bytes.length}`] as const];
  const { status, head, body } = await untilAborted(
    sendRequest(process, {
      ...url,
      method,
      body: bytes,
      headers: [['Host', hostOf(url)], ...headers, ...length, ['Connection', 'close']],
      tls,
      onConnected(closeIt) {
        close = closeIt;
        signal.throwIfAborted();
      },
    }),
  );
  return {
    status,
    statusLine: head.startLine.replace(/^\S+ /, ''),
    header: (name) => head.headers.get(name),
    async read() {
      const part = await untilAborted(body.next());
      if (part.done === true) return undefined;
      await process.step(part.value.length);
      return part.value;
    },
  };
}

function toSide(
  { authoritiesPem, certificatePem, keyPem, isInsecure }: ClientTls,
  serverName: string,
): ClientRequest['tls'] {
  return {
    serverName,
    protocols: ['http/1.1'],
    authoritiesPem,
    identity: certificatePem === undefined || keyPem === undefined ? undefined : { certificatePem, keyPem },
    check(connection) {
      const problem = isInsecure === true ? undefined : distrustOf(connection, serverName);
      if (problem !== undefined) throw new Error(`tls: failed to verify certificate: x509: ${problem}`);
    },
  };
}

function distrustOf({ peer, distrust }: TlsConnection, name: string): string | undefined {
  if (distrust === 'CERT_HAS_EXPIRED') return 'certificate has expired or is not yet valid';
  if (peer === undefined || peer.nameFor(name) !== undefined)
    return peer === undefined || distrust !== undefined ? 'certificate signed by unknown authority' : undefined;
  const prefix = /^[\d.]+$/.test(name) ? 'IP Address:' : 'DNS:';
  const names = peer.alternativeNames.flatMap((own) => (own.startsWith(prefix) ? own.slice(prefix.length) : []));
  if (names.length > 0) return `certificate is valid for ${names.join(', ')}, not ${name}`;
  return prefix === 'DNS:'
    ? `certificate is not valid for any names, but wanted to match ${name}`
    : `cannot validate certificate for ${name} because it doesn't contain any IP SANs`;
}

function goError(error: unknown, process: Process, url: HttpUrl | undefined): string {
  if (error instanceof EmptyReplyError) return 'EOF';
  if (error instanceof TlsError && /wrong version number|packet length too long/.test(error.reason))
    return 'http: server gave HTTP response to HTTPS client';
  if (!(error instanceof NetworkError)) return messageOf(error);
  if (error.code === 'ENOTFOUND') {
    const reason = error.message.includes('EAI_AGAIN') ? 'i/o timeout' : 'no such host';
    return `dial tcp: lookup ${url?.host} on ${process.system.network.nameservers[0]}:53: ${reason}`;
  }
  return connectFailure(error.code, error.message.split(' ').at(-1) ?? '') ?? 'read: connection reset by peer';
}
