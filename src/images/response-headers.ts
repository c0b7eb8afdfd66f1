// Reads and changes the responses of the web servers.
import { encodeText } from '../base/index.ts';
import type { HttpResponse } from '../linux/lib/index.ts';

/** The name and the value of a header. */
export type Header = readonly [string, string];

/** The value of a header of a response. `name` is in lower case. */
export function headerOf({ headers = [] }: Pick<HttpResponse, 'headers'>, name: string): string | undefined {
  return headers.find(([each]) => each.toLowerCase() === name)?.[1];
}

/** The same response with more headers. */
export function withHeaders(response: HttpResponse, more: readonly Header[]): HttpResponse {
  return more.length === 0 ? response : { ...response, headers: [...(response.headers ?? []), ...more] };
}

/** The same response without some headers. The names are in lower case. */
export function withoutHeaders(response: HttpResponse, ...names: readonly string[]): HttpResponse {
  return { ...response, headers: (response.headers ?? []).filter(([name]) => !names.includes(name.toLowerCase())) };
}

/** The Content-Type without its parameters. */
export function mediaTypeOf(response: HttpResponse): string {
  return headerOf(response, 'content-type')?.split(';')[0]?.trim().toLowerCase() ?? '';
}

/** The body of a response that is no stream. */
export function bodyOf({ body = '' }: HttpResponse): Uint8Array {
  return typeof body === 'string' ? encodeText(body) : body;
}

/** The bytes of a body. Undefined for a stream of unknown length. */
export function lengthOf(response: HttpResponse): number | undefined {
  return response.stream === undefined ? bodyOf(response).length : response.streamBytes;
}

/** The body of any response, in parts. */
export async function* chunksOf(response: HttpResponse): AsyncIterable<Uint8Array> {
  yield* response.stream ?? [bodyOf(response)];
}
