import type { Work } from './cpu-and-memory.ts';

/** So many parts of a text are joined at once. */
const partsMax = 1000;
/** A number is read from at most so many characters. The largest number has 309 digits. */
export const numberLengthMax = 4096;

/** Makes a text from many small parts. With `+=`, all of them would be joined in one long turn at the end. */
export class TextBuilder {
  length = 0;
  private joined = '';
  private readonly parts: string[] = [];

  add(part: string): void {
    this.length += part.length;
    if (this.parts.push(part) >= partsMax) this.joined += this.parts.splice(0).join('');
  }

  text(): string {
    return this.joined + this.parts.join('');
  }
}

/** Counts the characters of a text. A character with two halves counts once. */
export function* countLetters(text: string): Work<number> {
  let count = 0;
  for (const _ of text) if (++count % 10_000 === 0) yield;
  return count;
}
