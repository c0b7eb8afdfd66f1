import type { Translate } from '../../../base/index.ts';
import { linesOf } from '../documents/lines.ts';
import type { CountProblems } from '../fixes/best-repair.ts';
import { applyEdits, type Problem, type TextEdit } from '../problem.ts';

/** A line that starts with its number. */
interface NumberedLine {
  readonly lineStart: number;
  readonly numberStart: number;
  /** After the number and a sign such as `.` or `|`. */
  readonly numberEnd: number;
  /** After the blanks that follow. */
  readonly contentStart: number;
  readonly isBlank: boolean;
}

/** Finds the line numbers that were copied from a listing, and offers to remove them all. */
export function findLineNumbers(text: string, countProblems: CountProblems, translate: Translate): readonly Problem[] {
  const lines = numberedLines(text);
  const filled = lines.filter(({ isBlank }) => !isBlank);
  const [first] = filled;
  if (first === undefined || filled.length < 2) return [];
  // The content starts in the same column in each line, or else equally far after each number.
  const [column, gap] = [first.contentStart - first.lineStart, first.contentStart - first.numberEnd];
  const removal = (endOf: (line: NumberedLine) => number): readonly TextEdit[] =>
    lines.map((line) => ({
      range: { start: line.lineStart, end: Math.min(line.contentStart, Math.max(line.numberEnd, endOf(line))) },
      newText: '',
    }));
  const byGap = removal(({ numberEnd }) => numberEnd + gap);
  const byColumn = removal(({ lineStart }) => lineStart + column);
  const isByColumn = countProblems(applyEdits(text, byColumn)) < countProblems(applyEdits(text, byGap));
  return [
    {
      range: { start: first.numberStart, end: first.numberEnd },
      severity: 'error',
      code: 'not-yaml',
      message: translate('The line numbers were copied with the manifest, but are not part of it.'),
      fix: { title: translate('Remove the line numbers'), edits: isByColumn ? byColumn : byGap },
    },
  ];
}

/** Finds the `>` that a shell prints before each line of a here-document, and offers to remove them all. */
export function findLinePrompts(text: string, translate: Translate): readonly Problem[] {
  if (!/^>+ (?:apiVersion|kind):/m.test(text)) return [];
  const edits = [...text.matchAll(/^>+ ?/gm)].map(({ 0: { length }, index }) => ({
    range: { start: index, end: index + length },
    newText: '',
  }));
  return edits.slice(0, 1).map(({ range }) => ({
    range,
    severity: 'error',
    code: 'not-yaml',
    message: translate('The ">" before the lines was copied with the manifest, but is not part of it.'),
    fix: { title: translate('Remove the ">" before the lines'), edits },
  }));
}

/** Nothing, unless most lines start with a number, and these numbers rise. */
function numberedLines(text: string): readonly NumberedLine[] {
  const lines: NumberedLine[] = [];
  let [last, others] = [-1, 0];
  for (const { content, start, lineStart } of linesOf(text)) {
    const [whole, digits = '', sign = ''] = /^(\d{1,5})([.:)]| ?[|\u2502])?[ \t]*/.exec(content) ?? [];
    if (whole === undefined) {
      if (++others > 5 + lines.length / 4) return [];
      continue;
    }
    if (Number(digits) <= last) return [];
    last = Number(digits);
    const numberEnd = start + digits.length + sign.length;
    lines.push({
      lineStart,
      numberStart: start,
      numberEnd,
      contentStart: start + whole.length,
      isBlank: whole === content,
    });
  }
  return lines.filter(({ isBlank }) => !isBlank).length > others ? lines : [];
}
