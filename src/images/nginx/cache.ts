// What nginx takes from its cache, and what it keeps there. nginx: ngx_http_upstream.c, ngx_http_upstream_cache.
import { concatBytes, decodeHex, encodeText } from '../../base/index.ts';
import { md5 } from '../../platform/index.ts';
import { FileError } from '../../linux/kernel/index.ts';
import { type ClientRequest, HttpProtocolError, type HttpResponse } from '../../linux/lib/index.ts';
import { type Block, inherited, setting, wordsOf } from './block.ts';
import type { CacheZone, Entry } from './cache-zone.ts';
import { describeFileError } from './config-error.ts';
import { readMs } from './units.ts';
import type { Exchange } from './exchange.ts';
import { logError } from './logs.ts';
import { UpstreamError } from './upstream.ts';
import { fill } from './variables.ts';

/** A larger answer is passed on, but not kept: it waits in memory until it is complete. */
const bodyBytesMax = 4 * 1024 * 1024;
/** With these, a server might send only a part of its answer, or none. */
const conditionalHeaders = /^(?:if-(?:modified-since|unmodified-since|none-match|match|range)|range)$/i;

/**
 * Answers from the location's cache, or else asks `send`, and keeps its answer. `origin` is the start of the default
 * key, such as `http://web`. Rejects as `send` does.
 */
export async function throughCache(
  exchange: Exchange,
  origin: string,
  request: ClientRequest,
  send: (request: ClientRequest) => Promise<HttpResponse>,
): Promise<HttpResponse> {
  const { block, config, process, variables } = exchange;
  const name = setting(block, 'proxy_cache');
  const zone = name === undefined ? undefined : config.caches.get(await fill(exchange, name));
  if (zone === undefined || !['GET', 'HEAD', ...wordsOf(block, 'proxy_cache_methods')].includes(request.method))
    return send(request);
  const pattern = setting(block, 'proxy_cache_key');
  const key = pattern === undefined ? origin + request.target : await fill(exchange, pattern);
  const isBypassed = await isAnyTrue(exchange, 'proxy_cache_bypass');
  const { hash, entry } = isBypassed ? { hash: md5(encodeText(key)), entry: undefined } : find(exchange, zone, key);
  const setCacheStatus = (status: string) => variables.set('upstream_cache_status', status);
  const answer = (status: string, found: Entry): HttpResponse => {
    setCacheStatus(status);
    exchange.isPassedOn = false;
    return { ...found, body: '', stream: once(found.body), streamBytes: found.body.length };
  };
  if (entry !== undefined && process.system.nowMs() < entry.validUntilMs) return answer('HIT', entry);
  setCacheStatus(isBypassed ? 'BYPASS' : entry === undefined ? 'MISS' : 'EXPIRED');
  const mayUseStale = (trouble: string) => wordsOf(block, 'proxy_cache_use_stale').includes(trouble);
  const headers = [...request.headers].filter(([header]) => !conditionalHeaders.test(header));
  let response: HttpResponse;
  try {
    response = await send({ ...request, headers, method: request.method.replace(/^HEAD$/, 'GET') });
  } catch (error) {
    if (entry === undefined || !(error instanceof UpstreamError)) throw error;
    if (!mayUseStale(error.status === 504 ? 'timeout' : 'error')) throw error;
    return answer('STALE', entry);
  }
  if (entry !== undefined && mayUseStale(`http_${response.status}`)) {
    response.close?.();
    return answer('STALE', entry);
  }
  const nowMs = process.system.nowMs();
  const validMs = validMsOf(block, response, nowMs);
  if (!(validMs > 0) || (await isAnyTrue(exchange, 'proxy_no_cache'))) return response;
  exchange.isPassedOn = false;
  const { status, statusText = '', headers: kept = [] } = response;
  const variant = variantOf(exchange, key, response);
  return passOnAndKeep(exchange, response, (body) => {
    const file = variant === '' || hash !== variant ? md5(encodeText(key)) : hash;
    try {
      zone.write(file, { key, validUntilMs: nowMs + validMs, variant, status, statusText, headers: kept, body });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      logError(process, config, 'crit', `open() "${zone.pathOf(file)}" failed (${describeFileError(error)})`);
    }
  });
}

