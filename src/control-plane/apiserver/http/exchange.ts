import { ServerResponse, type IncomingMessage, type IncomingHttpHeaders } from 'node:http';
import type { Socket } from 'node:net';
import type { IncomingHttpHeaders as Http2Headers, ServerHttp2Stream } from 'node:http2';
import { type Duplex, Readable, type Writable } from 'node:stream';
import { clusterTimeHeader } from '../../../kubernetes/client/index.ts';
import type { UserInfo } from '../attributes.ts';
import type { AuditRecord } from '../audit/index.ts';

export type ResponseHeaders = Record<string, string | string[]>;

/** What is known about a connection before its first request. */
export interface ConnectionIdentity {
  /** The user in the client certificate, or undefined if there is none. */
  readonly user: UserInfo | undefined;
  /** True if this cluster's authority did not sign the client certificate, or if it has expired. */
  readonly refused: boolean;
  /** Why a valid certificate is refused. */
  readonly refusal?: string;
  /** True if the certificate is the front proxy's. Then the headers name the user. */
  readonly isFrontProxy?: boolean;
  /** Asks another authority about a refused certificate. Its answer may differ for each request. */
  readonly findUser?: () => Promise<UserInfo | undefined>;
}

/** A connection whose client wants to switch to another protocol. Nothing was answered yet. */
export interface Upgrade {
  /** In lower case, for example websocket or spdy/3.1. */
  readonly protocol: string;
  readonly request: IncomingMessage;
  readonly socket: Duplex;
  /** The bytes that arrived after the request's head. */
  readonly head: Buffer;
  /** True after the protocol was switched. Then HTTP can't answer any more. */
  taken: boolean;
}

/** Facts about an answer: some are known before its content, some only after it was sent. */
class AnswerFacts {
  /** Kubernetes: the header Audit-ID. */
  auditId = '';
  /** The time in the cluster, if it is ahead of the machine's. */
  clusterTime: string | undefined = undefined;
  /** The API server that answers, if there are several. */
  servedBy: string | undefined = undefined;
  /** The flow schema of the request. Undefined if flow control was not reached. */
  flowSchemaUid: string | undefined = undefined;
  priorityLevelUid = '';
  /** The answer starts with these warnings, before its own. */
  warnings: readonly string[] = noWarnings;
  /** Called once, before the answer starts. */
  onBegin: ((code: number) => void) | undefined = undefined;
  /** Called when events of a watch are sent. */
  onEvents: ((events: number, bytes: number) => void) | undefined = undefined;
  /** The size of the body, if it was sent at once. */
  sentBytes = 0;
  /** The audit record of the request. Undefined if the request is not audited. */
  audit: AuditRecord | undefined = undefined;

  /** Adds the headers that all answers have. */
  begin(code: number, headers: ResponseHeaders, body?: Uint8Array): void {
    headers['audit-id'] ??= this.auditId;
    headers['cache-control'] ??= 'no-cache, private';
    if (this.clusterTime !== undefined) headers[clusterTimeHeader] = this.clusterTime;
    if (this.servedBy !== undefined) headers['drydock-api-server'] = this.servedBy;
    if (this.flowSchemaUid !== undefined) {
      headers['x-kubernetes-pf-flowschema-uid'] = this.flowSchemaUid;
      headers['x-kubernetes-pf-prioritylevel-uid'] = this.priorityLevelUid;
    }
    if (this.warnings.length > 0)
      headers['warning'] = [
        ...this.warnings.map((text) => `299 - ${JSON.stringify(text)}`),
        ...[headers['warning'] ?? []].flat(),
      ];
    if (body !== undefined) this.sentBytes = body.length;
    this.audit?.noteAnswer(code);
    const { onBegin } = this;
    this.onBegin = undefined;
    onBegin?.(code);
  }
}

const noWarnings: readonly string[] = Object.freeze([]);

/** An HTTP request and its answer, for any HTTP version. Header names are in lower case. */
export interface Exchange {
  readonly method: string;
  /** Path and query, as they were sent. */
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly identity: ConnectionIdentity;
  /** The request's body as a stream, for proxies. */
  readonly body: Readable;
  /** True after an answer has started. */
  readonly answered: boolean;
  /** True after the connection or stream is closed. */
  readonly closed: boolean;
  /** The HTTP code of the answer, after it has started. */
  readonly code: number;
  /** Set if the client wants to switch to WebSocket or SPDY. */
  readonly upgrade?: Upgrade;
  /** The parts that all answers have. */
  readonly answer: AnswerFacts;
  /** Called if nobody waits for the answer any more. The reader of the body sets this. */
  onAbandoned: (() => void) | undefined;
  /** Sends a complete answer. */
  respond(code: number, headers: ResponseHeaders, body?: Uint8Array): void;
  /** Starts an answer with a stream. The caller must end the stream. */
  respondStream(code: number, headers: ResponseHeaders): Writable;
  /** Calls listener once, after the connection or stream is closed, even if the answer was not complete. */
  onClose(listener: () => void): void;
  /** Aborts the request. */
  destroy(): void;
}

/** An exchange over HTTP/1.1. */
export class Http1Exchange implements Exchange {
  readonly method: string;
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly identity: ConnectionIdentity;
  readonly body: IncomingMessage;
  readonly answer: AnswerFacts;
  onAbandoned: (() => void) | undefined = undefined;
  private readonly response: ServerResponse;

