import { createDeferred, decodeText, serverText, StreamClosedError } from '../../../base/index.ts';
import { NetworkError } from '../../kernel/net/errors.ts';
import { ProxyError, type ProxyRoute, TlsError } from '../../../platform/index.ts';
import type { Process } from '../../kernel/process/process.ts';
import {
  type ClientRequest,
  type ClientResponse,
  EmptyReplyError,
  type HttpUrl,
  proxyFor,
  sendRequest,
} from '../../lib/http/http-client.ts';
import { HttpProtocolError } from '../../lib/http/http-message.ts';
import { withTimeout } from '../../lib/with-timeout.ts';
import type { Body } from './body.ts';
import { CurlError, connectionReset } from './error.ts';
import { tlsFor, toCurlError } from './tls.ts';
import type { ConnectionSettings, CurlSettings } from './flags.ts';

const proxyExitCodes: Readonly<Record<ProxyError['reason'], number>> = { unresolved: 5, unreachable: 7, refused: 56 };

/** How far a transfer has got. */
export interface Progress {
  readonly startMs: number;
  stage: 'Resolving' | 'Connection' | 'Operation';
  sizeBytes: number;
  proxyName?: string | undefined;
}

/** The error of a transfer whose time is over. */
export function timedOut({ stage, sizeBytes, proxyName }: Progress, afterMs: number): CurlError {
  const received = stage === 'Operation' ? ` with ${sizeBytes} bytes received` : '';
  const via = proxyName === undefined ? '' : ` (through the proxy ${proxyName})`;
  return new CurlError(28, `${stage} timed out after ${Math.round(afterMs)} milliseconds${received}${via}`);
}

/** Sends one request. Resolves when the head of the response has arrived. Throws CurlError. */
export async function request(
  process: Process,
  settings: CurlSettings,
  url: HttpUrl,
  method: string,
  body: Body | undefined,
  progress: Progress,
): Promise<ClientResponse> {
  if (url.scheme !== 'http' && url.scheme !== 'https') throw new CurlError(1, `Protocol "${url.scheme}" not supported`);
  const say = (line: string) => void (settings.output.isVerbose && process.post(2, `* ${line}\n`));
  const { destination, tls, source, connectMs } = settings.connection;
  const { host, port } = destination(url);
  const proxy = await chooseProxy(process, settings.connection, url);
  if (proxy !== undefined) say(`Uses proxy ${proxy.name}`);
  progress.proxyName = proxy?.name;
  const outgoing: ClientRequest = {
    method,
    host,
    port,
    proxy,
    tls: url.scheme === 'http' ? undefined : tlsFor(process, url.host, { ...tls, say }),
    sourceIp: sourceIpOf(process, source),
    target: url.target,
    headers: settings.request.headersFor(url, body),
    body: body?.bytes,
    onResolved: () => {
      progress.stage = 'Connection';
    },
    onConnected: () => say(`Connected to ${url.host} port ${url.port}`),
  };
  const connected = createDeferred<void>();
  progress.stage = proxy === undefined ? 'Resolving' : 'Connection';
  try {
    const work = sendRequest(process, outgoing, (head) => {
      progress.stage = 'Operation';
      connected.resolve();
      if (settings.output.isVerbose) process.post(2, verboseHead('>', decodeText(head).trimEnd().split('\r\n')));
    });
    if (connectMs > 0 && (await withTimeout(process, Promise.race([work, connected.promise]), connectMs)) === 'late')
      throw timedOut(progress, connectMs);
    return await work;
  } catch (error) {
    if (error instanceof ProxyError) throw new CurlError(proxyExitCodes[error.reason], error.message);
    if (error instanceof EmptyReplyError) throw new CurlError(52, 'Empty reply from server');
    if (error instanceof HttpProtocolError) throw new CurlError(1, error.message);
    if (error instanceof TlsError) throw toCurlError(error, `${url.host}:${url.port}`);
    if (error instanceof StreamClosedError) throw connectionReset();
    if (!(error instanceof NetworkError)) throw error;
    if (error.code === 'ENOTFOUND') throw new CurlError(6, `Could not resolve host: ${url.host}`);
    if (error.code === 'ECONNRESET') throw connectionReset();
    const afterMs = Math.round(process.system.nowMs() - progress.startMs);
    throw new CurlError(
      error.code === 'ETIMEDOUT' ? 28 : 7,
      `Failed to connect to ${url.host} port ${url.port} after ${afterMs} ms: Could not connect to server`,
    );
  }
}

/** Throws CurlError. */
async function chooseProxy(
  process: Process,
  { destination, proxy, hostsWithoutProxy }: ConnectionSettings,
  url: HttpUrl,
): Promise<ProxyRoute | undefined> {
  if (proxy && process.system.spec.findProxy === undefined)
    throw new CurlError(4, serverText("-x is supported only in the lab's terminal"));
  const { host, port } = destination(url);
  if (host !== url.host || port !== url.port) {
    if (proxy) throw new CurlError(4, serverText('-x with --resolve or --connect-to is not supported in this lab'));
    return undefined;
  }
  return proxyFor(process, url, hostsWithoutProxy, proxy).catch((error: unknown) => {
    throw error instanceof ProxyError ? new CurlError(proxyExitCodes[error.reason], error.message) : error;
  });
}

/** The local address that --interface names, directly or by its device. Throws CurlError. */
function sourceIpOf(process: Process, wanted: string | undefined): string | undefined {
  if (wanted === undefined) return undefined;
  for (const { name, address } of process.system.network.interfaces().links) {
    const ip = address?.split('/')[0];
    if (ip !== undefined && (wanted === name || wanted === ip)) return ip;
  }
  throw new CurlError(45, `Could not bind to '${wanted}': it is not an interface of this container`);
}

/** The lines of a head as -v shows them. */
export const verboseHead = (mark: '<' | '>', lines: readonly string[]): string =>
  [...lines, ''].map((line) => `${mark} ${line}\n`).join('');
