import { ownValue } from '../../base/index.ts';
import { type HttpResponse, recodeBytes, recoded } from '../../linux/lib/index.ts';
import { bodyOf, headerOf, lengthOf, mediaTypeOf, withHeaders, withoutHeaders } from '../response-headers.ts';
import { setting, wordsOf } from './block.ts';
import { readBytes } from './units.ts';
import type { Exchange } from './exchange.ts';

/** A larger file is sent as it is, because it is compressed in memory. */
const fileBytesMax = 8 * 1024 * 1024;

/** Compresses a response if `gzip` is on, its type and length fit, and the client accepts it. */
export async function compress(exchange: Exchange, plain: HttpResponse): Promise<HttpResponse> {
  const { process, block } = exchange;
  if (setting(block, 'gzip') !== 'on' || ![200, 403, 404].includes(plain.status)) return plain;
  const bytes = bodyOf(plain);
  const lengthBytes = lengthOf(plain) ?? Number.POSITIVE_INFINITY;
  const types = ['text/html', ...wordsOf(block, 'gzip_types')];
  const type = mediaTypeOf(plain);
  if (!types.includes(type) && !types.includes('*')) return plain;
  if (lengthBytes < readBytes(setting(block, 'gzip_min_length') ?? '20') || bytes.length > fileBytesMax) return plain;
  if (headerOf(plain, 'content-encoding') !== undefined) return plain;
  const needsVary = setting(block, 'gzip_vary') === 'on' && headerOf(plain, 'vary') !== 'Accept-Encoding';
  const response = withHeaders(plain, needsVary ? [['Vary', 'Accept-Encoding']] : []);
  if (!acceptsGzip(exchange, plain)) return response;
  const whole = async function* () {
    yield await recodeBytes(process, bytes, 'compress');
  };
  const stream = plain.stream === undefined ? whole() : recoded(process, plain.stream, 'compress');
  return withHeaders(asChanged(withoutHeaders(response, 'accept-ranges'), stream), [['Content-Encoding', 'gzip']]);
}

/** True if a client may get a response in gzip. If it has come through a proxy, `gzip_proxied` decides. */
export function acceptsGzip({ process, block, request }: Exchange, response: HttpResponse): boolean {
  if (!/\bgzip\b(?!; ?q=0(?:\.0*)?(?:,|$))/.test(request.header('accept-encoding') ?? '')) return false;
  if (request.version === '1.0' && setting(block, 'gzip_http_version') !== '1.0') return false;
  if (request.header('via') === undefined) return true;
  const facts = {
    any: true,
    auth: request.header('authorization') !== undefined,
    expired: Date.parse(headerOf(response, 'expires') ?? '') < process.system.nowMs(),
    no_etag: headerOf(response, 'etag') === undefined,
    no_last_modified: headerOf(response, 'last-modified') === undefined,
  };
  const control = headerOf(response, 'cache-control') ?? '';
  return wordsOf(block, 'gzip_proxied').some((word) => ownValue(facts, word) ?? control.includes(word));
}

/** A response with a body of other bytes. It has no length, and its ETag is weak. */
export function asChanged(response: HttpResponse, stream: AsyncIterable<Uint8Array>): HttpResponse {
  const headers = (response.headers ?? []).map(
    ([name, value]) => [name, name.toLowerCase() === 'etag' ? value.replace(/^"/, 'W/"') : value] as const,
  );
  return { ...response, headers, stream, streamBytes: undefined };
}
