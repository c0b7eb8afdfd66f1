/** Each motion moves a scanner by one word, and returns false if the text has no more. */
import { blanksStart, characterAt, classOf, previousColumn } from '../text/characters.ts';
import type { Scanner } from './scanner.ts';

/** `w`. An operator's last word `staysInLine`. */
export function toNextWord(scanner: Scanner, staysInLine: boolean): boolean {
  const { kind, row } = scanner;
  const first = scanner.forward();
  if (first !== 'character' && row === scanner.buffer.lastRow) return false;
  if (first !== 'character' && staysInLine) return true;
  if (kind !== 'blank') scanner.moveWhile('forward', () => scanner.kind === kind);
  scanner.moveWhile('forward', () => scanner.isOnBlank() && (staysInLine ? scanner.character : scanner.line) !== '');
  return true;
}

/** `e`. With `mayStay`, the end of the current word counts even if the scanner is on it. */
export function toWordEnd(scanner: Scanner, mayStay = false, stopsAtEmptyLine = false): boolean {
  const { kind } = scanner;
  if (scanner.forward() === 'stuck') return false;
  const seeksNext = kind === 'blank' || (scanner.kind !== kind && !mayStay);
  if (seeksNext) {
    if (!scanner.moveWhile('forward', () => scanner.isOnBlank() && !(stopsAtEmptyLine && scanner.line === '')))
      return false;
    if (scanner.line === '') return true;
  }
  const wordKind = seeksNext ? scanner.kind : kind;
  scanner.moveWhile('forward', () => scanner.kind === wordKind);
  scanner.back();
  return true;
}

/** `b` */
export function toPreviousWord(scanner: Scanner): boolean {
  if (scanner.back() === 'stuck') return false;
  scanner.moveWhile('back', () => scanner.isOnBlank() && scanner.line !== '');
  scanner.column = runStart(scanner);
  return true;
}

/** `ge` */
export function toPreviousWordEnd(scanner: Scanner): boolean {
  const { kind } = scanner;
  if (scanner.back() === 'stuck') return false;
  if (kind !== 'blank') scanner.moveWhile('back', () => scanner.kind === kind);
  scanner.moveWhile('back', () => scanner.isOnBlank() && scanner.line !== '');
  return true;
}

/** The column where the word or the blanks under the scanner begin. */
export function runStart(scanner: Scanner): number {
  const { kind, column } = scanner;
  scanner.moveWhile('back', () => scanner.column > 0 && scanner.kind === kind);
  if (scanner.kind !== kind) scanner.forward();
  const start = scanner.column;
  scanner.column = column;
  return start;
}

/** The column to which Ctrl-W erases. */
export function wordStartBefore(line: string, column: number): number {
  let start = blanksStart(line, column);
  const kindBefore = (): string => classOf(characterAt(line, previousColumn(line, start)));
  const kind = kindBefore();
  while (start > 0 && kindBefore() === kind) start = previousColumn(line, start);
  return start;
}
