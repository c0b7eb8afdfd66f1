// `sub_filter` replaces text in a body. nginx: ngx_http_sub_filter_module.
import { concatBytes, encodeText } from '../../base/index.ts';
import { giveWay, type HttpResponse } from '../../linux/lib/index.ts';
import { chunksOf, lengthOf, mediaTypeOf, withoutHeaders } from '../response-headers.ts';
import { inherited, setting, wordsOf } from './block.ts';
import { asChanged } from './compress.ts';
import type { Exchange } from './exchange.ts';
import { fill } from './variables.ts';

interface Replacement {
  /** In lower case. */
  readonly from: Uint8Array;
  readonly to: Uint8Array;
}

/** After so many compared bytes, the cluster may work. */
const comparisonsPerTurn = 100_000;

/** Applies the `sub_filter` directives to a response whose type fits. */
export async function substitute(exchange: Exchange, response: HttpResponse): Promise<HttpResponse> {
  const { block } = exchange;
  const directives = inherited(block, 'sub_filter');
  if (directives.length === 0 || lengthOf(response) === 0) return response;
  const types = ['text/html', ...wordsOf(block, 'sub_filter_types')];
  if (!types.includes(mediaTypeOf(response)) && !types.includes('*')) return response;

  const replacements: Replacement[] = [];
  for (const { args } of directives) {
    const from = encodeText(await fill(exchange, args[0] ?? '')).map(lowerCase);
    if (from.length > 0) replacements.push({ from, to: encodeText(await fill(exchange, args[1] ?? '')) });
  }
  const changed = asChanged(response, replaceInStream(exchange, chunksOf(response), replacements));
  const keepsDate = setting(block, 'sub_filter_last_modified') === 'on';
  return keepsDate ? changed : withoutHeaders(changed, 'etag', 'last-modified');
}

const lowerCase = (byte: number): number => (byte >= 65 && byte <= 90 ? byte + 32 : byte);

/** A part that ends in the beginning of a searched text waits for the next part. */
async function* replaceInStream(
  { process, block }: Exchange,
  input: AsyncIterable<Uint8Array>,
  all: readonly Replacement[],
): AsyncIterable<Uint8Array> {
  const isOnce = setting(block, 'sub_filter_once') !== 'off';
  let replacements = all;
  let held: Uint8Array = new Uint8Array(0);
  let comparisons = 0;

  async function* scan(bytes: Uint8Array, isLast: boolean): AsyncIterable<Uint8Array> {
    let start = 0;
    let at = 0;
    const fitsHere = ({ from }: Replacement): boolean =>
      from.every((byte, index) => {
        const other = bytes[at + index];
        comparisons++;
        return other === undefined ? !isLast : lowerCase(other) === byte;
      });
    while (at < bytes.length) {
      if (comparisons > comparisonsPerTurn) {
        comparisons = 0;
        await giveWay(process);
      }
      const found = replacements.find(fitsHere);
      if (found === undefined) at++;
      else if (at + found.from.length > bytes.length) break;
      else {
        yield concatBytes([bytes.subarray(start, at), found.to]);
        at += found.from.length;
        start = at;
        if (isOnce) replacements = replacements.filter((each) => each !== found);
      }
    }
    held = bytes.slice(at);
    yield bytes.subarray(start, at);
  }

  for await (const chunk of input) yield* scan(held.length === 0 ? chunk : concatBytes([held, chunk]), false);
  yield* scan(held, true);
}
