/** A column is an index into a line, in UTF-16 units. A cell is a place on the screen: a tab or 한 takes several. */
import { displayWidth } from '../../../../base/index.ts';

/** The character at a column. It is empty at the end of the line. */
export const characterAt = (line: string, column: number): string =>
  line.slice(column, column + ((line.codePointAt(column) ?? 0) > 0xffff ? 2 : 1));

/** The column after `count` characters, at most the end of the line. */
export function nextColumn(line: string, column: number, count = 1): number {
  let next = column;
  for (let left = count; left > 0 && next < line.length; left--) next += characterAt(line, next).length;
  return next;
}

/** The column of the character before, at least 0. */
export const previousColumn = (line: string, column: number): number =>
  Math.max(0, column - ((line.codePointAt(column - 2) ?? 0) > 0xffff ? 2 : 1));

/** True for a space or a tab. */
export const isBlank = (character: string | undefined): boolean => character === ' ' || character === '\t';

/** The column after the indentation. */
export const indentEnd = (line: string): number => line.search(/[^ \t]|$/);

/** Where the blanks before a column begin. */
export function blanksStart(line: string, column: number): number {
  let start = column;
  while (isBlank(line[start - 1])) start--;
  return start;
}

const classes = [
  ['blank', /^[ \t\u00a0\u3000]?$/],
  ['word', /\w/],
  ['hangul', /[가-힣]/],
  ['han', /\p{Script=Han}/u],
  ['emoji', /\p{Emoji_Presentation}/u],
  ['word', /[\p{L}\p{N}\p{M}]/u],
] as const;

/** A word is a run of characters of one class. */
export type CharacterClass = (typeof classes)[number][0] | 'punctuation';

/** The class of a character. The end of a line is blank. */
export const classOf = (character: string): CharacterClass =>
  classes.find(([, pattern]) => pattern.test(character))?.[0] ?? 'punctuation';

/** How a character is drawn. A file's control characters never reach the terminal. */
export function visibleForm(character: string): string {
  if (character < ' ' || character === '\x7f') return `^${String.fromCharCode(character.charCodeAt(0) ^ 64)}`;
  return character > '~' && /[\p{Cc}\p{Cs}\p{Cf}]/u.test(character) ? '?' : character;
}

/** The number of cells of a character that starts at `cell`. */
export function widthAt(character: string, cell: number, tabstop: number): number {
  if (character === '\t') return tabstop - (cell % tabstop);
  return character === '' ? 1 : displayWidth(visibleForm(character));
}

/** The first cell of the character at a column. */
export function cellOf(line: string, column: number, tabstop: number): number {
  let cell = 0;
  for (const character of line.slice(0, column)) cell += widthAt(character, cell, tabstop);
  return cell;
}

/** The column of the character that covers a cell, or the end of a shorter line. */
export function columnOf(line: string, cell: number, tabstop: number): number {
  let column = 0;
  let end = 0;
  for (const character of line) {
    end += widthAt(character, end, tabstop);
    if (end > cell) break;
    column += character.length;
  }
  return column;
}
