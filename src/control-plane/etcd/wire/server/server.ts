import {
  createSecureServer,
  Http2ServerRequest,
  Http2ServerResponse,
  type IncomingHttpHeaders,
  type ServerHttp2Session,
  type ServerHttp2Stream,
} from 'node:http2';
import type { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { Code, ConnectError, type HandlerContext } from '@connectrpc/connect';
import { connectNodeAdapter } from '@connectrpc/connect-node';
import { keyExchangeGroups } from '../../../../base/index.ts';
import { StoreError } from '../../store.ts';
import { describeMethod } from '../descriptors.ts';
import { type MethodName, methods } from '../messages.ts';
import { authIsNotEnabled, authService } from './auth-service.ts';
import { clusterService } from './cluster-service.ts';
import { toGrpcError } from './errors.ts';
import { answerHttp } from './http.ts';
import { kvService } from './kv-service.ts';
import { leaseService } from './lease-service.ts';
import { maintenanceService } from './maintenance-service.ts';
import { withRequestLog } from './request-log.ts';
import type { Call, Handlers, Served, Weigh } from './served.ts';
import { answerUnary, refuse } from './unary.ts';
import { WatchStream } from './watch-stream.ts';

/** The PEM texts of etcd's authority, and of the server's certificate and key. */
export interface ServerTls {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
}

/** A client may send this much before the server has read it. With less, large values travel slowly. */
const windowBytes = 1024 * 1024;
/** Requests in a stream hold only a key or a lease. */
const streamedBytesMax = 64 * 1024;
/** A client that needs a leader loses its streams between one and two such times without one. */
const leaderCheckMs = 3000;
/** A call to a paused member waits. It looks this often whether the member goes on. */
const pausedCheckMs = 100;

const methodsByPath = new Map(
  (Object.keys(methods) as MethodName[]).map((name) => {
    const method = describeMethod(name);
    return [`/${method.parent.typeName}/${method.name}`, name];
  }),
);

/**
 * Serves etcd's v3 API for one member. Returns the function that takes a new TCP connection. Only a certificate of
 * etcd's own authority gets in. Unless `clients` is 'all', it also needs the organization system:masters.
 */
export function createServer(
  served: Served,
  tls: ServerTls,
  clients: 'administrators' | 'all' = 'administrators',
): (socket: Duplex) => void {
  const { room, member, clock } = served;
  const services: Handlers = {
    ...kvService(served),
    ...leaseService(served),
    ...clusterService(served),
    ...maintenanceService(served),
    ...authService(served),
    watch: (requests, ended) => new WatchStream(served, ended).answer(requests),
  };
  const handlers = withRequestLog(services, served);
  const answerStream = streamServer(served, handlers);
  const answer = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
    if (!headers['content-type']?.startsWith('application/grpc')) return answerHttp(stream, headers[':path'], member);
    const name = methodsByPath.get(headers[':path'] ?? '');
    if (name === undefined) return refuse(stream, unknownMethod(headers[':path']));
    if (needsLeader(headers['hasleader']) && member.status().leader === undefined)
      return refuse(stream, new StoreError('no-leader'));
    const [, requestName, responseName, streaming] = methods[name];
    if (streaming === undefined) {
      const handler = handlers[name] as (request: never, call: Call) => Promise<object>;
      const handle = async (request: never, weigh: Weigh) => {
        while (member.state() === 'Paused' && !stream.destroyed) await clock.sleep(pausedCheckMs);
        return handler(request, { weigh });
      };
      return void answerUnary(stream, { requestName, responseName, handle }, room);
    }
    if (!room.take('streams')) return refuse(stream, new StoreError('too-many-requests'));
    stream.on('close', () => room.give('streams'));
    answerStream(stream, headers);
  };
  const server = createSecureServer({
    ...tls,
    requestCert: true,
    rejectUnauthorized: true,
    ecdhCurve: keyExchangeGroups(process.versions.openssl),
    maxSessionMemory: 512, // the room limits it for all sessions together
    settings: { maxConcurrentStreams: 1000, initialWindowSize: windowBytes },
  });
  server.on('session', (session: ServerHttp2Session) => {
    const subject = (session.socket as TLSSocket).getPeerX509Certificate()?.subject ?? '';
    const isAdmitted = clients === 'all' || subject.split('\n').includes('O=system:masters');
    session.setLocalWindowSize(windowBytes);
    session.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
      stream.on('error', ignore);
      if (isAdmitted) answer(stream, headers);
      else refuse(stream, new ConnectError('etcdserver: permission denied', Code.PermissionDenied));
    });
  });
  return (socket) => {
    if (!room.take('connections')) return void socket.destroy();
    socket.once('close', () => room.give('connections'));
    server.emit('connection', socket);
  };
}

/** Answers the methods that stream. Connect sends the next message only when the last one is on its way. */
function streamServer(served: Served, handlers: Handlers) {
  const adapter = connectNodeAdapter({
    connect: false,
    grpcWeb: false,
    acceptCompression: [],
    readMaxBytes: streamedBytesMax,
    routes(router) {
      for (const name of ['watch', 'leaseKeepAlive', 'snapshot'] as const) {
        const handler = handlers[name] as (request: unknown, ended: AbortSignal) => AsyncIterable<object>;
        router.rpc(
          describeMethod(name) as never,
          async function* (request: unknown, context: HandlerContext) {
            const { signal: ended, requestHeader } = context;
            const signal = needsLeader(requestHeader.get('hasleader')) ? untilNoLeader(served, ended) : ended;
            try {
              yield* handler(request, signal);
              signal.throwIfAborted();
            } catch (error) {
              throw toGrpcError(error);
            }
          } as never,
        );
      }
    },
  });
  return (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) =>
    adapter(new Http2ServerRequest(stream, headers, {}, []), new Http2ServerResponse(stream));
}

/** etcd: clientv3.WithRequireLeader. */
function needsLeader(header: unknown): boolean {
  return header === 'true';
}

/** Also aborts when the member has no leader, so that the client goes to another. etcd: monitorLeader. */
function untilNoLeader({ clock, member }: Served, ended: AbortSignal): AbortSignal {
  const lost = new AbortController();
  const check = async () => {
    for (let misses = 0; misses < 2; misses = member.status().leader === undefined ? misses + 1 : 0) {
      await clock.sleep(leaderCheckMs, ended);
      if (ended.aborted) return lost.abort(ended.reason);
    }
    lost.abort(new StoreError('no-leader'));
  };
  void check();
  return lost.signal;
}

function unknownMethod(path = ''): Error {
  if (path.startsWith('/etcdserverpb.Auth/')) return authIsNotEnabled();
  return new ConnectError(`unknown method ${path.slice(0, 100)}`, Code.Unimplemented);
}

function ignore(): void {}
