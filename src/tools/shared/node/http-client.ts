import type { Agent, ClientRequest, IncomingMessage, RequestOptions } from 'node:http';
import { dialFailure, sslReason } from '../../../base/index.ts';
import { ProxyError } from '../../../platform/index.ts';
import { timerMsMax } from '../../../platform/real/index.ts';
import {
  createRoute,
  type Dial,
  findProxy,
  type RouteOptions,
  trustedAuthorities,
} from '../../../platform/real/outbound/index.ts';
import {
  ConnectionError,
  type HttpAnswer,
  type HttpClient,
  type Machine,
  type ServerAddress,
  UpgradeRefused,
} from '../machine.ts';
import { openWebSocket } from './web-socket.ts';

/** Where a client runs. */
export interface ClientPlace {
  /** Names the proxy, and the system's authorities. */
  readonly environment: Machine['environment'];
  /** Set in a container. The client then uses neither the computer's network nor its authorities. */
  readonly dial?: Dial;
  readonly lookup?: RouteOptions['lookup'];
}

/** Sends requests over a few connections that stay open. Loads TLS only for https addresses. */
export function createHttpClient(
  server: ServerAddress,
  connections?: Agent,
  { environment, dial, lookup }: ClientPlace = { environment: process.env },
): HttpClient {
  const address = new URL(server.url);
  const isSecure = address.protocol === 'https:';
  // Not http.request: in VS Code that replaces the agent, and with it the kubeconfig's proxy.
  const { ClientRequest } = process.getBuiltinModule('node:http');
  const authorities = () => (dial === undefined ? trustedAuthorities(environment) : []);
  const routing = { proxy: findProxy(server.proxyUrl, address, environment), dial, lookup, authorities };
  const route = createRoute(address, routing);
  const socketRoute = route.targetPrefix === '' ? route : createRoute(address, { ...routing, alwaysTunnels: true });
  const failure = (error: Error) =>
    error instanceof ProxyError
      ? new ConnectionError(`proxyconnect tcp: ${error.message}`)
      : new ConnectionError(connectionError(error, address).message + route.via);
  const options: RequestOptions & import('node:tls').ConnectionOptions = {
    host: address.hostname.replace(/^\[|\]$/g, ''),
    port: address.port === '' ? (isSecure ? 443 : 80) : Number(address.port),
    protocol: address.protocol,
    defaultPort: isSecure ? 443 : 80,
    agent: connections ?? route.agent,
    ...(server.certificateAuthority === undefined ? {} : { ca: server.certificateAuthority }),
    ...(server.clientCertificate === undefined ? {} : { cert: server.clientCertificate }),
    ...(server.clientKey === undefined ? {} : { key: server.clientKey }),
    ...(server.serverName === undefined ? {} : { servername: server.serverName }),
    ...(server.insecure === true ? { rejectUnauthorized: false } : {}),
  };
  /** Reading the system's authorities takes long, so all connections share one context. Throws if a key is broken. */
  const withAuthorities = () => {
    if (isSecure && dial === undefined && server.certificateAuthority === undefined && server.insecure !== true)
      options.secureContext ??= process.getBuiltinModule('node:tls').createSecureContext({
        ca: authorities(),
        cert: server.clientCertificate,
        key: server.clientKey,
      });
    return options;
  };
  return {
    async send({ method, path, headers, body, timeoutMs: wantedMs = 0, signal }) {
      const timeoutMs = Math.min(wantedMs, timerMsMax);
      const request = new ClientRequest({
        ...withAuthorities(),
        method,
        path: route.targetPrefix + path,
        headers: {
          ...(headers as Record<string, string>),
          ...route.headers,
          ...(body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) }),
        },
        ...(timeoutMs > 0 ? { timeout: timeoutMs } : {}), // also while it connects
        ...(signal === undefined ? {} : { signal }),
      });
      try {
        const answer = await new Promise<IncomingMessage>((resolve, reject) => {
          if (timeoutMs > 0) limitTime(request, timeoutMs, reject);
          void sendBody(request.on('response', resolve).on('error', reject), body);
        });
        route.checkStatus(answer.statusCode ?? 0);
        return toAnswer(answer, server.url, route.via, signal);
      } catch (error) {
        request.destroy();
        throw signal?.aborted === true ? error : failure(error as Error);
      }
    },
    openSocket: async (path, protocols, headers) =>
      openWebSocket({ ...withAuthorities(), agent: connections ?? socketRoute.agent }, path, protocols, headers).catch(
        (error: Error) => {
          throw error instanceof UpgradeRefused ? error : failure(error);
        },
      ),
    dispose() {
      connections?.destroy();
      route.dispose();
      socketRoute.dispose();
    },
  };
}

