import type { Translate } from '../../../base/index.ts';
import { unicodeEscape } from '../../../formats/index.ts';
import { findPastedMistakes, type PastedMistake } from '../documents/pasted.ts';
import { applyEdits, differenceOf, type Fix, type Problem } from '../problem.ts';
import { type CountProblems, repairCharactersMax } from '../fixes/best-repair.ts';

/**
 * Marks the characters that a web page or a PDF has put in place of plain ones. Those that are certainly wrong are errors,
 * and share one fix. The others are warnings with a fix of their own.
 */
export function findPastedProblems(
  text: string,
  countProblems: CountProblems,
  translate: Translate,
): readonly Problem[] {
  const mistakes = findPastedMistakes(text);
  const certain = mistakes.filter(({ isCertain }) => isCertain);
  const shared: Fix | undefined =
    certain.length === 0
      ? undefined
      : {
          title: translate('Replace all pasted characters with plain ones'),
          edits: [differenceOf(text, withPlainCharacters(text, certain, countProblems))],
          isShared: true,
        };
  return joinRuns(shared === undefined ? mistakes : certain).map(({ start, end, ...mistake }) => ({
    range: { start, end },
    severity: shared === undefined ? 'warning' : 'error',
    code: 'pasted-character',
    message: describe(mistake.kind, mistake.kind === 'entity' ? text.slice(start, end) : text.charAt(start), translate),
    fix: shared ?? {
      title: translate('Replace it with the plain character'),
      edits: [{ range: { start, end }, newText: mistake.plain }],
    },
  }));
}

/** In an indentation, a full-width space stands for two spaces or for one: whatever makes the document right. */
function withPlainCharacters(text: string, mistakes: readonly PastedMistake[], countProblems: CountProblems): string {
  const mend = (wideSpace: string): string =>
    applyEdits(
      text,
      mistakes.map(({ start, end, kind, plain }) => ({
        range: { start, end },
        newText: kind === 'full-width space' && !/[:-]/.test(text.charAt(start - 1)) ? wideSpace : plain,
      })),
    );
  const narrow = mend(' ');
  if (text.length > repairCharactersMax || mistakes.every(({ kind }) => kind !== 'full-width space')) return narrow;
  const wide = mend('  ');
  return countProblems(wide) <= countProblems(narrow) ? wide : narrow;
}

/** Characters of one kind in a row get one mark. */
function joinRuns(mistakes: readonly PastedMistake[]): readonly PastedMistake[] {
  const runs: PastedMistake[] = [];
  for (const next of mistakes) {
    const last = runs.at(-1);
    if (last?.end !== next.start || last.kind !== next.kind) runs.push(next);
    else runs[runs.length - 1] = { ...last, end: next.end, plain: last.plain + next.plain };
  }
  return runs;
}

function describe(kind: PastedMistake['kind'], written: string, translate: Translate): string {
  const code = unicodeEscape(written);
  switch (kind) {
    case 'no-break space':
      return translate('This is a no-break space ({0}). It looks like a space, but counts as a letter.', code);
    case 'full-width space':
      return translate('This is a full-width space ({0}). It looks like a space, but counts as a letter.', code);
    case 'typographic space':
      return translate('This is a typographic space ({0}). It looks like a space, but counts as a letter.', code);
    case 'zero-width space':
      return translate('Here is a zero-width space ({0}). It is invisible, but counts as a letter.', code);
    case 'invisible character':
      return translate('Here is an invisible character ({0}). It counts as a letter.', code);
    case 'line separator':
      return translate('Here is an invisible line separator ({0}). Use a plain line break.', code);
    case 'curly quote':
      return translate('{0} is a curly quote. Only straight quotes count as quotes.', written);
    case 'long dash':
      return translate('{0} is a long dash. Lists, flags and names need the plain "-".', written);
    case 'full-width colon':
      return translate('{0} is a full-width colon. Use the plain ":".', written);
    case 'entity':
      return translate('{0} is how a web page writes a character. Use the character itself.', written);
  }
}
