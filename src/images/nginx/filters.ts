// What nginx does to a response before it sends it, in the order of its filter modules.
import type { HttpResponse } from '../../linux/lib/index.ts';
import { selectRanges } from '../conditional-request.ts';
import { chunksOf, headerOf, lengthOf, mediaTypeOf, withHeaders, withoutHeaders } from '../response-headers.ts';
import { inherited, setting, wordsOf } from './block.ts';
import { compress } from './compress.ts';
import { errorPage } from './error-pages.ts';
import type { Exchange } from './exchange.ts';
import { withExpires } from './expires.ts';
import { substitute } from './sub-filter.ts';
import { readBytes } from './units.ts';
import { fill } from './variables.ts';

/** `expires` counts only for these. So does `add_header` without `always`. */
const goodStatuses = [200, 201, 204, 206, 301, 302, 303, 304, 307, 308];
const textTypes = ['text/xml', 'text/plain', 'text/vnd.wap.wml', 'application/javascript', 'application/rss+xml'];

/** Adds headers, replaces text, compresses, selects ranges, and limits the speed. */
export async function filterResponse(exchange: Exchange, plain: HttpResponse): Promise<HttpResponse> {
  let response = plain;
  for (const filter of [addHeaders, substitute, withCharset, compress, withRanges, limitRate]) {
    exchange.sent = response;
    response = await filter(exchange, response);
  }
  exchange.sent = response;
  return response;
}

async function addHeaders(exchange: Exchange, plain: HttpResponse): Promise<HttpResponse> {
  const isGood = goodStatuses.includes(plain.status);
  let response = isGood ? await withExpires(exchange, plain) : plain;
  for (const { args } of inherited(exchange.block, 'add_header')) {
    const [name = '', text = '', always] = args;
    if (!isGood && always === undefined) continue;
    const value = await fill(exchange, text);
    if (/^(?:etag|last-modified)$/i.test(name)) response = withoutHeaders(response, name.toLowerCase());
    if (value !== '') response = withHeaders(response, [[name, value]]);
  }
  return response;
}

async function withCharset(exchange: Exchange, response: HttpResponse): Promise<HttpResponse> {
  const charset = await fill(exchange, setting(exchange.block, 'charset') ?? 'off');
  if (charset === 'off' || charset === '' || response.status === 301 || response.status === 302) return response;
  const given = wordsOf(exchange.block, 'charset_types');
  const types = ['text/html', ...(given.length > 0 ? given : textTypes)];
  if (!types.includes(mediaTypeOf(response)) && !types.includes('*')) return response;
  const all = response.headers ?? [];
  const at = all.findIndex(([name]) => name.toLowerCase() === 'content-type');
  const type = all[at]?.[1];
  if (type === undefined || /charset=/i.test(type)) return response;
  return { ...response, headers: all.with(at, ['Content-Type', `${type}; charset=${charset}`]) };
}

/** The header Accept-Ranges marks a response that allows ranges. A server behind nginx selects them itself. */
function withRanges(exchange: Exchange, whole: HttpResponse): HttpResponse {
  const { process, block, request, number, isPassedOn } = exchange;
  const isForced = isPassedOn && setting(block, 'proxy_force_ranges') === 'on';
  if (!isForced && (isPassedOn || headerOf(whole, 'accept-ranges') === undefined)) return whole;
  const countMax = Number(setting(block, 'max_ranges') ?? Number.POSITIVE_INFINITY);
  const plain = withoutHeaders(whole, 'accept-ranges');
  if (whole.status !== 200 || countMax === 0 || lengthOf(whole) === undefined) return plain;
  const selected = selectRanges(request, plain, String(number).padStart(20, '0'), countMax);
  if (selected.status === 200) return withHeaders(plain, [['Accept-Ranges', 'bytes']]);
  if (selected.status === 206) return selected;
  return withHeaders({ ...errorPage(process, block, 416), close: whole.close }, selected.headers ?? []);
}

/** `limit_rate`: as in nginx, the first second's share goes out at once. */
async function limitRate(exchange: Exchange, response: HttpResponse): Promise<HttpResponse> {
  const { process, block, variables } = exchange;
  const bytesOf = async (name: string) => readBytes(await fill(exchange, setting(block, name) ?? '0')) || 0;
  const bytesPerSecond = variables.has('limit_rate')
    ? readBytes(variables.get('limit_rate') ?? '')
    : await bytesOf('limit_rate');
  if (!(bytesPerSecond > 0)) return response;
  let allowedBytes = bytesPerSecond + (await bytesOf('limit_rate_after'));
  async function* slowly(): AsyncIterable<Uint8Array> {
    for await (let chunk of chunksOf(response)) {
      for (; chunk.length > allowedBytes; allowedBytes = bytesPerSecond) {
        yield chunk.subarray(0, allowedBytes);
        chunk = chunk.subarray(allowedBytes);
        await process.sleep(1000);
      }
      allowedBytes -= chunk.length;
      yield chunk;
    }
  }
  return { ...response, stream: slowly(), streamBytes: lengthOf(response) };
}
