import { decodeText } from '../../../base/index.ts';

/** HPACK's Huffman code is canonical, so the letters of each length define it. Only those of ASCII are here. */
const lettersByBits: Readonly<Record<number, string>> = {
  5: '012aceiost',
  6: ' %-./3456789=A_bdfghlmnpru',
  7: ':BCDEFGHIJKLMNOPQRSTUVWYjkqvwxyz',
  8: '&*,;XZ',
  10: '!"()?',
  11: "'+|",
  12: '#>',
  13: '\0$@[]~',
  14: '^}',
  15: '<`{',
  19: '\\',
};

/**
 * The headers of an HTTP/2 frame whose names are written out, as those of gRPC are in a first answer. Skips those that
 * refer to a table. RFC 7541.
 */
export function literalHeaders(block: Uint8Array): ReadonlyMap<string, string> {
  let offset = 0;
  const number = (bits: number) => {
    const mask = 2 ** bits - 1;
    let value = (block[offset++] ?? 0) & mask;
    for (let factor = 1, goesOn = value === mask; goesOn; factor *= 128) {
      const byte = block[offset++] ?? 0;
      value += (byte & 127) * factor;
      goesOn = byte > 127;
    }
    return value;
  };
  const text = () => {
    const isHuffman = (block[offset] ?? 0) > 127;
    const length = number(7);
    const bytes = block.subarray(offset, (offset += length));
    return isHuffman ? decodeHuffman(bytes) : decodeText(bytes);
  };
  const headers = new Map<string, string>();
  for (let first = block[0]; first !== undefined; first = block[offset]) {
    if (first >= 128)
      number(7); // a whole header of a table
    else if (first >> 5 === 1)
      number(5); // the size of the table
    else if (number(first >= 64 ? 6 : 4) === 0) headers.set(text(), text());
    else text();
  }
  return headers;
}

function decodeHuffman(bytes: Uint8Array): string {
  let text = '';
  /** `rank` counts from the first code that has so many bits. */
  let [rank, bits] = [0, 0];
  for (let index = 0; index < bytes.length * 8; index++) {
    rank = rank * 2 + (((bytes[index >> 3] ?? 0) >> (7 - (index & 7))) & 1);
    const letters = lettersByBits[++bits] ?? '';
    text += letters[rank] ?? '';
    [rank, bits] = rank < letters.length ? [0, 0] : [rank - letters.length, bits];
  }
  return text;
}
