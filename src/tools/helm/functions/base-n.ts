import { gather, spread } from '../../../formats/template/index.ts';

const letters32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** For each base: what is not one of its letters, the length of a group, and how many letters a last group may have. */
const bases = {
  64: { foreign: /[^A-Za-z0-9+/]/, group: 4, lasts: [2, 3] },
  32: { foreign: /[^A-Z2-7]/, group: 8, lasts: [2, 4, 5, 7] },
};

/** The bytes of a text in base64 or base32, with padding. RFC 4648. */
export function encodeBase(text: string, base: 32 | 64): string {
  if (base === 64) return btoa(spread(text));
  const bits = spread(text).replace(/./gs, (byte) => byte.charCodeAt(0).toString(2).padStart(8, '0'));
  const letters = bits.replace(/.{1,5}/g, (part) => letters32[Number.parseInt(part.padEnd(5, '0'), 2)] as string);
  return letters.padEnd(Math.ceil(letters.length / 8) * 8, '=');
}

/** The opposite of `encodeBase`. Line breaks are skipped. Throws Go's error. */
export function decodeBase(text: string, base: 32 | 64): string {
  const plain = text.replace(/[\r\n]/g, '');
  const wrong = wrongPlace(plain, base);
  if (wrong !== undefined) throw new Error(`illegal base${base} data at input byte ${wrong}`);
  if (base === 64) return gather(atob(plain));
  const bits = plain.replace(/./g, (letter) =>
    letter === '=' ? '' : letters32.indexOf(letter).toString(2).padStart(5, '0'),
  );
  return gather(
    bits.replace(/.{1,8}/g, (byte) => (byte.length < 8 ? '' : String.fromCharCode(Number.parseInt(byte, 2)))),
  );
}

function wrongPlace(text: string, base: 32 | 64): number | undefined {
  const { foreign, group, lasts } = bases[base];
  const end = text.search(foreign);
  if (end < 0) return text.length % group === 0 ? undefined : text.length - (text.length % group);
  if (text[end] !== '=' || !lasts.includes(end % group)) return end;
  const full = end + group - (end % group);
  if (text.length < full) return text.length;
  if (/[^=]/.test(text.slice(end, full))) return end;
  return text.length > full ? full : undefined;
}
