import type { ClientHttp2Stream } from 'node:http2';
import { type Duplex, PassThrough } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { type CallOptions, createClient } from '@connectrpc/connect';
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node';
import { describeMethod } from './descriptors.ts';
import {
  type MethodName,
  methods,
  type Received,
  type RequestName,
  type ResponseName,
  type Sent,
  type Streaming,
} from './messages.ts';

/** Where an etcd is, and how to get in. Certificates and the key are PEM texts. */
export interface EtcdAddress {
  /** https://127.0.0.1:2379, or http://… for an etcd without TLS. */
  readonly endpoint: string;
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: string | undefined;
}

/**
 * One function for each of etcd's methods. A failure is a ConnectError, with gRPC's `code` and etcd's text in
 * `rawMessage`.
 */
export type EtcdClient = { readonly [Method in MethodName]: Call<Method> } & {
  /** Ends the connection, and all calls that are open. */
  close(): void;
};

type Call<Method extends MethodName> = (
  request: Streaming<Method> extends 'both' ? AsyncIterable<Sent<RequestName<Method>>> : Sent<RequestName<Method>>,
  options?: CallOptions,
) => Streaming<Method> extends 'nobody'
  ? Promise<Received<ResponseName<Method>>>
  : AsyncIterable<Received<ResponseName<Method>>>;

/**
 * A client of one member of etcd. It connects with the first call, and again after the connection was lost.
 * `openStream` replaces the computer's network.
 */
export function connectEtcd(
  { endpoint, ca, cert, key }: EtcdAddress,
  openStream?: (host: string, port: number) => Duplex,
): EtcdClient {
  const network = openStream && {
    createConnection({ protocol, hostname: host, port }: URL): Duplex {
      if (protocol !== 'https:') return openStream(host, Number(port || 80));
      return connectTls({ socket: openStream(host, Number(port || 443)), host, ca, cert, key, ALPNProtocols: ['h2'] });
    },
  };
  const sessionManager = network
    ? new EagerSessionManager(endpoint, {}, network)
    : new Http2SessionManager(endpoint, {}, { ca, cert, key });
  const transport = createGrpcTransport({ baseUrl: endpoint, sessionManager, acceptCompression: [] });
  const services = new Set((Object.keys(methods) as MethodName[]).map((name) => describeMethod(name).parent));
  return Object.assign(
    { close: () => sessionManager.abort() },
    ...[...services].map((service) => createClient(service, transport)),
  );
}

/**
 * Reads each response from the start. Without a real socket, a whole response can arrive before Connect begins to
 * iterate it, and Node.js would then report "Premature close".
 */
class EagerSessionManager extends Http2SessionManager {
  override async request(...args: Parameters<Http2SessionManager['request']>): Promise<ClientHttp2Stream> {
    const stream = await super.request(...args);
    const body = stream.pipe(new PassThrough());
    stream.once('close', () => body.end());
    return Object.assign(stream, { [Symbol.asyncIterator]: () => body[Symbol.asyncIterator]() });
  }
}
