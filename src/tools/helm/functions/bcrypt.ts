import { encodeBase64, encodeText } from '../../../base/index.ts';

/** Blowfish has 18 round keys and four boxes of 256 words. */
const stateWords = 18 + 4 * 256;
const cost = 10;
let firstState: Int32Array | undefined;

/** The hash of a password of at most 72 bytes, with a salt of 16. Source: Provos and Mazières, 1999. */
export function bcrypt(password: Uint8Array, salt: Uint8Array): string {
  firstState ??= digitsOfPi();
  const state = firstState.slice();
  const [keyWords, saltWords] = [wordsOf([...password, 0], 18), wordsOf([...salt], 18)];
  const noSalt = new Int32Array(4);
  expandKey(state, keyWords, saltWords);
  for (let round = 0; round < 2 ** cost; round++) {
    expandKey(state, keyWords, noSalt);
    expandKey(state, saltWords, noSalt);
  }
  const words = wordsOf([...encodeText('OrpheanBeholderScryDoubt')], 6);
  for (let round = 0; round < 64; round++) for (let at = 0; at < 6; at += 2) encrypt(state, words, at);
  const hash = Uint8Array.from({ length: 23 }, (_, at) => (words[at >> 2] as number) >> (24 - (at % 4) * 8));
  return `$2a$${cost}$${base64(salt)}${base64(hash)}`;
}

/** Bcrypt's base64 has its letters in another order, and no padding. */
function base64(bytes: Uint8Array): string {
  const letters = './ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
  return encodeBase64(bytes).replace(/./g, (letter) => letters[`${letters.slice(2)}+/`.indexOf(letter)] ?? '');
}

/** Repeats the bytes until they fill the words. */
function wordsOf(bytes: readonly number[], length: number): Int32Array {
  const byteAt = (at: number) => bytes[at % bytes.length] as number;
  return Int32Array.from({ length }, (_, word) =>
    [0, 1, 2, 3].reduce((sum, at) => (sum << 8) | byteAt(word * 4 + at), 0),
  );
}

function expandKey(state: Int32Array, key: Int32Array, salt: Int32Array): void {
  for (let at = 0; at < 18; at++) state[at] = (state[at] as number) ^ (key[at] as number);
  const block = new Int32Array(2);
  for (let at = 0; at < stateWords; at += 2) {
    block[0] = (block[0] as number) ^ (salt[at % 4] as number);
    block[1] = (block[1] as number) ^ (salt[(at % 4) + 1] as number);
    encrypt(state, block, 0);
    state[at] = block[0];
    state[at + 1] = block[1];
  }
}

/** Encrypts two words in place. */
function encrypt(state: Int32Array, words: Int32Array, at: number): void {
  let left = words[at] as number;
  let right = words[at + 1] as number;
  for (let round = 0; round < 16; round++) {
    const mixed = left ^ (state[round] as number);
    const sum = (state[18 + (mixed >>> 24)] as number) + (state[274 + ((mixed >> 16) & 255)] as number);
    left = right ^ ((sum ^ (state[530 + ((mixed >> 8) & 255)] as number)) + (state[786 + (mixed & 255)] as number));
    right = mixed;
  }
  words[at] = right ^ (state[17] as number);
  words[at + 1] = left ^ (state[16] as number);
}

/** Blowfish starts with the digits of π after the point. Machin's formula is shorter than a table of them. */
function digitsOfPi(): Int32Array {
  const bits = BigInt(stateWords * 32 + 64);
  const arctanOfInverse = (x: bigint) => {
    let sum = 0n;
    for (let term = (1n << bits) / x, odd = 1n; term !== 0n; term /= -x * x, odd += 2n) sum += term / odd;
    return sum;
  };
  const digits = (16n * arctanOfInverse(5n) - 4n * arctanOfInverse(239n)).toString(16);
  return Int32Array.from({ length: stateWords }, (_, at) => Number.parseInt(digits.slice(1 + at * 8, 9 + at * 8), 16));
}
