import type { Translate } from '../../../base/index.ts';
import { type ManifestDocument, parseManifestDocument } from '../documents/document.ts';
import { indentOf, lineStartOf } from '../documents/lines.ts';
import { findTarget } from '../documents/nodes.ts';
import {
  bestRepair,
  type CountProblems,
  hidingErrorCount,
  type Repair,
  repairCharactersMax,
} from '../fixes/best-repair.ts';
import { moveStrayBlock } from '../fixes/move-block.ts';
import { dashRepairs, indentationRepairs, lostLineRepairs, signRepairs } from '../fixes/repairs.ts';
import { applyEdits, type Problem } from '../problem.ts';
import { findKind, resolvePath, type SchemaSource } from '../schema/schema.ts';

/** Repairs are tried for at most this many problems of a document. */
const triedMax = 5;

/**
 * Finds out which unknown fields and wrong types come from the layout of a line: its indentation, a missing dash or a
 * missing space. These problems get the fix that mends the line, or moves its block.
 */
export function explainMisplaced(
  document: ManifestDocument,
  problems: readonly Problem[],
  schema: SchemaSource,
  countProblems: CountProblems,
  translate: Translate,
): readonly Problem[] {
  const { text } = document;
  if (text.length > repairCharactersMax) return problems;
  let count: number | undefined;
  const explained = [...problems];
  let tried = 0;
  for (const [index, problem] of problems.entries()) {
    const { code, fix, range } = problem;
    if ((code !== 'unknown-field' && code !== 'wrong-type') || tried++ >= triedMax) continue;
    const line = lineStartOf(text, range.start);
    const moves =
      code === 'unknown-field'
        ? moveField(text, problem, schema, translate)
        : indentationRepairs(text, line, translate);
    const isFirstInLine = /^[ -]*$/.test(text.slice(line, range.start));
    const dashes = dashRepairs(text, line, translate).filter(
      (one) => code === 'wrong-type' || makesKnown(text, line, one, schema),
    );
    count ??= countProblems(text);
    // Quotes around a map must solve its problem, not make it a string of the wrong type.
    const limit = problem.hidesFields ? { countToBeat: count - hidingErrorCount } : {};
    const signs = signRepairs(text, line, translate).map((repair) => ({ ...repair, ...limit }));
    const others = isFirstInLine ? [...signs, ...dashes] : [];
    const repairs = code === 'unknown-field' ? [...moves, ...others] : [...others, ...(isFirstInLine ? moves : [])];
    // The line above may be the one that has moved. That is believed only if it explains everything.
    const above =
      fix === undefined && isFirstInLine && line > 0
        ? indentationRepairs(text, lineStartOf(text, line - 1), translate)
        : [];
    const unlikely = above.map((other): Repair => ({ ...other, countToBeat: 1 }));
    const mayBeParent = (name: string) => code === 'wrong-type' || fitsBelow(name, document, range.start, schema);
    const lost = fix === undefined && isFirstInLine ? lostLineRepairs(text, line, translate, mayBeParent) : [];
    const ofLine = bestRepair(text, [...repairs, ...unlikely, ...lost], countProblems, count);
    const move = moveStrayBlock(document, range.start, ofLine?.fix ?? fix, schema, countProblems, translate);
    const repair = move ?? ofLine;
    if (repair === undefined) continue;
    const message = code === 'unknown-field' ? repair.message : `${problem.message}\n${repair.message}`;
    const isAbove = repair.range.end < line;
    explained[index] = { ...problem, message, fix: repair.fix, ...(isAbove && repair), ...move };
    // The other errors follow from this one.
    if (countProblems(applyEdits(text, repair.fix.edits)) === 0)
      return explained.filter(({ severity }, at) => at === index || severity !== 'error');
  }
  return explained;
}

/** The indentations with which an unknown field belongs to a type that has it. */
function moveField(
  text: string,
  { range, fix: spelling }: Problem,
  schema: SchemaSource,
  translate: Translate,
): readonly Repair[] {
  const name = text.slice(range.start, range.end);
  const line = lineStartOf(text, range.start);
  return indentationRepairs(text, line, translate)
    .flatMap((repair) => {
      const { edits } = repair.fix;
      const by = indentOf(edits[0]?.newText ?? '') - indentOf(text.slice(line, range.start));
      const role = roleOfKey(applyEdits(text, edits), range.start + by, schema);
      // Labels take any key. That is a good guess only for a key that is no typo, right below `labels:`.
      const isFirstBelow = text.slice(0, line).trimEnd().endsWith(':');
      if (role === undefined || (role === 'free key' && spelling !== undefined && !isFirstBelow)) return [];
      const fix = role === 'field' || isFirstBelow ? repair.fix : { ...repair.fix, isManual: true };
      const message =
        by > 0
          ? translate('{0} has too few spaces before it: {1} are missing', name, by)
          : translate('{0} has too many spaces before it: {1} too many', name, -by);
      return [{ ...repair, message, fix }];
    })
    .sort((a, b) => Number(a.fix.isManual ?? false) - Number(b.fix.isManual ?? false));
}

/** True if the schema knows the key of a line after a repair. Below an unknown field, its problem would only be hidden. */
function makesKnown(text: string, line: number, { fix }: Repair, schema: SchemaSource): boolean {
  const mended = applyEdits(text, fix.edits);
  return roleOfKey(mended, line + mended.slice(line).search(/[^ -]/), schema) !== undefined;
}

/** True if the key at an offset would be right below another key, beside the one that it is below now. */
function fitsBelow(parent: string, { yaml, header }: ManifestDocument, offset: number, schema: SchemaSource): boolean {
  const path = findTarget(yaml.contents, offset)?.path ?? [];
  const kind = findKind(schema, header);
  return kind !== undefined && resolvePath(schema, kind.type, path.toSpliced(-2, 1, parent)) !== undefined;
}

/** What the key at an offset is to the schema: a field, a key of a map such as labels, or nothing. */
export function roleOfKey(text: string, offset: number, schema: SchemaSource): 'field' | 'free key' | undefined {
  const { yaml, header } = parseManifestDocument(text);
  const kind = findKind(schema, header);
  const target = yaml.errors.length > 0 ? undefined : findTarget(yaml.contents, offset);
  // A line inside a block scalar has no key.
  const path = target !== undefined && target.range.start >= lineStartOf(text, offset) ? target.path : undefined;
  if (path === undefined || kind === undefined || resolvePath(schema, kind.type, path) === undefined) return undefined;
  return resolvePath(schema, kind.type, path.slice(0, -1))?.type.kind === 'map' ? 'free key' : 'field';
}
