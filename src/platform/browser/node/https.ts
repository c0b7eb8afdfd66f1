import { type ConnectOptions, type CreateConnection, Agent as HttpAgent } from '../http/agent.ts';
import type { HttpSocket } from '../http/incoming.ts';
import { ClientRequest } from '../http/request.ts';
import { Server as HttpServer, type HttpServerOptions, type RequestListener } from '../http/server.ts';
import type { TlsOptions } from '../tls/handshake.ts';
import { acceptTls } from '../tls/socket.ts';
import { connect, createSecureContext } from './tls.ts';

/** Node.js' `https.Agent`. */
export class Agent extends HttpAgent {
  override protocol = 'https:';
  override defaultPort = 443;

  /** A connection is shared only by requests that would have checked it, and shown themselves, in the same way. */
  override getName(options: ConnectOptions = {}): string {
    const { ca, cert, key, servername, rejectUnauthorized } = options;
    return [super.getName(options), ca, cert, key, servername, rejectUnauthorized].join(':');
  }

  override createConnection(...[options]: Parameters<CreateConnection>): ReturnType<CreateConnection> {
    return connect(options);
  }
}

/** The agent of requests that name none. */
export const globalAgent = new Agent({ keepAlive: true, timeout: 5000 });

/** Node.js' `https.Server`. */
export class Server extends HttpServer {
  private readonly tlsOptions: TlsOptions;

  constructor(options: HttpServerOptions & TlsOptions = {}, onRequest?: RequestListener) {
    super(options, onRequest);
    this.tlsOptions = { ALPNProtocols: ['http/1.1'], ...options, secureContext: createSecureContext(options) };
    this.on('secureConnection', (socket: HttpSocket) => super.onConnection(socket));
  }

  protected override onConnection(plain: HttpSocket): void {
    acceptTls(this, plain, this.tlsOptions);
  }
}

/** A server that does not listen yet. */
export function createServer(...args: ConstructorParameters<typeof Server>): Server {
  return new Server(...args);
}

/** Takes `(url)`, `(options)` or `(url, options)`, and a listener for `response`. */
export function request(...args: unknown[]): ClientRequest {
  return new ClientRequest({ _defaultAgent: globalAgent }, ...args);
}

/** A request without a body. */
export function get(...args: unknown[]): ClientRequest {
  return request(...args).end();
}
