import { type ByteDuplex, concatBytes } from '../../../base/index.ts';
import type { ProxyRoute, TlsClientOptions, TlsConnection } from '../../../platform/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import { hangUp } from '../connections.ts';
import { type HttpHead, HttpProtocolError, HttpReader, encodeHead } from './http-message.ts';

/** The parts of a URL that HTTP needs. */
export interface HttpUrl {
  readonly scheme: string;
  readonly host: string;
  readonly port: number;
  /** The path and the query. At least `/`. */
  readonly target: string;
  readonly userInfo: string | undefined;
}

/** Parses a URL. The default scheme is http. Returns undefined if there is no host. */
export function parseUrl(text: string): HttpUrl | undefined {
  const match =
    /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):\/\/)?(?:([^/?#@]*)@)?(\[[0-9a-fA-F:.]+\]|[^/?#:]*)(?::(\d{0,5}))?([/?][^#]*)?(?:#.*)?$/.exec(
      text,
    );
  if (match === null) return undefined;
  const [, scheme = 'http', userInfo, host = '', port, rest = '/'] = match;
  const number = port === undefined || port === '' ? (scheme.toLowerCase() === 'https' ? 443 : 80) : Number(port);
  if (host === '' || number > 65535) return undefined;
  return {
    scheme: scheme.toLowerCase(),
    host: host.replace(/^\[|\]$/g, ''),
    port: number,
    target: rest.startsWith('?') ? `/${rest}` : rest,
    userInfo,
  };
}

/** The absolute URL that a Location header means. One that is absolute already, or invalid, stays as it is written. */
export function resolveLocation(base: HttpUrl, location: string): string {
  const host = hostOf(base.host.includes(':') ? { ...base, host: `[${base.host}]` } : base);
  const from = `${base.scheme}://${host}${base.target}`;
  return URL.canParse(location) || !URL.canParse(location, from) ? location : new URL(location, from).href;
}

/** The last part of a URL's path, after which a download is named. */
export const remoteName = ({ target }: HttpUrl): string => target.split('?')[0]?.split(/[/\\]/).pop() ?? '';

/** The value of the header Host for a URL. */
export function hostOf({ scheme, host, port }: HttpUrl): string {
  return port === (scheme === 'https' ? 443 : 80) ? host : `${host}:${port}`;
}

/** The proxy for a URL, if the process has one. `noProxy` replaces the variable no_proxy, and `named` the others. */
export async function proxyFor(
  process: Process,
  { scheme, host, port }: HttpUrl,
  noProxy?: string,
  named?: string,
): Promise<ProxyRoute | undefined> {
  const { findProxy } = process.system.spec;
  const origin = `${scheme}://${host.includes(':') ? `[${host}]` : host}:${port}`;
  if (findProxy === undefined || !URL.canParse(origin)) return undefined;
  const variables = { ...Object.fromEntries(process.environment), ...(noProxy !== undefined && { no_proxy: noProxy }) };
  return process.block(findProxy(new URL(origin), variables, named));
}

export interface ClientRequest {
  readonly method: string;
  readonly host: string;
  readonly port: number;
  readonly target: string;
  /** All header lines, including Host. */
  readonly headers: readonly (readonly [string, string])[];
  readonly body?: Uint8Array | undefined;
  /** For HTTPS. Nothing is sent if `check` throws. */
  readonly tls?: (TlsClientOptions & { check?(connection: TlsConnection): void }) | undefined;
  readonly proxy?: ProxyRoute | undefined;
  /** The local address to connect from. Default: that of the route. */
  readonly sourceIp?: string | undefined;
  /** See `PodNetwork.connect`. */
  readonly client?: string | undefined;
  /** Called when the host's address is known. */
  readonly onResolved?: () => void;
  /** Called when the connection is there, with a function that closes it. */
  readonly onConnected?: (close: () => void) => void;
}

export interface ClientResponse {
  readonly status: number;
  readonly head: HttpHead;
  readonly body: AsyncGenerator<Uint8Array>;
  /** The connection itself, after the status 101. */
  readonly tunnel: ByteDuplex | undefined;
  /** Closes the connection. Call it when the body was read or is not needed. */
  close(): void;
}

/** The functions that close the open connections of each process. */
const closersByProcess = new WeakMap<Process, Set<() => void>>();

/**
 * Sends a request over a new connection. Resolves when the response's head has arrived. Rejects with NetworkError,
 * ProxyError, TlsError, EmptyReplyError or HttpProtocolError.
 */
export async function sendRequest(
  process: Process,
  request: ClientRequest,
  onSent?: (head: Uint8Array) => void,
): Promise<ClientResponse> {
  const { proxy, host, port, onResolved, sourceIp, client } = request;
  let connection = await process.block(
    proxy !== undefined
      ? connectUntilExit(process, proxy)
      : process.system.network.connect(host, port, onResolved, sourceIp, undefined, client),
  );
  process.throttle.noteWait();
  const closers = closersOf(process);
  const close = () => {
    if (!closers.delete(close)) return;
    hangUp(connection);
  };
  closers.add(close);
  try {
    request.onConnected?.(close);
    if (request.tls !== undefined) {
      const secure = await process.block(process.system.host.tls.connect(connection, request.tls));
      connection = secure;
      request.tls.check?.(secure);
    }
    const startLine = `${request.method} ${proxy?.targetPrefix ?? ''}${request.target} HTTP/1.1`;
    const head = encodeHead(
      startLine,
      proxy ? [...request.headers, ...Object.entries(proxy.headers)] : request.headers,
    );
    // A server may answer and hang up before it has read everything. So only reading reports errors.
    connection.writer.write(concatBytes([head, request.body ?? new Uint8Array(0)])).catch(() => undefined);
    onSent?.(proxy ? encodeHead(startLine, request.headers) : head); // without the proxy's login
    const reader = new HttpReader(connection.reader);
    let response = await process.block(reader.readHead());
    while (response !== undefined && /^HTTP\/1\.[01] 1(?!01)\d\d/.test(response.startLine))
      response = await process.block(reader.readHead());
    if (response === undefined) throw new EmptyReplyError();
    const status = Number(/^HTTP\/\d(?:\.\d)? (\d{3})/.exec(response.startLine)?.[1] ?? '0');
    if (status === 0) throw new HttpProtocolError(400, 'Received HTTP/0.9 when not allowed');
    proxy?.checkStatus(status);
    const tunnel = status === 101 ? { reader: reader.rest(), writer: connection.writer } : undefined;
    const hasNoBody = request.method === 'HEAD' || status === 101 || status === 204 || status === 304;
    return { status, head: response, body: hasNoBody ? noBody() : reader.readBody(response, true), tunnel, close };
  } catch (error) {
    close();
    throw error;
  }
}

function connectUntilExit(process: Process, proxy: ProxyRoute): Promise<ByteDuplex> {
  const exited = new AbortController();
  process.onExit(() => exited.abort());
  return proxy.connect(exited.signal);
}

function closersOf(process: Process): Set<() => void> {
  const known = closersByProcess.get(process);
  if (known !== undefined) return known;
  const closers = new Set<() => void>();
  closersByProcess.set(process, closers);
  process.onExit(() => {
    for (const close of closers) close();
  });
  return closers;
}

/** The server closed the connection without an answer. curl: CURLE_GOT_NOTHING. */
export class EmptyReplyError extends Error {
  constructor() {
    super('Empty reply from server');
    this.name = 'EmptyReplyError';
  }
}

async function* noBody(): AsyncGenerator<Uint8Array> {}
