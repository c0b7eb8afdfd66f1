import { Server as NetServer } from '../net/server.ts';
import type { HttpSocket, IncomingMessage } from './incoming.ts';
import type { ServerResponse } from './response.ts';
import { ServerConnection } from './server-connection.ts';

/** `headersTimeout` and `requestTimeout` guard against slow clients of a network, and have no meaning in a tab. */
export interface HttpServerOptions {
  readonly maxHeaderSize?: number;
  readonly keepAliveTimeout?: number;
  readonly requireHostHeader?: boolean;
}

/** Answers one request. */
export type RequestListener = (request: IncomingMessage, response: ServerResponse) => void;

/** Node.js' `http.Server`. It also serves any duplex stream that is emitted as `connection`. */
export class Server extends NetServer {
  readonly maxHeaderSize: number | undefined;
  readonly requireHostHeader: boolean;
  keepAliveTimeout: number;
  timeout = 0;
  private readonly served = new Set<ServerConnection>();

  constructor(first?: HttpServerOptions | RequestListener, second?: RequestListener) {
    super({ allowHalfOpen: true });
    const options = typeof first === 'object' ? first : {};
    this.maxHeaderSize = options.maxHeaderSize;
    this.requireHostHeader = options.requireHostHeader ?? true;
    this.keepAliveTimeout = options.keepAliveTimeout ?? 5000;
    this.on('connection', (socket: HttpSocket) => this.onConnection(socket));
    const onRequest = typeof first === 'function' ? first : second;
    if (onRequest !== undefined) this.on('request', onRequest);
  }

  override close(onClose?: (error?: Error) => void): this {
    this.closeIdleConnections();
    return super.close(onClose);
  }

  closeAllConnections(): void {
    for (const { socket } of this.served) socket.destroy();
  }

  closeIdleConnections(): void {
    for (const { socket, isIdle } of this.served) if (isIdle) socket.destroy();
  }

  setTimeout(ms: number, onTimeout?: () => void): this {
    this.timeout = ms;
    return onTimeout === undefined ? this : this.on('timeout', onTimeout);
  }

  protected onConnection(socket: HttpSocket): void {
    const connection: ServerConnection = new ServerConnection(this, socket, () => this.served.delete(connection));
    this.served.add(connection);
  }
}
