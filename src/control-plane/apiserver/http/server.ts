import { createServer as createHttpServer, type IncomingMessage, type Server as HttpServer } from 'node:http';
import { performServerHandshake, type ServerHttp2Session, type ServerHttp2Stream } from 'node:http2';
import { X509Certificate } from 'node:crypto';
import type { Duplex } from 'node:stream';
import { createServer as createTlsServer, type TLSSocket } from 'node:tls';
import { keyExchangeGroups } from '../../../base/index.ts';
import type { ClusterDialer, KubeletConnector } from '../../../kubernetes/client/index.ts';
import { type Clock, SocketError, type World } from '../../../platform/index.ts';
import type { UserInfo } from '../attributes.ts';
import { Auditor, type AuditPolicy, type AuditSink } from '../audit/index.ts';
import { MaxInFlight } from '../flowcontrol/index.ts';
import type { ApiServer } from '../server.ts';
import { type CertificateAuthenticator, identifyConnection } from './authentication.ts';
import type { Certificates } from './crypto/certificates.ts';
import { Deadlines } from './request-timeouts.ts';
import type { HttpDeps, VersionInfo } from './deps.ts';
import { createApiDocuments } from './documents/api-documents.ts';
import { type ConnectionIdentity, createUpgradeExchange, Http1Exchange, Http2Exchange } from './exchange.ts';
import { handleExchange } from './handler.ts';
import { createMetrics } from './metrics/metrics.ts';
import type { HttpOutbound } from './outbound/outbound.ts';
import { createTokenSigner } from './crypto/token-signer.ts';

export interface HttpServerOptions {
  readonly apiServer: ApiServer;
  readonly world: Pick<World, 'clock' | 'random'>;
  /** The time in the cluster, if it can run faster than the real time. Default: the world's clock. */
  readonly clusterClock?: Clock;
  /** With 0, the system chooses a free port. */
  readonly port: number;
  readonly certificates: Pick<Certificates, 'authority' | 'server' | 'tokenKeyPem'> &
    Partial<Pick<Certificates, 'frontProxy'>>;
  /** Accepts more client certificates. Default: none. */
  readonly otherAuthority?: CertificateAuthenticator;
  /** Why a certificate of the lab's authority with these groups is no longer valid. Default: all are valid. */
  readonly certificateRefusal?: (groups: readonly string[]) => string | undefined;
  readonly kubelets: KubeletConnector;
  readonly dialer: ClusterDialer;
  /** Lets the lab's terminal reach nodes. Default: it can't. */
  readonly dialFromComputer?: HttpDeps['dialFromComputer'];
  readonly portForwards?: HttpDeps['portForwards'];
  readonly privateLists?: HttpDeps['privateLists'];
  /** Calls aggregated API servers. Default: they can't be reached. */
  readonly outbound?: HttpOutbound;
  readonly version: VersionInfo;
  /** Which requests are recorded, and where. Default: none. Kubernetes: --audit-policy-file, --audit-log-path. */
  readonly audit?: { readonly policy: AuditPolicy; readonly sink: AuditSink };
}

export interface RunningHttpServer {
  readonly port: number;
  /** Serves HTTP/1.1 without TLS on a connection inside this process. The caller knows its user, and closes it. */
  serve(connection: Duplex, user: UserInfo): void;
  /** Closes every connection at once. It may be called several times. */
  close(): Promise<void>;
}

/**
 * The largest number of HTTP/2 streams on a connection. A busy client (an e2e run, k9s) has about 100 watches on one
 * connection. Kubernetes: --http2-max-streams-per-connection 1000.
 */
const streamsMax = 1000;
/** With this window, a body or list of 3 MiB is sent without waiting for updates. */
const windowBytes = 4 * 1024 * 1024;
/** The limit for a request's headers, as in Go. Node.js' 16 KiB are too few for a long exec command. */
const headerBytesMax = 1024 * 1024;
/** If a request is refused because of its headers, the client may still send this much before it is disconnected. */
const refusedBytesMax = 16 * headerBytesMax;

