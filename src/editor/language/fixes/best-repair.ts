import { visit } from 'yaml';
import { indentOf } from '../documents/lines.ts';
import { rangeOf } from '../documents/nodes.ts';
import { parseYaml } from '../documents/parse-yaml.ts';
import { isInString, outlineOf, type Span } from '../documents/spans.ts';
import { applyEdits, type Fix, type TextRange } from '../problem.ts';

/** In longer documents, no repair is searched for: each attempt parses the whole document. */
export const repairCharactersMax = 8 * 1024;

/** An error that keeps many fields from being checked counts as so many: a broken header, or a list in place of a map. */
export const hidingErrorCount = 100;

/** Counts the errors of a text. Infinity if YAML cannot read it. */
export type CountProblems = (text: string) => number;

/** A guess at a mistake, with its fix. */
export interface Repair {
  readonly range: TextRange;
  readonly message: string;
  readonly fix: Fix;
  /** For a less likely guess: it is taken only if it leaves fewer problems than this, and than the guesses before it. */
  readonly countToBeat?: number;
}

/**
 * The repair that leaves the fewest problems, if they are fewer than `countToBeat`. Of equally good ones, it takes the
 * one that keeps the most keys, and then the first. It never takes one that joins a line to the value above it.
 */
export function bestRepair(
  text: string,
  repairs: Iterable<Repair>,
  countProblems: CountProblems,
  countToBeat = Infinity,
): Repair | undefined {
  let best: { readonly repair: Repair; readonly count: number; readonly keys: number } | undefined;
  const hasBlockScalar = countSpans(text, 'block') > 0;
  for (const repair of repairs) {
    const limit =
      repair.countToBeat === undefined
        ? countToBeat
        : Math.min(countToBeat, repair.countToBeat, best?.count ?? Infinity);
    if (limit === 0) continue;
    const mended = applyEdits(text, repair.fix.edits);
    const count = countProblems(mended);
    if (count >= limit || count > (best?.count ?? count)) continue;
    const keys = countSpans(mended, 'key');
    if ((count === best?.count && keys <= best.keys) || hasJoinedLines(mended, repair)) continue;
    const { range, message, fix } = repair;
    // A line that moves into a block scalar may have been meant as a field.
    const at = fix.edits[0]?.range.start ?? 0;
    const isRisky = isInString(outlineOf(mended), at + indentOf(mended.slice(at))) && mended[at - 1] === '\n';
    best = { repair: { range, message, fix: isRisky ? { ...fix, isManual: true } : fix }, count, keys };
    if (count === 0 && !hasBlockScalar) break;
  }
  return best?.repair;
}

const countSpans = (text: string, kind: Span['kind']): number =>
  outlineOf(text).spans.filter((span) => span.kind === kind).length;

/** True if a plain value goes over several lines, and has a dash or a repaired line in it. */
function hasJoinedLines(mended: string, { fix }: Repair): boolean {
  let isJoined = false;
  visit(parseYaml(mended), {
    Scalar(_, node) {
      const { start, end } = rangeOf(node);
      const source = node.type === 'PLAIN' ? mended.slice(start, end) : '';
      if (!source.includes('\n')) return;
      const lineStart = mended.lastIndexOf('\n', start) + 1;
      isJoined ||=
        /\n *- /.test(source) || fix.edits.some(({ range }) => range.start >= lineStart && range.start < end);
    },
  });
  return isJoined;
}
