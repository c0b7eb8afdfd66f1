/** Edits are tried on a copy before they are offered. This parses the document, so it is not done for each key. */
import { type Node, visit } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import { errorsOf, problemsOf } from '../checks/diagnostics.ts';
import { type ManifestDocument, parseManifestFile, type PlacedDocument } from '../documents/document.ts';
import { isMergeKey, resolved } from '../documents/nodes.ts';
import { applyEdits, type Problem, shiftRange, type TextEdit } from '../problem.ts';
import type { SchemaSource } from '../schema/schema.ts';

/** Longer documents are not tried. */
const charactersMax = 64 * 1024;

/** An error that edits of a file would cause. One that an earlier error has only hidden does not count. */
export function errorCausedBy(
  edits: readonly TextEdit[],
  documents: readonly PlacedDocument[],
  schema: SchemaSource,
  translate: Translate,
): Problem | undefined {
  for (const [document, own] of editsByDocument(edits, documents)) {
    const before = errorsOf(document, schema, translate);
    // Such a text has no values yet to compare with.
    if (before.step === 0 || problemsOf(document, schema, translate).some(isOfPasting)) continue;
    const [replaced, written] = [
      own.map(({ range }) => document.text.slice(range.start, range.end)).join(),
      writtenOffsets(own, document.text.length),
    ];
    for (const { document: changed, start } of parseManifestFile(applyEdits(document.text, own))) {
      const after = errorsOf(changed, schema, translate);
      const isOnNewValue = ({ range }: Problem): boolean =>
        written[start + range.start] === 1 &&
        changed.text[range.end] !== ':' &&
        !replaced.includes(changed.text.slice(range.start, range.end).replace(/^"|"$/g, ''));
      const caused = after.step < before.step ? after.errors[0] : after.errors.filter(isOfValue).find(isOnNewValue);
      if (caused !== undefined) return caused;
    }
  }
  return undefined;
}

/** In how many fields the most shared of the edits takes effect. A merged map is checked once, so it counts once. */
export function countUses(edits: readonly TextEdit[], documents: readonly PlacedDocument[]): number {
  let most = 1;
  for (const [{ yaml, hasAnchors }, own] of editsByDocument(edits, documents)) {
    if (!hasAnchors || yaml.errors.length > 0) continue;
    const shared: (Node | null)[] = [];
    visit(yaml, {
      Pair: (_, { key }) => (isMergeKey(key) ? visit.SKIP : undefined),
      Alias: (_, alias) => void shared.push(resolved(alias)),
    });
    for (const { range } of own) {
      const holders = shared.filter(
        (node) => node?.range && node.range[0] <= range.start && range.end <= node.range[1],
      );
      most = Math.max(most, holders.length + 1);
    }
  }
  return most;
}

const isOfPasting = ({ code, severity }: Problem): boolean =>
  severity === 'error' && (code === 'pasted-character' || code === 'not-yaml' || code === 'missing-separator');

const isOfValue = ({ code }: Problem): boolean => code === 'rule' || code === 'wrong-type' || code === 'bad-value';

/** The edits of each manifest, in their order in the text, and with offsets into it. */
function* editsByDocument(
  edits: readonly TextEdit[],
  documents: readonly PlacedDocument[],
): Generator<readonly [ManifestDocument, readonly TextEdit[]]> {
  const sorted = edits.toSorted((a, b) => a.range.start - b.range.start);
  for (let next = 0; next < sorted.length;) {
    const placed = firstEndingFrom(sorted[next]?.range.start ?? 0, documents);
    if (placed === undefined) return;
    const { document, start, end } = placed;
    const first = next;
    while ((sorted[next]?.range.start ?? Infinity) <= end) next++;
    const own = sorted.slice(first, next).filter(({ range }) => range.start >= start); // not those of a `---` line
    if (own.length === 0 || !document.isManifest || document.text.length > charactersMax) continue;
    yield [document, own.map((edit) => ({ ...edit, range: shiftRange(edit.range, -start) }))];
  }
}

/** A binary search, because Fix all looks up the document of each fix. */
function firstEndingFrom(offset: number, documents: readonly PlacedDocument[]): PlacedDocument | undefined {
  let [low, high] = [0, documents.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((documents[middle]?.end ?? 0) < offset) low = middle + 1;
    else high = middle;
  }
  return documents[low];
}

/** Has 1 for each character of the new text that an edit has written. */
function writtenOffsets(edits: readonly TextEdit[], length: number): Uint8Array {
  const written = new Uint8Array(edits.reduce((sum, { newText }) => sum + newText.length, length));
  let by = 0;
  for (const { range, newText } of edits) {
    written.fill(1, range.start + by, range.start + by + newText.length);
    by += newText.length - (range.end - range.start);
  }
  return written;
}
