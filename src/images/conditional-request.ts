// Conditional requests and ranges, for the servers of files. nginx: ngx_http_not_modified_filter, ngx_http_range_filter.
import { concatBytes, encodeText } from '../base/index.ts';
import type { HttpRequest, HttpResponse } from '../linux/lib/index.ts';
import { bodyOf, headerOf, lengthOf, withHeaders, withoutHeaders } from './response-headers.ts';

/** Bytes of a body. The end is not included. */
interface ByteRange {
  readonly start: number;
  readonly end: number;
}

/**
 * The status that replaces 200 because of a request's conditions, if any. `modifiedSince` says which dates of
 * If-Modified-Since count as unchanged: none (`off`), only the file's own (`exact`), or later ones too (`before`).
 */
export function statusByConditions(
  request: HttpRequest,
  response: HttpResponse,
  modifiedSince: string,
): 304 | 412 | undefined {
  const modifiedMs = dateMs(headerOf(response, 'last-modified'));
  const tag = headerOf(response, 'etag');
  const unmodified = request.header('if-unmodified-since');
  if (unmodified !== undefined && !(dateMs(unmodified) >= modifiedMs)) return 412;
  if (tagsIn(request, 'if-match')?.some((each) => each === '*' || each === tag) === false) return 412;

  const since = request.header('if-modified-since');
  const known = tagsIn(request, 'if-none-match');
  if (since === undefined && known === undefined) return undefined;
  const isSameDate = modifiedSince === 'before' ? dateMs(since) >= modifiedMs : dateMs(since) === modifiedMs;
  if (since !== undefined && (modifiedSince === 'off' || !isSameDate)) return undefined;
  const isKnown = known?.some((each) => each === '*' || withoutWeakness(each) === withoutWeakness(tag));
  return isKnown === false ? undefined : 304;
}

/** A response as 304. */
export function notModified(response: HttpResponse): HttpResponse {
  const { headers = [], close } = withoutHeaders(response, 'content-type', 'content-encoding', 'accept-ranges');
  return { status: 304, headers, close };
}

/**
 * The parts of a response that the header Range asks for. It stays whole if the header is stale or asks for more than
 * `countMax` ranges, or for several of a stream. The status 416 has no body: the caller adds its page.
 */
export function selectRanges(
  request: HttpRequest,
  whole: HttpResponse,
  boundary: string,
  countMax: number,
): HttpResponse {
  const lengthBytes = lengthOf(whole);
  const asked = /^bytes=(.+)/i.exec(request.header('range') ?? '')?.[1];
  if (asked === undefined || !lengthBytes || !isCurrent(request.header('if-range'), whole)) return whole;
  const ranges = readRanges(asked, lengthBytes);
  const [first] = ranges;
  if (first === undefined)
    return { status: 416, headers: [['Content-Range', `bytes */${lengthBytes}`]], close: whole.close };
  const totalBytes = ranges.reduce((sum, { start, end }) => sum + end - start, 0);
  if (totalBytes > lengthBytes || ranges.length > (whole.stream === undefined ? countMax : 1)) return whole;

  const partial = { ...whole, status: 206, statusText: undefined };
  const describe = ({ start, end }: ByteRange) => `bytes ${start}-${end - 1}/${lengthBytes}`;
  const bytes = bodyOf(whole);
  if (ranges.length === 1) {
    const content =
      whole.stream === undefined
        ? { body: bytes.subarray(first.start, first.end) }
        : { stream: sliceStream(whole.stream, first), streamBytes: totalBytes };
    return withHeaders({ ...partial, ...content }, [['Content-Range', describe(first)]]);
  }

  const type = headerOf(whole, 'content-type');
  const head = `\r\n--${boundary}\r\n${type === undefined ? '' : `Content-Type: ${type}\r\n`}`;
  const parts = ranges.flatMap((range) => [
    encodeText(`${head}Content-Range: ${describe(range)}\r\n\r\n`),
    bytes.subarray(range.start, range.end),
  ]);
  const body = concatBytes([...parts, encodeText(`\r\n--${boundary}--\r\n`)]);
  return withHeaders(withoutHeaders({ ...partial, body }, 'content-type'), [
    ['Content-Type', `multipart/byteranges; boundary=${boundary}`],
  ]);
}

const dateMs = (text = ''): number => (text.endsWith('GMT') ? Date.parse(text) : Number.NaN);

const withoutWeakness = (tag: string | undefined): string | undefined => tag?.replace(/^W\//, '');

function tagsIn(request: HttpRequest, name: string): readonly string[] | undefined {
  return request
    .header(name)
    ?.split(',')
    .map((tag) => tag.trim());
}

/** True unless If-Range names another version. */
function isCurrent(condition: string | undefined, response: HttpResponse): boolean {
  if (condition === undefined) return true;
  if (condition.endsWith('"')) return condition === headerOf(response, 'etag');
  return dateMs(condition) === dateMs(headerOf(response, 'last-modified'));
}

/** The ranges that begin inside the body. None if one of them is malformed. */
function readRanges(text: string, lengthBytes: number): readonly ByteRange[] {
  const ranges: ByteRange[] = [];
  for (const part of text.split(',')) {
    const [, from = '', to = ''] = /^(\d*) *- *(\d*)$/.exec(part.trim()) ?? [];
    if (from === '' && to === '') return [];
    const start = from === '' ? Math.max(0, lengthBytes - Number(to)) : Number(from);
    const end = from === '' || to === '' ? lengthBytes : Math.min(Number(to) + 1, lengthBytes);
    if (start < end) ranges.push({ start, end });
  }
  return ranges;
}

/** It reads the stream to its end, because a cache may be filled from it. */
async function* sliceStream(stream: AsyncIterable<Uint8Array>, { start, end }: ByteRange): AsyncIterable<Uint8Array> {
  let offset = 0;
  for await (const chunk of stream) {
    yield chunk.subarray(Math.max(0, start - offset), Math.max(0, end - offset));
    offset += chunk.length;
  }
}
