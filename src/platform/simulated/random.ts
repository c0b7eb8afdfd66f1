import type { Random } from '../world.ts';

const uuidForm = 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx';
const hexDigits = '0123456789abcdef';

/** Random numbers that depend only on the seed (sfc32). */
export function createSeededRandom(seed: number): Random {
  let a = 0x9e3779b9;
  let b = 0x243f6a88;
  let c = 0xb7e15162;
  let d = seed >>> 0;
  const word = () => {
    const result = (((a + b) >>> 0) + d) >>> 0;
    d = (d + 1) >>> 0;
    a = b ^ (b >>> 9);
    b = (c + (c << 3)) >>> 0;
    c = (((c << 21) | (c >>> 11)) + result) >>> 0;
    return result;
  };
  for (let index = 0; index < 12; index++) word();
  const codes = [...uuidForm].map((letter) => letter.charCodeAt(0));
  const uuid = () => {
    for (let at = 0; at < uuidForm.length; at++)
      if (uuidForm[at] === 'x') codes[at] = hexDigits.charCodeAt(word() & 15);
      else if (uuidForm[at] === 'y') codes[at] = hexDigits.charCodeAt((word() & 3) | 8);
    return String.fromCharCode(...codes);
  };
  return {
    next: () => word() / 2 ** 32,
    uuid,
    bytes: (length) => Uint8Array.from({ length }, () => word() & 255),
  };
}
