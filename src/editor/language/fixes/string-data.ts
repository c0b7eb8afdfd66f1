import { isMap, type Scalar, type YAMLMap } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { keyOf, rangeOf, valueOf } from '../documents/nodes.ts';
import { followPath, type NodePath } from '../links/follow-path.ts';
import { differenceOf, type Fix } from '../problem.ts';
import { changeFields } from './change-fields.ts';

/** One key in the `data` of a Secret. */
export interface DataEntry {
  readonly key: string;
  readonly node: Scalar;
  /** The value as a string. A number keeps its spelling: `007`. */
  readonly written: string;
  /** Undefined if the API server cannot decode the value. */
  readonly bytes: Uint8Array | undefined;
}

/** Moving a single entry parses its document twice. This bounds the entries times the document's length. */
const parsedCharactersMax = 8 * 1024;

/** Moves entries from `data` to `stringData` in the Secret at `path`. Undefined if that would lose a value or a comment. */
export function moveToStringData(
  { text }: ManifestDocument,
  secret: YAMLMap,
  path: NodePath,
  entries: readonly DataEntry[],
  translate: Translate,
): Fix | undefined {
  const [dataKey, data] = [keyOf(secret, 'data'), valueOf(secret, 'data')];
  if (entries.length === 0 || dataKey === undefined || !isMap(data)) return undefined;
  const isAll = entries.length === data.items.length;
  if (isAll && followPath(secret, 'stringData') === null) {
    const quotes = entries
      .filter(({ node }) => typeof node.value !== 'string')
      .map(({ node, written }) => ({ range: rangeOf(node), newText: JSON.stringify(written) }));
    const edits = [{ range: rangeOf(dataKey), newText: 'stringData' }, ...quotes];
    return { title: translate('Change to {0}', 'stringData'), edits, isManual: true };
  }

  if (entries.length * text.length > parsedCharactersMax) return undefined;
  if (entries.some(({ key }) => followPath(secret, 'stringData', key) !== null)) return undefined;
  const removed = isAll ? [['data']] : entries.map(({ key }) => ['data', key]);
  const changed = changeFields(text, [
    ...entries.map(({ key, written }) => ({ path: [...path, 'stringData', key], value: written })),
    ...removed.map((field) => ({ path: [...path, ...field], value: undefined })),
  ]);
  if (changed === text || changed.split('#').length < text.split('#').length) return undefined;
  const title = translate('Move {0} to {1}', entries.map(({ key }) => key).join(', '), 'stringData');
  return { title, edits: [differenceOf(text, changed)], isManual: true };
}
