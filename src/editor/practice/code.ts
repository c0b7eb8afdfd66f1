import { hashOf } from './values.ts';

/** What a code names, by the numbers of the catalog. */
export type Recipe = { readonly app: number; readonly faults: readonly number[]; readonly seed: number } | TaskRecipe;

/** What the code of a task names. */
export type TaskRecipe = { readonly task: number; readonly seed: number };

/** Seeds are whole numbers below this. */
export const seedCount = 2 ** 12;

/*
 * A code has 40 bits: the app (5; 0 for a task), two faults or the task (8 each), the seed (12) and a checksum (7). The
 * first 21 are mixed with the seed, so that codes of one fault don't look alike.
 */
const contentCount = 2 ** 21;
const checksumCount = 2 ** 7;
/** Crockford's base 32, which has no letters that look like digits. */
const digits = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
/** The longest code of an exam. */
const digitCountMax = 28;
const lessonPrefix = 'practice-';

const mix = (content: number, seed: number) => content ^ (hashOf(`mix ${seed}`) % contentCount);
const checksumOf = (payload: number) => hashOf(`sum ${payload}`) % checksumCount;

/** For example `K7QD-2M9X`. */
export function formatCode(recipe: Recipe): string {
  const [app, first = 0, second = 0] = 'task' in recipe ? [0, recipe.task] : [recipe.app, ...recipe.faults];
  const payload = mix((app << 16) | (first << 8) | second, recipe.seed) * seedCount + recipe.seed;
  return encodeDigits(BigInt(payload * checksumCount + checksumOf(payload)), 8);
}

/** Writes a number in whole groups of four digits. */
export function encodeDigits(bits: bigint, digitCountMin: number): string {
  const code = [...bits.toString(32)].map((digit) => digits[Number.parseInt(digit, 32)]).join('');
  return code.padStart(Math.max(digitCountMin, 4 * Math.ceil(code.length / 4)), '0').replace(/.{4}(?!$)/g, '$&-');
}

/** Reads groups of four digits as people copy them: in any case and width, with or without spaces and dashes. */
export function decodeDigits(text: string): { readonly bits: bigint; readonly digitCount: number } | undefined {
  const plain = text.normalize('NFKC').toUpperCase();
  const letters = [
    ...plain
      .replace(/[\s\p{Pd}\p{Cf}]/gu, '')
      .replaceAll('O', '0')
      .replace(/[IL]/g, '1'),
  ];
  const digitCount = letters.length;
  if (digitCount % 4 !== 0 || digitCount > digitCountMax) return undefined;
  if (letters.some((letter) => !digits.includes(letter))) return undefined;
  return { bits: letters.reduce((sum, letter) => sum * 32n + BigInt(digits.indexOf(letter)), 0n), digitCount };
}

/** Undefined if the text is not the code of a puzzle or a task. */
export function parseCode(text: string): Recipe | undefined {
  const decoded = decodeDigits(text);
  if (decoded?.digitCount !== 8) return undefined;
  const bits = Number(decoded.bits);
  const payload = Math.floor(bits / checksumCount);
  if (checksumOf(payload) !== bits % checksumCount) return undefined;
  const seed = payload % seedCount;
  const content = mix(Math.floor(payload / seedCount), seed);
  const [app, first, second] = [content >> 16, (content >> 8) & 0xff, content & 0xff];
  if (first === 0 || (app === 0 && second !== 0)) return undefined;
  return app === 0 ? { task: first, seed } : { app, faults: second === 0 ? [first] : [first, second], seed };
}

/** The id under which an exercise is a lesson, and has its progress. */
export const lessonIdOf = (recipe: Recipe): string => lessonPrefix + formatCode(recipe).toLowerCase();

/** Undefined for the id of any other lesson. */
export function recipeOfLesson(lessonId: string): Recipe | undefined {
  const recipe = parseCode(lessonId.slice(lessonPrefix.length));
  return recipe !== undefined && lessonIdOf(recipe) === lessonId ? recipe : undefined;
}

/** Four characters that make the names of an exercise's namespace and other shared objects its own. */
export const suffixOf = (recipe: Recipe): string =>
  `${'bcdfghjkmpqrstvwz'[hashOf(`letter ${formatCode(recipe)}`) % 17]}${hashOf(formatCode(recipe)).toString(36).slice(-3)}`;
