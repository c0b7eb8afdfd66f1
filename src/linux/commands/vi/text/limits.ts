import { fail } from '../errors.ts';

/** The longest file, register or paste, in characters. */
export const viLengthMax = 512 * 1024;
const linesMax = 30_000;

/** Throws ViError if a text of this size is too large. Call it before the text is built. */
export function checkSize(length: number, lineCount = 1): void {
  if (length > viLengthMax + 1 || lineCount > linesMax) fail("The text is too long for this lab's vi");
}

/** Repeats a string. Throws ViError if the result is too long. */
export function repeated(text: string, count: number): string {
  checkSize(text.length * count);
  return text.repeat(Math.max(0, count));
}

/** The number of characters in lines, with their newlines. */
export const lengthOfLines = (lines: readonly string[]): number =>
  lines.reduce((sum, line) => sum + line.length + 1, 0);
