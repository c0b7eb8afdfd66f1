import { applyEdits, type Fix, type Problem, type TextEdit } from '../problem.ts';

/** One fix can uncover the next problem. More rounds than this hardly happen. */
const roundsMax = 20;

/**
 * Applies the fixes of all problems, and then those of the problems that are left. Returns the new text. Only errors
 * are mended: a warning may be on purpose, and its fix may change other files. A fix that is `isManual` is never taken.
 * `isSafe` tries edits on the text that `problemsOf` got last.
 */
export function fixAll(
  text: string,
  problemsOf: (text: string) => readonly Problem[],
  isSafe: (edits: readonly TextEdit[]) => boolean,
): string {
  let result = text;
  for (let round = 0; round < roundsMax; round++) {
    const fixes = problemsOf(result).flatMap(({ fix, severity }) =>
      severity === 'error' && fix && !fix.isManual ? [fix] : [],
    );
    let edits = editsThatFit(new Set(fixes), result.length);
    if (!isSafe(edits)) {
      const safe = [...new Set(fixes)].filter((fix) => isSafe(fix.edits));
      edits = editsThatFit(safe, result.length);
      // Two fixes can clash, as when both add the same name.
      if (!isSafe(edits)) edits = safe[0]?.edits ?? [];
    }
    if (edits.length === 0) return result;
    result = applyEdits(result, edits);
  }
  return result;
}

/** The edits of the fixes that touch no earlier fix. The others wait for the next round. */
function editsThatFit(fixes: Iterable<Fix>, textLength: number): readonly TextEdit[] {
  const taken = new Uint8Array(textLength + 1);
  const isFree = ({ range, file }: TextEdit): boolean =>
    file === undefined && !taken.subarray(range.start, range.end + 1).includes(1);
  return [...fixes].flatMap(({ edits }) => {
    if (!edits.every(isFree)) return [];
    for (const { range } of edits) taken.fill(1, range.start, range.end + 1);
    return edits;
  });
}