  constructor(
    request: IncomingMessage,
    response: ServerResponse,
    identity: ConnectionIdentity,
    answer = new AnswerFacts(),
  ) {
    this.method = request.method ?? 'GET';
    this.target = request.url ?? '/';
    this.headers = request.headers;
    this.identity = identity;
    this.body = request;
    this.answer = answer;
    this.response = response;
  }

  get answered(): boolean {
    return this.response.headersSent;
  }

  get closed(): boolean {
    return this.response.destroyed;
  }

  get code(): number {
    return this.response.statusCode;
  }

  respond(code: number, headers: ResponseHeaders, body?: Uint8Array): void {
    const { response } = this;
    if (response.headersSent || response.destroyed) return;
    this.answer.begin(code, headers, body);
    if (body !== undefined) headers['content-length'] = String(body.length);
    // Otherwise an unread body would be read as the next request. One without a body is not complete at once either.
    const hasBody = this.headers['transfer-encoding'] !== undefined || Number(this.headers['content-length']) > 0;
    if (hasBody && !this.body.complete) headers['connection'] = 'close';
    response.writeHead(code, headers);
    response.end(body);
  }

  respondStream(code: number, headers: ResponseHeaders): Writable {
    this.answer.begin(code, headers);
    this.response.writeHead(code, headers);
    this.response.flushHeaders();
    return this.response;
  }

  onClose(listener: () => void): void {
    this.response.once('close', listener);
  }

  destroy(): void {
    this.response.destroy();
  }
}

/** An exchange whose client wants to switch protocols. A refusal is sent as HTTP/1.1 and ends the connection. */
export function createUpgradeExchange(
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  identity: ConnectionIdentity,
): Exchange {
  const upgrade: Upgrade = {
    protocol: (request.headers.upgrade ?? '').toLowerCase(),
    request,
    socket,
    head,
    taken: false,
  };
  const facts = new AnswerFacts();
  let plain: Exchange | undefined;
  const answer = (): Exchange => {
    if (plain !== undefined) return plain;
    const response = new ServerResponse(request);
    response.shouldKeepAlive = false;
    response.assignSocket(socket as Socket);
    response.once('finish', () => (socket as Socket).destroySoon());
    plain = new Http1Exchange(request, response, identity, facts);
    return plain;
  };
  return {
    method: request.method ?? 'GET',
    target: request.url ?? '/',
    headers: request.headers,
    identity,
    upgrade,
    answer: facts,
    onAbandoned: undefined,
    // The bytes after the head belong to the other protocol.
    body: Readable.from([]),
    get answered() {
      return upgrade.taken || plain?.answered === true;
    },
    get closed() {
      return socket.destroyed;
    },
    get code() {
      return upgrade.taken ? 101 : (plain?.code ?? 101);
    },
    respond: (code, headers, body) => answer().respond(code, headers, body),
    respondStream: (code, headers) => answer().respondStream(code, headers),
    onClose: (listener) => void socket.once('close', listener),
    destroy: () => void socket.destroy(),
  };
}

/** An exchange over HTTP/2. */
export class Http2Exchange implements Exchange {
  readonly method: string;
  readonly target: string;
  readonly headers: IncomingHttpHeaders;
  readonly identity: ConnectionIdentity;
  readonly body: ServerHttp2Stream;
  readonly answer = new AnswerFacts();
  onAbandoned: (() => void) | undefined = undefined;

  constructor(stream: ServerHttp2Stream, headers: Http2Headers, identity: ConnectionIdentity) {
    this.method = headers[':method'] ?? 'GET';
    this.target = headers[':path'] ?? '/';
    this.headers = headers;
    this.identity = identity;
    this.body = stream;
  }

  get answered(): boolean {
    return this.body.headersSent;
  }

  get closed(): boolean {
    return this.body.destroyed;
  }

  get code(): number {
    return Number(this.body.sentHeaders?.[':status'] ?? 200);
  }

  respond(code: number, headers: ResponseHeaders, body?: Uint8Array): void {
    const stream = this.body;
    if (stream.destroyed || stream.headersSent) return;
    this.answer.begin(code, headers, body);
    headers[':status'] = String(code);
    dropUnread(stream);
    if (body === undefined || body.length === 0) {
      stream.respond(headers, { endStream: true });
      return;
    }
    headers['content-length'] = String(body.length);
    stream.respond(headers);
    stream.end(body);
  }

  respondStream(code: number, headers: ResponseHeaders): Writable {
    const stream = this.body;
    if (stream.destroyed) return stream;
    this.answer.begin(code, headers);
    dropUnread(stream);
    stream.respond({ ...headers, ':status': code });
    return stream;
  }

  onClose(listener: () => void): void {
    this.body.once('close', listener);
  }

  destroy(): void {
    this.body.destroy();
  }
}

/**
 * Reads and drops a body that no handler wants. Otherwise its sender would wait, and Node.js would reset the stream
 * after the answer, whose end may then be lost on a busy connection. Node.js never resets a paused stream either. That
 * is cheaper, and enough if there is no body.
 */
function dropUnread(stream: ServerHttp2Stream): void {
  if (stream.endAfterHeaders) stream.pause();
  else if (stream.readableFlowing !== true) stream.resume();
}
