import {
  type ByteDuplex,
  concatBytes,
  encodeText,
  joinDuplexes,
  messageOf,
  startingWith,
} from '../../../base/index.ts';
import { NetworkError } from '../../kernel/net/errors.ts';
import type { PodConnection } from '../../kernel/net/sockets.ts';
import type { TlsConnection, TlsSide } from '../../../platform/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import { hangUp } from '../connections.ts';
import { type HttpHead, HttpProtocolError, HttpReader, encodeHead, statusTexts, writeChunk } from './http-message.ts';
import { RequestLife } from './request-life.ts';

/** The maximum length of a request's path, in bytes. */
const targetBytesMax = 8 * 1024;
/** Most real servers take a body of any size. The lab's servers keep it in memory, so they need a limit. */
const requestBodyBytesMax = 32 * 1024 * 1024;
/** How long an idle connection stays open. nginx: keepalive_timeout is 75s by default and 65s in its image's config. */
const keepAliveMs = 65_000;
/**
 * How long a server that drains waits for a new connection to begin its first request. nginx waits 60s, in which a
 * browser's spare connection would hold the pod, and get answers by an old configuration.
 */
const firstRequestMs = 1000;
/** The first byte of a TLS handshake. */
export const handshakeByte = 22;
/** The processor time that one request is reckoned with. */
const requestCpuMs = 0.5;
/** nginx's status for a client that has left before the answer. It is only logged. */
export const clientLeftStatus = 499;

export interface HttpRequest {
  readonly method: string;
  /** The path and query as sent: /path?query. */
  readonly target: string;
  readonly path: string;
  readonly query: string;
  readonly version: '1.0' | '1.1';
  readonly head: HttpHead;
  readonly body: Uint8Array;
  readonly remoteIp: string;
  readonly remotePort: number;
  /** Undefined: the request came as plain HTTP. */
  readonly tls: TlsConnection | undefined;
  readonly life: Pick<RequestLife, 'whenOver' | 'hasClientLeft' | 'hold'>;
  header(name: string): string | undefined;
}

export interface HttpResponse {
  readonly status: number;
  readonly headers?: readonly (readonly [string, string])[];
  readonly body?: Uint8Array | string;
  /** A body that is made in parts. It is sent chunked, unless its length is known. */
  readonly stream?: AsyncIterable<Uint8Array>;
  readonly streamBytes?: number | undefined;
  /** Default: the usual text of the status. */
  readonly statusText?: string | undefined;
  /** With the status 101: after the head, the client talks to this connection. */
  readonly tunnel?: ByteDuplex | undefined;
  /** Closes the connection after this response, even if the client wants to keep it. */
  readonly endsConnection?: boolean;
  /** The server sends nothing, and closes the connection. */
  readonly isUnsent?: boolean;
  /** Called when the response is over, however it ends. */
  readonly close?: (() => void) | undefined;
}

/** Waits for a read from a new client. The server hangs up if that takes too long, and sooner while it drains. */
export type AwaitClient = <T>(reading: Promise<T>) => Promise<T>;

export interface HttpServerOptions {
  /** While this returns a function that chooses a certificate, the port speaks TLS with all clients that begin with it. */
  readonly tls?: () => ((serverName: string) => TlsSide) | undefined;
  /** May look at a new connection first. Its promise gives the connection back, or undefined if it has served it. */
  readonly divert?: (
    connection: PodConnection,
    awaitClient: AwaitClient,
  ) => Promise<PodConnection | undefined> | undefined;
  readonly address?: string | undefined;
  /** Default: 32 MiB. */
  readonly bodyBytesMax?: () => number;
  /** Called before such a request is refused with 413. */
  readonly onBodyTooLarge?: (head: HttpRequest['head'], remoteIp: string) => void;
  /** The headers that every response has. */
  readonly commonHeaders: (response: HttpResponse) => readonly (readonly [string, string])[];
  readonly handle: (request: HttpRequest) => HttpResponse | Promise<HttpResponse>;
  /** Makes the response to a message that can't be parsed. */
  readonly errorResponse: (status: number) => HttpResponse;
  /** Called after a response was sent. */
  readonly onServed?: (
    request: HttpRequest | undefined,
    response: HttpResponse,
    bodyBytes: number,
    remoteIp: string,
  ) => void;
}

/** A port that `serveHttp` has opened. */
export interface HttpServer {
  /**
   * Stops gracefully: closes the port and the idle connections, and lets begun requests finish. Calls `onDrained`
   * when no connection is left, which may be at once.
   */
  drain(onDrained: () => void): void;
}

/** How a server that drains treats a connection that it waits for. */
interface Wait {
  /** The time after which it closes the connection, unless a request has begun. */
  readonly graceMs: number;
  readonly hasRequestBegun?: () => boolean;
}

/** What the connections of a port share. */
interface PortState {
  isDraining: boolean;
  /** The connections that wait for a handshake or a request. */
  readonly waiting: Map<ByteDuplex, Wait>;
}