/** Ends a request that is silent for too long, also while a proxy or a container has not given it a socket yet. */
function limitTime(request: ClientRequest, timeoutMs: number, reject: (error: Error) => void): void {
  const giveUp = () => {
    const error = new ConnectionError('context deadline exceeded (Client.Timeout exceeded while awaiting headers)');
    request.destroy(error);
    reject(error); // without a socket, a request reports nothing
  };
  const dialing = setTimeout(giveUp, timeoutMs);
  request.setTimeout(timeoutMs, giveUp);
  for (const event of ['socket', 'error']) request.once(event, () => clearTimeout(dialing));
}

const pieceBytes = 64 * 1024;

/**
 * Sends a body in pieces. A server that refuses a large body answers early and closes; its answer must still be read.
 */
async function sendBody(request: ClientRequest, body: string | Uint8Array = ''): Promise<void> {
  if (body.length <= pieceBytes) return void request.end(body);
  const bytes = typeof body === 'string' ? Buffer.from(body) : body;
  let isAnswered = false;
  request.once('response', () => (isAnswered = true));
  for (let start = 0; start < bytes.length && !isAnswered && !request.destroyed; start += pieceBytes)
    await new Promise<void>((resolve) => {
      request.write(bytes.subarray(start, start + pieceBytes), () => setImmediate(resolve));
    });
  if (!isAnswered) request.end();
}

function toAnswer(answer: IncomingMessage, url: string, via: string, signal?: AbortSignal): HttpAnswer {
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(answer.headers))
    headers[name] = Array.isArray(value) ? value.join('\n') : (value ?? '');
  return {
    status: answer.statusCode ?? 0,
    statusText:
      `${answer.statusCode} ${answer.statusMessage ?? ''}`.trim() + ((answer.statusCode ?? 0) >= 400 ? via : ''),
    headers,
    body: bodyOf(answer, url, signal),
  };
}

async function* bodyOf(answer: IncomingMessage, url: string, signal?: AbortSignal): AsyncIterable<Uint8Array> {
  try {
    yield* answer as AsyncIterable<Uint8Array>;
  } catch (error) {
    if (signal?.aborted === true) return;
    throw connectionError(error as NodeJS.ErrnoException, new URL(url));
  }
}

/** Translates Node.js' errors into Go's texts. People search the web for these. */
function connectionError(error: NodeJS.ErrnoException, address: URL): Error {
  if (error instanceof ConnectionError) return error;
  const port = address.port === '' ? (address.protocol === 'https:' ? '443' : '80') : address.port;
  const first = (error as { readonly errors?: readonly NodeJS.ErrnoException[] }).errors?.[0] ?? error;
  const dialText = dialFailure(first.code, `${address.hostname}:${port}`);
  if (dialText !== undefined) return new ConnectionError(dialText);
  switch (first.code) {
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return new ConnectionError(`dial tcp: lookup ${address.hostname}: no such host`);
    case 'ECONNRESET':
      return new ConnectionError('EOF');
    case 'DEPTH_ZERO_SELF_SIGNED_CERT':
    case 'SELF_SIGNED_CERT_IN_CHAIN':
    case 'UNABLE_TO_VERIFY_LEAF_SIGNATURE':
    case 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY':
      return new ConnectionError('tls: failed to verify certificate: x509: certificate signed by unknown authority');
    case 'EPROTO':
      if (sslReason(first.message) === 'wrong version number')
        return new ConnectionError('http: server gave HTTP response to HTTPS client');
      return new ConnectionError(first.message);
    default:
      return new ConnectionError(first.message);
  }
}
