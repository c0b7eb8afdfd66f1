import type { EventEmitter } from 'node:events';
import { type HttpSocket, IncomingMessage, lists } from './incoming.ts';
import { Parser, parseError } from './parser.ts';
import { ServerResponse } from './response.ts';
import { statusPhrases } from './status-codes.ts';

/** What a connection needs of its server. */
export interface ServerSide extends EventEmitter {
  readonly maxHeaderSize: number | undefined;
  readonly requireHostHeader: boolean;
  readonly keepAliveTimeout: number;
  readonly timeout: number;
}

/** A server waits this much longer than it has said, so that the client closes first. */
const keepAliveGraceMs = 1000;

/** Serves the requests of one connection, one after the other. */
export class ServerConnection {
  readonly socket: HttpSocket;
  private readonly server: ServerSide;
  private readonly parser: Parser;
  /** Called when the socket has closed, or speaks another protocol. */
  private readonly onGone: () => void;
  private exchange: { readonly request: IncomingMessage; readonly response: ServerResponse } | undefined;
  private failure: Error | undefined;
  private isOver = false;
  private readonly listeners = Object.entries({
    data: (bytes: Buffer) => this.onData(bytes),
    end: () => this.onEnd(),
    error: (error: Error) => this.fail(error),
    timeout: () => this.onTimeout(),
    close: () => this.onClose(),
  });

  constructor(server: ServerSide, socket: HttpSocket, onGone: () => void) {
    this.server = server;
    this.socket = socket;
    this.onGone = onGone;
    this.parser = new Parser('request', server.maxHeaderSize);
    for (const [event, listener] of this.listeners) socket.on(event, listener);
    if (server.timeout > 0) socket.setTimeout?.(server.timeout);
    socket.resume();
  }

  get isIdle(): boolean {
    return this.exchange === undefined && !this.parser.hasUnread;
  }

  private onData(bytes: Buffer): void {
    if (this.failure !== undefined) return this.fail(this.failure);
    if (this.isOver) return;
    this.parser.add(bytes);
    this.advance();
  }

  private advance(): void {
    while (!this.isOver && !this.socket.destroyed) {
      const { exchange, parser } = this;
      if (exchange === undefined) {
        const request = this.parse(() => this.readRequest());
        if (request === undefined) return;
        this.begin(request);
      } else if (!exchange.request.complete) {
        const part = this.parse(() => parser.readBody());
        if (part === undefined) return;
        exchange.request.receive(part, parser);
      } else if (exchange.response.writableFinished) this.awaitNext();
      else {
        // It reads on to notice a client that leaves, but a further request must wait.
        if (parser.hasUnread) this.socket.pause();
        else this.socket.resume();
        return;
      }
    }
  }

  /** Only the parser runs in here. What a handler throws is not the client's fault. */
  private parse<Result>(read: () => Result): Result | undefined {
    try {
      return read();
    } catch (error) {
      this.fail(error as Error);
      return undefined;
    }
  }

  private readRequest(): IncomingMessage | undefined {
    const head = this.parser.readHead();
    if (head === undefined) return undefined;
    const request = new IncomingMessage(this.socket, head);
    this.parser.startBody(request.framing() ?? 0);
    return request;
  }

  private begin(request: IncomingMessage): void {
    const { server, socket } = this;
    const { upgrade, connection, host, expect } = request.headers;
    if (socket.timeout) socket.setTimeout?.(server.timeout);
    if (request.method === 'CONNECT') return this.handOver('connect', request);
    if (upgrade !== undefined && lists(connection, 'upgrade') && server.listenerCount('upgrade') > 0)
      return this.handOver('upgrade', request);
    const response = new ServerResponse(request);
    response.keepAliveMs = server.keepAliveTimeout;
    response.assignSocket(socket);
    response.once('finish', () => this.onAnswered(request, response));
    this.exchange = { request, response };
    if (host === undefined && request.httpVersion === '1.1' && server.requireHostHeader)
      response.writeHead(400, { Connection: 'close' }).end();
    else if (expect === undefined) server.emit('request', request, response);
    else if (!lists(expect, '100-continue')) response.writeHead(417).end();
    else if (!server.emit('checkContinue', request, response)) {
      response.writeContinue();
      server.emit('request', request, response);
    }
  }

  private handOver(event: 'connect' | 'upgrade', request: IncomingMessage): void {
    const { socket, parser } = this;
    this.isOver = true;
    this.onGone();
    for (const [name, listener] of this.listeners) socket.off(name, listener);
    Object.assign(socket, { readableFlowing: null });
    request.receive(null, parser);
    if (!this.server.emit(event, request, socket, parser.takeRest())) socket.destroy();
  }

  private onAnswered(request: IncomingMessage, response: ServerResponse): void {
    if (!request._consuming && request.readableFlowing !== true) {
      request._dumped = true;
      request.resume();
    }
    this.socket.resume();
    if (response.shouldKeepAlive) return this.advance();
    this.isOver = true;
    this.socket.end(() => this.socket.destroy());
  }

  private awaitNext(): void {
    const { keepAliveTimeout } = this.server;
    this.exchange = undefined;
    if (keepAliveTimeout > 0) this.socket.setTimeout?.(keepAliveTimeout + keepAliveGraceMs);
    this.socket.resume();
  }

  private onEnd(): void {
    const isCutOff = this.exchange === undefined ? this.parser.hasUnread : !this.exchange.request.complete;
    if (isCutOff && !this.isOver) this.fail(parseError('INVALID_EOF_STATE', 'Invalid EOF state'));
    this.socket.end(() => this.socket.destroy());
  }

  private onTimeout(): void {
    const { socket, exchange } = this;
    const told: (EventEmitter | undefined)[] = [
      exchange?.request.complete ? undefined : exchange?.request,
      exchange?.response,
      this.server,
    ];
    if (!told.map((one) => one?.emit('timeout', socket)).includes(true)) socket.destroy();
  }

  private onClose(): void {
    this.onGone();
    const { exchange } = this;
    if (exchange && !(exchange.request.complete && exchange.response.writableFinished)) exchange.request.abort();
  }

  private fail(error: NodeJS.ErrnoException): void {
    const { socket } = this;
    this.failure = error;
    this.isOver = true;
    if (this.server.emit('clientError', error, socket)) return;
    const status = error.code === 'HPE_HEADER_OVERFLOW' ? 431 : 400;
    if (!socket.writable || this.exchange?.response.headersSent) socket.destroy();
    else socket.end(`HTTP/1.1 ${status} ${statusPhrases[status]}\r\nConnection: close\r\n\r\n`, () => socket.destroy());
  }
}