/** Serves HTTP/1.1 with keep-alive on a port of the pod, until the process ends. Throws NetworkError EADDRINUSE. */
export function serveHttp(process: Process, port: number, options: HttpServerOptions): HttpServer {
  const open = new Set<PodConnection>();
  const state: PortState = { isDraining: false, waiting: new Map() };
  let whenEmpty: (() => void) | undefined;
  const listener = process.system.listen(
    port,
    (connection) => {
      open.add(connection);
      void serveConnection(process, connection, options, state).finally(() => {
        open.delete(connection);
        if (open.size === 0) whenEmpty?.();
      });
    },
    options,
  );
  process.onExit(() => {
    if (!state.isDraining) listener.dispose();
    whenEmpty = undefined;
    for (const connection of open) {
      connection.reader.cancel();
      connection.writer.abort(new NetworkError('ECONNRESET', 'read ECONNRESET'));
    }
  });
  return {
    drain(onDrained) {
      state.isDraining = true;
      listener.dispose();
      if (open.size === 0) return onDrained();
      whenEmpty = onDrained;
      for (const [connection, wait] of state.waiting) closeIfStillWaiting(process, state, connection, wait);
    },
  };
}

type Client = PodConnection & { readonly tls?: TlsConnection };

function closeIfStillWaiting(process: Process, state: PortState, connection: ByteDuplex, wait: Wait): void {
  const closeIfIdle = () => {
    if (state.waiting.get(connection) === wait && wait.hasRequestBegun?.() !== true) hangUp(connection);
  };
  if (wait.graceMs === 0) closeIfIdle();
  else process.system.clock.schedule(wait.graceMs, closeIfIdle);
}

/** Closes a connection if the client sends nothing for too long. While the server drains, `wait` says how long. */
async function unlessIdle<T>(
  process: Process,
  state: PortState,
  connection: ByteDuplex,
  reading: Promise<T>,
  wait: Wait = { graceMs: firstRequestMs },
): Promise<T> {
  const idle = process.system.clock.schedule(keepAliveMs, () => hangUp(connection));
  state.waiting.set(connection, wait);
  if (state.isDraining) closeIfStillWaiting(process, state, connection, wait);
  try {
    return await reading;
  } finally {
    state.waiting.delete(connection);
    idle.dispose();
  }
}

async function acceptTls(process: Process, plain: PodConnection, choose: (name: string) => TlsSide): Promise<Client> {
  const { writer, remoteIp, remotePort } = plain;
  const first = await plain.reader.read();
  const reader = startingWith(first, plain.reader);
  if (first?.[0] !== handshakeByte) return { reader, writer, remoteIp, remotePort };
  const tls = await process.system.host.tls.accept({ reader, writer }, choose);
  return { reader: tls.reader, writer: tls.writer, remoteIp, remotePort, tls };
}

async function serveConnection(
  process: Process,
  plain: PodConnection,
  options: HttpServerOptions,
  state: PortState,
): Promise<void> {
  let connection: Client = plain;
  let life: RequestLife | undefined;
  try {
    const diverting = options.divert?.(plain, (reading) => unlessIdle(process, state, plain, reading));
    const kept = diverting === undefined ? plain : await diverting;
    if (kept === undefined) return;
    const choose = options.tls?.();
    connection = choose === undefined ? kept : await unlessIdle(process, state, kept, acceptTls(process, kept, choose));
    const reader = new HttpReader(connection.reader);
    for (let again = true; again;) {
      let request: HttpRequest | undefined;
      let response: HttpResponse;
      let keepAlive = false;
      const wait = { graceMs: life === undefined ? firstRequestMs : 0, hasRequestBegun: () => reader.hasUnreadBytes };
      life = new RequestLife(process.system, reader);
      try {
        const head = await unlessIdle(process, state, connection, reader.readHead(), wait);
        if (head === undefined) break;
        request = await readRequest(head, reader, connection, life, options);
        keepAlive = wantsKeepAlive(request);
        response = await handle(process, request, options);
      } catch (error) {
        if (!(error instanceof HttpProtocolError)) throw error;
        response = options.errorResponse(error.status);
        keepAlive = false;
      }
      if (life.hasClientLeft || response.isUnsent === true) {
        response.close?.();
        options.onServed?.(
          request,
          life.hasClientLeft ? { status: clientLeftStatus } : response,
          0,
          connection.remoteIp,
        );
        break;
      }
      // HTTP/1.0 has no chunks: the end of the connection is the end of the body.
      if (response.stream !== undefined && request?.version === '1.0') keepAlive = false;
      if (response.tunnel !== undefined || response.endsConnection === true || state.isDraining) keepAlive = false;
      let bodyBytes: number;
      try {
        bodyBytes = await sendResponse(connection, request, response, keepAlive, options);
        if (response.tunnel !== undefined)
          await joinDuplexes({ reader: reader.rest(), writer: connection.writer }, response.tunnel);
      } finally {
        response.close?.();
      }
      options.onServed?.(request, response, bodyBytes, connection.remoteIp);
      life.end();
      again = keepAlive && !state.isDraining;
    }
    connection.writer.end();
  } catch (error) {
    // The client has disconnected, or the server has ended. Other errors are the server's own: a client never sees them.
    connection.writer.abort(error instanceof NetworkError ? error : new NetworkError('ECONNRESET', 'read ECONNRESET'));
  }
  life?.end();
  connection.reader.cancel();
  await connection.tls?.flushed;
}