/** Serves the API on 127.0.0.1 with HTTP/2 and HTTP/1.1. Rejects with a SocketError if the port is taken. */
export async function startHttpServer(options: HttpServerOptions): Promise<RunningHttpServer> {
  const { apiServer, certificates } = options;
  let address: string | undefined; // known after the server listens
  const documents = createApiDocuments(
    apiServer.resources,
    options.version.gitVersion,
    apiServer.aggregator,
    () => address,
  );
  const auditor =
    options.audit === undefined
      ? undefined
      : new Auditor(options.audit.policy, options.audit.sink, options.world.clock);
  const metrics = createMetrics(options.world.clock, apiServer, auditor);
  const deps: HttpDeps = {
    apiServer,
    documents,
    world: options.world,
    clusterClock: options.clusterClock ?? options.world.clock,
    kubelets: options.kubelets,
    dialer: options.dialer,
    dialFromComputer: options.dialFromComputer,
    portForwards: options.portForwards,
    privateLists: options.privateLists,
    outbound: options.outbound,
    version: options.version,
    metrics,
    deadlines: new Deadlines(options.world.clock, (labels) => metrics.timedOut(labels)),
    maxInFlight: new MaxInFlight(),
    auditor,
    tokenSigner: createTokenSigner(certificates.tokenKeyPem),
  };
  const connections = new WeakMap<Duplex, Connection>();
  const connect = (): HttpDeps => ({ ...deps, apiServer: apiServer.connect?.() ?? apiServer });
  const frontProxyPem = certificates.frontProxy?.authority.certificatePem;
  const frontProxyAuthority = frontProxyPem === undefined ? undefined : new X509Certificate(frontProxyPem);
  const http1 = createHttp1Server(deps, connections);
  const tls = createTlsServer({
    ALPNProtocols: ['h2', 'http/1.1'],
    key: certificates.server.keyPem,
    cert: certificates.server.certificatePem,
    ca: [certificates.authority.certificatePem, ...(frontProxyPem === undefined ? [] : [frontProxyPem])],
    requestCert: true,
    rejectUnauthorized: false,
    minVersion: 'TLSv1.2',
    ecdhCurve: keyExchangeGroups(process.versions.openssl),
    noDelay: true,
  });
  // Every TCP connection, even before its TLS handshake is complete.
  const rawSockets = new Set<Duplex>();
  tls.on('connection', (socket) => {
    rawSockets.add(socket);
    socket.once('close', () => rawSockets.delete(socket));
  });
  tls.on('secureConnection', (socket) => {
    socket.on('error', ignore);
    const identity = identifyConnection(socket, frontProxyAuthority, options.otherAuthority);
    const refusal = identity.user && options.certificateRefusal?.(identity.user.groups);
    const connection = {
      deps: connect(),
      identity: refusal === undefined ? identity : { user: undefined, refused: true, refusal },
    };
    connections.set(socket, connection);
    if (socket.alpnProtocol === 'h2') serveHttp2(socket, connection);
    else http1.emit('connection', socket);
  });
  tls.on('tlsClientError', ignore);

  const port = await listen(tls, options.port);
  address = `127.0.0.1:${port}`;
  let closing: Promise<void> | undefined;
  return {
    port,
    serve(connection, user) {
      connections.set(connection, { deps: connect(), identity: { user, refused: false } });
      http1.emit('connection', connection);
    },
    close() {
      closing ??= new Promise((resolve) => {
        documents.dispose();
        deps.deadlines.dispose();
        http1.close();
        tls.close(() => resolve());
        for (const socket of rawSockets) socket.destroy();
      });
      return closing;
    },
  };
}

/** Who is at one end of a connection, and which API server is at the other. */
interface Connection {
  readonly deps: HttpDeps;
  readonly identity: ConnectionIdentity;
}

function createHttp1Server(shared: HttpDeps, connections: WeakMap<Duplex, Connection>): HttpServer {
  const http1 = createHttpServer({
    maxHeaderSize: headerBytesMax,
    keepAliveTimeout: 0,
    requestTimeout: 0,
    headersTimeout: 0,
    connectionsCheckingInterval: 2 ** 31 - 1,
  });
  const connectionOf = (socket: Duplex): Connection =>
    connections.get(socket) ?? { deps: shared, identity: { user: undefined, refused: true } };
  http1.on('request', (request, response) => {
    response.on('error', ignore);
    const { deps, identity } = connectionOf(request.socket);
    handleExchange(deps, new Http1Exchange(request, response, identity));
  });
  http1.on('checkContinue', (request, response) => {
    response.writeContinue();
    http1.emit('request', request, response);
  });
  http1.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    socket.on('error', ignore);
    const { deps, identity } = connectionOf(socket);
    handleExchange(deps, createUpgradeExchange(request, socket, head, identity));
  });
  http1.on('clientError', (error: NodeJS.ErrnoException, socket) => {
    // Each further part of a bad request causes another error. The client reads the answer only after it has sent
    // everything.
    if (socket.writableEnded && (socket as TLSSocket).bytesRead < refusedBytesMax) return;
    const status = error.code === 'HPE_HEADER_OVERFLOW' ? '431 Request Header Fields Too Large' : '400 Bad Request';
    if (socket.writable)
      socket.end(`HTTP/1.1 ${status}\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n${status}`);
    else socket.destroy();
    // Unread data would reset the connection before the client reads the answer.
    socket.resume();
  });
  return http1;
}

function serveHttp2(socket: TLSSocket, { deps, identity }: Connection): void {
  const session: ServerHttp2Session = performServerHandshake(socket, {
    settings: {
      maxConcurrentStreams: streamsMax,
      initialWindowSize: windowBytes,
      maxHeaderListSize: headerBytesMax,
    },
    maxSessionMemory: 1000,
  });
  session.setLocalWindowSize(windowBytes);
  session.on('error', () => socket.destroy());
  session.on('stream', (stream: ServerHttp2Stream, headers) => {
    stream.on('error', ignore);
    handleExchange(deps, new Http2Exchange(stream, headers, identity));
  });
}

function listen(server: ReturnType<typeof createTlsServer>, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const onError = (error: NodeJS.ErrnoException) => {
      reject(
        new SocketError(
          error.code === 'EACCES' ? 'EACCES' : 'EADDRINUSE',
          `listen on 127.0.0.1:${port}: ${error.message}`,
        ),
      );
    };
    server.once('error', onError);
    server.listen({ port, host: '127.0.0.1' }, () => {
      server.off('error', onError);
      server.on('error', ignore);
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}

/** A socket may fail at any time. The owner of a stream notices this when the stream closes. */
function ignore(): void {}
