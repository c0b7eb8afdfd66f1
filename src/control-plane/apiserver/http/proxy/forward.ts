import { type IncomingMessage, request as httpRequest } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';
import { promisify } from 'node:util';
import { brotliDecompress, gunzip, inflate } from 'node:zlib';
import { codeOf, dialFailure, messageOf } from '../../../../base/index.ts';
import type { HttpDeps } from '../deps.ts';
import { hostOf } from '../headers.ts';
import { serviceUnavailable } from '../http-errors.ts';
import type { Exchange, ResponseHeaders } from '../exchange.ts';
import { toNodeDuplex } from '../../../../platform/real/index.ts';
import { joinUpgraded, passAnswer, requestHeaders, responseHeaders, sendBody } from './pass-on.ts';
import { type LinkRewriting, rewriteHtml, rewriteLink } from './rewrite.ts';
import type { ProxyTarget } from './target.ts';

/** Links are rewritten in memory. So larger pages are passed on unchanged. */
const htmlBytesMax = 8 * 1024 * 1024;

export interface ProxyPaths {
  /** The proxy's own part of the path, without the program's. */
  readonly prefix: string;
  /** Path and query for the program. */
  readonly path: string;
}

/** Sends a request into the cluster network, and its answer back. Rejects with 503 if nobody answers. */
export async function forwardRequest(
  deps: HttpDeps,
  exchange: Exchange,
  target: ProxyTarget,
  paths: ProxyPaths,
): Promise<void> {
  const connection = await dial(deps, target);
  const host = hostOf(exchange.headers) ?? `${target.ip}:${target.port}`;
  const rewriting: LinkRewriting = { prefix: paths.prefix, hosts: [`${target.ip}:${target.port}`, target.ip, host] };
  const headers = requestHeaders(exchange, host, `${paths.prefix}${paths.path.split('?')[0] ?? ''}`);
  if (exchange.upgrade === undefined) headers['connection'] = 'close';
  return new Promise((resolve, reject) => {
    const outgoing = httpRequest({
      method: exchange.method,
      path: paths.path,
      headers,
      setHost: false,
      createConnection: () => connection,
    });
    exchange.onClose(() => {
      outgoing.destroy();
      resolve();
    });
    outgoing.on('error', (error) => {
      if (exchange.answered) exchange.destroy();
      reject(
        serviceUnavailable(
          `error trying to reach service: ${/hang up|ECONNRESET|stream closed/.test(error.message) ? 'EOF' : error.message}`,
        ),
      );
    });
    outgoing.on('response', (response) => void answer(exchange, response, rewriting).then(resolve, reject));
    outgoing.on('upgrade', (response: IncomingMessage, socket: Duplex, head: Buffer) => {
      joinUpgraded(exchange, response, socket, head);
      resolve();
    });
    sendBody(exchange, outgoing);
  });
}

async function dial(deps: HttpDeps, { scheme, ip, port }: ProxyTarget): Promise<Duplex> {
  try {
    const plain = toNodeDuplex(await deps.dialer.dial(ip, port));
    // The program's certificate is not checked. Kubernetes: proxy transports skip verification.
    return scheme === 'http' ? plain : connectTls({ socket: plain, rejectUnauthorized: false });
  } catch (error) {
    const address = `${ip}:${port}`;
    const why = dialFailure(codeOf(error), address) ?? `dial tcp ${address}: ${messageOf(error)}`;
    throw serviceUnavailable(`error trying to reach service: ${why}`);
  }
}

async function answer(exchange: Exchange, response: IncomingMessage, rewriting: LinkRewriting): Promise<void> {
  const headers = responseHeaders(response);
  const code = response.statusCode ?? 502;
  const { location } = response.headers;
  if (location !== undefined) headers['location'] = rewriteLink(location, rewriting);
  else if (/^text\/html\b/i.test(response.headers['content-type'] ?? '') && exchange.method !== 'HEAD') {
    const length = Number(response.headers['content-length'] ?? 0);
    if (length <= htmlBytesMax) return answerHtml(exchange, response, code, headers, rewriting);
  }
  return passAnswer(exchange, response, headers);
}

const unpackers: Readonly<Record<string, (bytes: Buffer, options: { maxOutputLength: number }) => Promise<Buffer>>> = {
  gzip: promisify(gunzip),
  deflate: promisify(inflate),
  br: promisify(brotliDecompress),
};

async function answerHtml(
  exchange: Exchange,
  response: IncomingMessage,
  code: number,
  headers: ResponseHeaders,
  rewriting: LinkRewriting,
): Promise<void> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > htmlBytesMax) throw serviceUnavailable('error trying to reach service: page is too large');
  }
  let bytes: Buffer = Buffer.concat(chunks);
  const encoding = response.headers['content-encoding'];
  if (encoding !== undefined && encoding !== 'identity') {
    const unpack = unpackers[encoding];
    if (unpack === undefined) return exchange.respond(code, headers, bytes);
    bytes = await unpack(bytes, { maxOutputLength: htmlBytesMax }).catch(() => {
      throw serviceUnavailable('error trying to reach service: the page is not what its content encoding says');
    });
    delete headers['content-encoding'];
  }
  exchange.respond(code, headers, Buffer.from(rewriteHtml(bytes.toString('utf8'), rewriting), 'utf8'));
}
