import type { Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { type Entry, isBareKey, isBelow, scanEntries } from '../documents/entries.ts';
import { indentOf, lineEndOf, lineStartOf } from '../documents/lines.ts';
import { applyEdits, type Fix, insertion, type TextEdit } from '../problem.ts';
import { type FieldType, findKind, type SchemaSource } from '../schema/schema.ts';
import { type CountProblems, hidingErrorCount, type Repair } from './best-repair.ts';
import { type Collection, fitEntries } from './fit-entries.ts';
import { findStrayBlocks, type StrayBlock } from './stray-blocks.ts';

interface Move {
  readonly block: StrayBlock;
  readonly home: Collection;
  readonly edits: readonly TextEdit[];
  /** The errors that are left after it. */
  readonly count: number;
}

/** Each move that is tried parses the document. */
const triedMax = 12;

/**
 * Moves the block that causes the mistake at an offset to where the schema has room for it. Undefined if that is no
 * better than `rival`, the best repair of single lines.
 */
export function moveStrayBlock(
  { text, header }: ManifestDocument,
  offset: number,
  rival: Fix | undefined,
  schema: SchemaSource,
  countProblems: CountProblems,
  translate: Translate,
): Repair | undefined {
  const kind = findKind(schema, header);
  const all = scanEntries(text);
  // A move could join a bare key to the value above it.
  if (kind === undefined || all.some(isBareKey)) return undefined;
  const root: FieldType = { kind: 'object', type: kind.type };
  const blocks = findStrayBlocks(all, offset, root, schema).filter(
    ({ entries }) => rival === undefined || entries.length > 1,
  );
  if (blocks[0] === undefined) return undefined;
  const otherwise = applyEdits(text, rival?.edits ?? []);
  const { unknownCount } = fitEntries(scanEntries(otherwise), root, schema);
  const winsTie = rival !== undefined && (rival.isManual === true || blocks[0].fit.unknownCount < unknownCount);
  const countToBeat = Math.min(countProblems(text), countProblems(otherwise) + Number(winsTie), hidingErrorCount);
  if (countToBeat === 0) return undefined;
  const moves: Move[] = [];
  const tried = blocks.flatMap((block) => rankHomes(block).map((home) => ({ block, home }))).slice(0, triedMax);
  for (const { block, home } of tried) {
    if (moves.some((move) => move.count === 0 && move.block.index !== block.index)) break;
    const edits = editsOfMove(text, block, home);
    moves.push({ block, home, edits, count: countProblems(applyEdits(text, edits)) });
  }
  const count = Math.min(...moves.map((move) => move.count));
  const [best, ...others] = moves
    .filter((move) => move.count === count)
    .sort((a, b) => Number(touches(b)) - Number(touches(a)));
  if (best === undefined || count >= countToBeat) return undefined;
  const homeOf = ({ block, home }: Move): Entry | undefined => block.rest[home.start - 1];
  const second = others.find((move) => homeOf(move) !== homeOf(best));
  return describeMove(best, second, translate);
}

/** True if a block is written inside its home, or right after it. */
const touches = ({ block, home }: Pick<Move, 'block' | 'home'>): boolean =>
  home.start <= block.index && block.index <= home.end;

/** The home that the block touches, then an empty one, then the nearest above it that lacks its key. */
function rankHomes(block: StrayBlock): readonly Collection[] {
  const { index, first, rest } = block;
  const rank = (home: Collection): number => {
    if (touches({ block, home })) return -1;
    if (home.start === home.end) return 0;
    const distance = home.start < index ? index - home.end : home.start;
    return distance + (home.keys.has(first.key ?? '') ? rest.length : 0);
  };
  return block.homes.toSorted((a, b) => rank(a) - rank(b));
}

function describeMove(move: Move, second: Move | undefined, translate: Translate): Repair {
  const { first, entries, rest, index } = move.block;
  const name = first.key ?? `- ${entries[1]?.key}: ${entries[1]?.value}`;
  const placeOf = ({ block, home }: Move): string => pathOf(home, block.rest) || translate('the top level');
  const fixOf = (one: Move): Fix => ({ title: translate('Move {0} to {1}', name, placeOf(one)), edits: one.edits });
  // A single line or an item says little about where it is from. Right below a key, a line between them may be missing.
  const isUnsure = entries.length === 1 || first.key === undefined || rest[index - 1]?.value === '';
  const isGuess = !touches(move) && (second !== undefined || isUnsure);
  // A block scalar that is pasted too far left takes in the lines after it.
  const mayHaveGrown = /^[|>]/.test(entries.at(-1)?.value ?? '');
  return {
    range: { start: first.lineStart + first.column, end: first.key === undefined ? first.end : first.keyEnd },
    message: translate('{0} is in the wrong place or at the wrong depth. It belongs to {1}.', name, placeOf(move)),
    fix: { ...fixOf(move), isManual: isGuess || mayHaveGrown, ...(second && { alternative: fixOf(second) }) },
  };
}

/** The last two steps to a collection, as the breadcrumbs show them: `containers › web`. */
function pathOf(home: Collection, entries: readonly Entry[]): string {
  const stepTo = ({ start, keys, parent }: Collection): string =>
    entries[start - 1]?.key ??
    entries[keys.get('name') ?? -1]?.value ??
    String(entries.slice(parent?.start, start - 1).filter(({ column }) => column === parent?.column).length);
  return [home.parent, home].flatMap((one) => (one?.parent === undefined ? [] : [stepTo(one)])).join(' › ');
}

function editsOfMove(text: string, block: StrayBlock, home: Collection): readonly TextEdit[] {
  const { entries, first, index, rest, fit } = block;
  const [head = first, child] = entries;
  const start = startWithComments(text, first, rest[index - 1]?.end ?? 0);
  const end = entries.at(-1)?.end ?? first.end;
  const headEnd = Math.min(end, lineEndOf(text, first.lineStart));
  const heading = indented(text.slice(start, headEnd), home.column - first.column);
  const newText = heading + indented(text.slice(headEnd, end), home.column - head.column);
  const removal = { range: { start: Math.max(0, start - 1), end }, newText: '' };
  const endOf = (collection: Collection): number => rest[collection.end - 1]?.end ?? 0;

  const twinIndex = home.keys.get(first.key ?? '') ?? -1;
  const twin = rest[twinIndex];
  if (twin !== undefined && child !== undefined) {
    const filled = fit.collections.find((one) => one.start === twinIndex + 1);
    // Two lists of words, such as two commands, seldom make one.
    const hasWords = child.key === undefined && child.value !== '';
    if (filled !== undefined && !hasWords && !heading.includes('#'))
      return [removal, insertion(endOf(filled), indented(text.slice(headEnd, end), filled.column - child.column))];
    // `kubectl create` writes `resources: {}`.
    if (filled === undefined && /^ *\w+: *(\{\}|\[\])?$/.test(text.slice(twin.lineStart, twin.end)))
      return [removal, { range: { start: twin.lineStart, end: twin.end }, newText }];
  }
  const next = rest[index];
  const staysHere =
    touches({ block, home }) && (next === undefined || !isBelow(next, { ...first, column: home.column }));
  return staysHere ? [{ range: { start, end }, newText }] : [removal, insertion(endOf(home), `\n${newText}`)];
}

/** The comments right above an entry, at its column, are about it. */
function startWithComments(text: string, { lineStart, column }: Entry, earliest: number): number {
  const comment = `${' '.repeat(column)}#`;
  let start = lineStart;
  while (start - 2 > earliest && text.startsWith(comment, lineStartOf(text, start - 1)))
    start = lineStartOf(text, start - 1);
  return start;
}

const indented = (lines: string, by: number): string =>
  lines.replace(/^.+/gm, (line) => (by < 0 ? line.slice(Math.min(-by, indentOf(line))) : ' '.repeat(by) + line));
