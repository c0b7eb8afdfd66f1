import type { Fix, Problem, TextEdit } from '../problem.ts';

/** Makes an edit fit a text whose lines end with CRLF. The fixes are written for lines that end with \n. */
export function withLineEndsOf(text: string, edit: TextEdit): TextEdit {
  if (edit.file !== undefined || text[text.indexOf('\n') - 1] !== '\r') return edit;
  const beforeBreak = (offset: number): number => (text[offset - 1] === '\r' ? offset - 1 : offset);
  return {
    range: { start: beforeBreak(edit.range.start), end: beforeBreak(edit.range.end) },
    newText: edit.newText.replace(/\r$/, '').replace(/\r?\n/g, '\r\n'),
  };
}

/** The problem with a fix that keeps the line ends of its text. */
export function keepingLineEnds(text: string, problem: Problem): Problem {
  const { fix } = problem;
  if (fix === undefined || fix.isShared === true) return problem;
  const fitted = (one: Fix): Fix => ({ ...one, edits: one.edits.map((edit) => withLineEndsOf(text, edit)) });
  return { ...problem, fix: { ...fitted(fix), ...(fix.alternative && { alternative: fitted(fix.alternative) }) } };
}
