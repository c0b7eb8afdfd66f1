import type { Fix, Problem, TextEdit } from '../problem.ts';

/** Makes an edit keep what ends the lines of its text: CRLF, and the comment after the `|` of a replaced scalar. */
export function withLineEndsOf(text: string, given: TextEdit): TextEdit {
  if (given.file !== undefined) return given;
  const old = text.slice(given.range.start, given.range.end);
  const comment = /^(?:\S+: +)?[|>][-+\d]*([ \t]+#.*)\r?\n/.exec(old)?.[1];
  const edit =
    comment === undefined || !/^[^#]+$/.test(given.newText)
      ? given
      : { ...given, newText: given.newText.replace(/$/m, () => comment) };
  if (text[text.indexOf('\n') - 1] !== '\r') return edit;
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