/** The first answer for a key is in the key's file. If its variant is not the request's, the variant names the file. */
function find(exchange: Exchange, zone: CacheZone, key: string): { hash: string; entry: Entry | undefined } {
  const hash = md5(encodeText(key));
  const entry = zone.read(hash);
  if (entry === undefined || entry.variant === '') return { hash, entry };
  const variant = variantOf(exchange, key, entry);
  return variant === entry.variant ? { hash, entry } : { hash: variant || hash, entry: zone.read(variant) };
}

/** A hash of the key and of the request's headers that the answer's `Vary` names. Empty if it names none. */
function variantOf({ block, request }: Exchange, key: string, response: HttpResponse): string {
  const names =
    headerUnlessIgnored(block, response, 'vary')
      ?.toLowerCase()
      .match(/[^ ,]+/g) ?? [];
  const lines = names.slice(0, 64).map((name) => encodeText(`${name}:${request.header(name) ?? ''}\r\n`));
  return names.length === 0 ? '' : md5(decodeHex(md5(encodeText(key))), ...lines);
}

/** How long an answer may be used. The server's headers come before `proxy_cache_valid`. 0, less or NaN: not at all. */
function validMsOf(block: Block, response: HttpResponse, nowMs: number): number {
  const header = (name: string) => headerUnlessIgnored(block, response, name);
  const vary = header('vary') ?? '';
  if (response.tunnel !== undefined || setting(block, 'proxy_buffering') === 'off') return 0;
  if (header('set-cookie') !== undefined || vary === '*' || vary.length > 128) return 0;
  const control = header('cache-control')?.toLowerCase() ?? '';
  const accelerated = /^\d{1,10}$/.exec(header('x-accel-expires') ?? '')?.[0];
  if (accelerated === undefined && /no-cache|no-store|private/.test(control)) return 0;
  const seconds = accelerated ?? (/s-maxage=(\d{1,10})/.exec(control) ?? /max-age=(\d{1,10})/.exec(control))?.[1];
  if (seconds !== undefined) return Number(seconds) * 1000;
  const expires = header('expires');
  if (expires !== undefined) return expires.endsWith('GMT') ? Date.parse(expires) - nowMs : 0;
  const rule = inherited(block, 'proxy_cache_valid').find(({ args }) =>
    (args.length === 1 ? ['200', '301', '302'] : args.slice(0, -1)).some((code) =>
      ['any', String(response.status)].includes(code),
    ),
  );
  return readMs(rule?.args.at(-1) ?? '0');
}

/** All values of a header of the answer, unless `proxy_ignore_headers` names it. */
function headerUnlessIgnored(block: Block, { headers = [] }: HttpResponse, name: string): string | undefined {
  if (wordsOf(block, 'proxy_ignore_headers').some((word) => word.toLowerCase() === name)) return undefined;
  const values = headers.filter(([each]) => each.toLowerCase() === name).map(([, value]) => value);
  return values.length === 0 ? undefined : values.join(', ');
}

/** Passes an answer on, and gives its body to `keep` if it has come whole. */
async function passOnAndKeep(
  { request }: Exchange,
  response: HttpResponse,
  keep: (body: Uint8Array) => void,
): Promise<HttpResponse> {
  let chunks: Uint8Array[] | undefined = [];
  async function* copy() {
    let bytes = 0;
    for await (const chunk of response.stream ?? []) {
      bytes += chunk.length;
      try {
        if (bytes > bodyBytesMax) chunks = undefined;
        // Each part costs memory besides its bytes.
        if (chunks !== undefined) request.life.hold(chunk.length + 128);
        chunks?.push(chunk.slice());
      } catch (error) {
        if (!(error instanceof HttpProtocolError)) throw error;
        chunks = undefined;
      }
      yield chunk;
    }
    const isWhole = bytes === (response.streamBytes ?? bytes) && !request.life.hasClientLeft;
    if (chunks !== undefined && isWhole) keep(concatBytes(chunks));
  }
  const stream = copy();
  // No client reads the body of these, so it is read here.
  if (request.method === 'HEAD' || response.status === 204)
    while (chunks !== undefined && !(await stream.next().catch(() => ({ done: true }))).done);
  return { ...response, stream };
}

async function isAnyTrue(exchange: Exchange, name: string): Promise<boolean> {
  for (const word of wordsOf(exchange.block, name)) if (!['', '0'].includes(await fill(exchange, word))) return true;
  return false;
}

async function* once(bytes: Uint8Array): AsyncIterable<Uint8Array> {
  yield bytes;
}