/** Answers a request. If the handler fails, the server writes why to its standard error, and answers 500. */
async function handle(process: Process, request: HttpRequest, options: HttpServerOptions): Promise<HttpResponse> {
  try {
    process.throttle.noteWait();
    await process.compute(requestCpuMs);
    return await options.handle(request);
  } catch (error) {
    if (process.exitCode !== undefined || error instanceof HttpProtocolError) throw error;
    process.post(2, `${process.args[0] ?? 'server'}: ${messageOf(error)}\n`);
    return options.errorResponse(500);
  }
}

async function readRequest(
  head: HttpHead,
  reader: HttpReader,
  connection: Client,
  life: RequestLife,
  options: HttpServerOptions,
): Promise<HttpRequest> {
  const match = /^([A-Z]+) (\S+) HTTP\/(\d)\.(\d)$/.exec(head.startLine);
  if (match === null) throw new HttpProtocolError(400);
  const [, method = '', target = '', major, minor] = match;
  if (major !== '1') throw new HttpProtocolError(505);
  if (target.length > targetBytesMax) throw new HttpProtocolError(414);
  if (minor === '1' && !head.headers.has('host')) throw new HttpProtocolError(400);
  if (head.headers.get('expect')?.toLowerCase() === '100-continue')
    await connection.writer.write(encodeText('HTTP/1.1 100 Continue\r\n\r\n'));
  const chunks: Uint8Array[] = [];
  const bodyBytesMax = options.bodyBytesMax?.() ?? requestBodyBytesMax;
  let size = 0;
  for await (const chunk of reader.readBody(head, false)) {
    size += chunk.length;
    if (size > bodyBytesMax) {
      options.onBodyTooLarge?.(head, connection.remoteIp);
      throw new HttpProtocolError(413);
    }
    life.hold(chunk.length);
    chunks.push(chunk);
  }
  const body = concatBytes(chunks.splice(0));
  const local = target.replace(/^https?:\/\/[^/]*/, '') || '/';
  const question = local.indexOf('?');
  const { headers } = head;
  return {
    method,
    target,
    head,
    body,
    path: decodePath(question < 0 ? local : local.slice(0, question)),
    query: question < 0 ? '' : local.slice(question + 1),
    version: minor === '0' ? '1.0' : '1.1',
    remoteIp: connection.remoteIp,
    remotePort: connection.remotePort,
    tls: connection.tls,
    life,
    header: (name) => headers.get(name),
  };
}

async function sendResponse(
  connection: PodConnection,
  request: HttpRequest | undefined,
  response: HttpResponse,
  keepAlive: boolean,
  options: HttpServerOptions,
): Promise<number> {
  const isHead = request?.method === 'HEAD';
  const hasNoBody = response.status === 101 || response.status === 204 || response.status === 304;
  const body = typeof response.body === 'string' ? encodeText(response.body) : (response.body ?? new Uint8Array(0));
  const headers: (readonly [string, string])[] = [...options.commonHeaders(response)];
  const lengthBytes = response.stream === undefined ? body.length : response.streamBytes;
  const isChunked = !hasNoBody && lengthBytes === undefined && request?.version !== '1.0';
  if (isChunked) headers.push(['Transfer-Encoding', 'chunked']);
  else if (!hasNoBody && lengthBytes !== undefined) headers.push(['Content-Length', String(lengthBytes)]);
  const next = response.tunnel !== undefined ? 'upgrade' : keepAlive ? 'keep-alive' : 'close';
  headers.push(['Connection', next], ...(response.headers ?? []));
  const { status, statusText = statusTexts.get(status) ?? '' } = response;
  const head = encodeHead(`HTTP/1.1 ${status} ${statusText}`.trimEnd(), headers);
  if (isHead || hasNoBody) {
    await connection.writer.write(head);
    return 0;
  }
  if (response.stream !== undefined) {
    await connection.writer.write(head);
    let size = 0;
    for await (const chunk of response.stream) {
      size += chunk.length;
      if (chunk.length > 0) await (isChunked ? writeChunk(connection.writer, chunk) : connection.writer.write(chunk));
    }
    if (isChunked) await writeChunk(connection.writer, new Uint8Array(0));
    return size;
  }
  await connection.writer.write(concatBytes([head, body]));
  return body.length;
}

function wantsKeepAlive(request: HttpRequest): boolean {
  const connection = request.header('connection')?.toLowerCase() ?? '';
  return request.version === '1.1' ? !connection.includes('close') : connection.includes('keep-alive');
}

function decodePath(path: string): string {
  try {
    const decoded = decodeURIComponent(path);
    if (decoded.includes('\0')) throw new HttpProtocolError(400);
    return decoded;
  } catch {
    throw new HttpProtocolError(400);
  }
}
