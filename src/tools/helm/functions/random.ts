import { encodeBase64, encodeHex } from '../../../base/index.ts';
import { goFunction, goInt } from '../../../formats/template/index.ts';
import type { ChartHost } from '../chart/host.ts';
import type { Functions } from './go-types.ts';
import type { Spend } from '../chart/work-limit.ts';

const printable = String.fromCharCode(...Array.from({ length: 95 }, (_, at) => 32 + at));

/** Random texts and numbers. Charts make passwords with them, so every result is equally likely. */
export function randomFunctions(host: ChartHost, spend: Spend): Functions {
  /** With 128 bits, the remainder's bias is too small to matter. */
  const below = (limit: bigint) => BigInt(`0x${encodeHex(host.randomBytes(16))}`) % limit;
  const pick = (count: number) => Number(below(BigInt(count)));
  const textOf = (allowed: RegExp) =>
    goFunction(['int'], (length) => {
      spend(Number(length) * 50);
      const letters = printable.match(allowed) as string[];
      return Array.from({ length: Number(length) }, () => letters[pick(letters.length)]).join('');
    });
  return {
    randAlphaNum: textOf(/[a-z\d]/gi),
    randAlpha: textOf(/[a-z]/gi),
    randNumeric: textOf(/\d/g),
    randAscii: textOf(/./g),
    randInt: goFunction(['int', 'int'], (least, limit) => {
      if (limit <= least) throw new Error('invalid argument to Intn');
      return goInt(least + below(limit - least));
    }),
    randBytes: goFunction(['int'], (count) => {
      if (count < 0n) throw new Error('runtime error: makeslice: len out of range');
      spend(Number(count));
      return encodeBase64(host.randomBytes(Number(count)));
    }),
    uuidv4: goFunction([], () =>
      encodeHex(host.randomBytes(16)).replace(/^(.{8})(.{4}).(.{3}).(.{3})/, `$1-$2-4$3-${'89ab'[pick(4)]}$4-`),
    ),
    shuffle: goFunction(['string'], (text) => {
      spend(text.length * 50);
      const letters: string[] = [];
      for (const letter of text) {
        const at = pick(letters.length + 1);
        letters.push(letters[at] ?? letter);
        letters[at] = letter;
      }
      return letters.join('');
    }),
  };
}
