import { isMap, isScalar, isSeq, type Node, type YAMLMap } from 'yaml';
import { snippets } from '../../../formats/index.ts';
import { closest, type Translate } from '../../../base/index.ts';
import { isList, type ManifestDocument } from '../documents/document.ts';
import { firstContentOf } from '../documents/lines.ts';
import { errorAt, keyOf, keyText, mergedPairs, resolved, stringAt, valueOf } from '../documents/nodes.ts';
import { keyLetters } from '../documents/purpose.ts';
import { type CountProblems, repairCharactersMax } from '../fixes/best-repair.ts';
import { insertField } from '../fixes/field-edits.ts';
import { mistyped } from '../fixes/mistyped.ts';
import { applyEdits, type Fix, type Problem, quote } from '../problem.ts';
import { kindsNamed, type SchemaSource } from '../schema/schema.ts';

type HeaderField = 'apiVersion' | 'kind';

/** Finds what keeps Apply from knowing what an object is. `countProblems` is given to guess a missing kind. */
export function findHeaderProblems(
  document: ManifestDocument,
  schema: SchemaSource,
  translate: Translate,
  countProblems?: CountProblems,
): readonly Problem[] {
  const { text, header, yaml } = document;
  const root = yaml.contents;
  const ofObject = (map: YAMLMap): readonly Problem[] =>
    (['apiVersion', 'kind'] as const).flatMap((field) => {
      if (stringAt(map, field) !== undefined) return [];
      const pair = mergedPairs(map).findLast((other) => keyText(other) === field);
      if (pair === undefined) return [absentField(map, field)];
      const message = translate('{0} needs a value', field);
      return stringAt(resolved(pair.value)) === undefined ? [errorAt(pair.key as Node, 'missing-field', message)] : [];
    });
  const absentField = (map: YAMLMap, field: HeaderField): Problem => {
    const key = map.items.find((pair) => isMeantAs(keyText(pair), field))?.key;
    if (isScalar(key))
      return mistyped(
        key,
        'unknown-field',
        translate('A manifest has no field {0}', quote(String(key.value))),
        field,
        translate,
      );
    const fix =
      field === 'apiVersion'
        ? addApiVersion(text, map, schema, translate)
        : countProblems && map === root && addKind(text, map, schema, countProblems, translate);
    return errorAt(map, 'missing-field', translate('{0} is missing', field), fix || undefined);
  };
  if (isList(header) && isMap(root)) return listProblems(root, ofObject, translate);
  if (header.apiVersion !== undefined && header.kind !== undefined) return [];
  if (isMap(root)) return ofObject(root);
  const { start = 0, end = 0 } = firstContentOf(text) ?? {};
  const message = translate('{0} is missing', 'apiVersion');
  return [{ range: { start, end }, severity: 'error', code: 'missing-field', message }];
}

/** The items of a long List stay the same between edits. */
const goodItems = new WeakSet<object>();

function listProblems(root: YAMLMap, ofObject: (map: YAMLMap) => readonly Problem[], translate: Translate): Problem[] {
  const items = resolved(valueOf(root, 'items'));
  if (!isSeq(items))
    return [errorAt(keyOf(root, 'items') ?? root, 'missing-field', translate('This List has no items.'))];
  const problems: Problem[] = [];
  for (const given of items.items as readonly Node[]) {
    if (goodItems.has(given)) continue;
    const item = resolved(given);
    const found = isMap(item)
      ? ofObject(item)
      : [errorAt(given, 'wrong-type', translate('This item of the List is not an object.'))];
    if (found.length === 0) goodItems.add(given);
    problems.push(...found);
  }
  return problems;
}

function isMeantAs(key: string, field: HeaderField): boolean {
  const letters = keyLetters(key);
  return closest(letters, [field]) !== undefined || (field === 'apiVersion' && letters.endsWith('version'));
}

function addApiVersion(text: string, map: YAMLMap, { kinds }: SchemaSource, translate: Translate): Fix | undefined {
  const kind = stringAt(map, 'kind');
  const known = kindsNamed(kinds, kind).at(-1);
  if (known === undefined) return undefined;
  const line = `apiVersion: ${known.apiVersion}`;
  return { title: translate('Add {0}', line), edits: [insertField(text, map, [line])] };
}

/** Offers the kind whose fields fit best. Of several, it takes the one that learners write most often. */
function addKind(
  text: string,
  map: YAMLMap,
  { kinds }: SchemaSource,
  countProblems: CountProblems,
  translate: Translate,
): Fix | undefined {
  if (text.length > repairCharactersMax) return undefined;
  const apiVersion = stringAt(map, 'apiVersion');
  const rank = (kind: string): number => snippets.findIndex((one) => one.kind === kind) + 1 || snippets.length + 1;
  const attempts = kinds
    .filter((known) => known.apiVersion === apiVersion && known.isRare !== true)
    .map(({ kind }) => {
      const edits = [insertField(text, map, [`kind: ${kind}`], 'apiVersion')];
      return { kind, edits, count: countProblems(applyEdits(text, edits)) };
    })
    .sort((a, b) => a.count - b.count || rank(a.kind) - rank(b.kind));
  const [best] = attempts;
  if (best === undefined) return undefined;
  // A Secret must not become a ConfigMap by a guess.
  const mayBeSecret =
    best.kind !== 'Secret' && attempts.some(({ kind, count }) => kind === 'Secret' && count === best.count);
  return {
    title: translate('Add {0}', `kind: ${best.kind}`),
    edits: best.edits,
    isManual: mayBeSecret || best.count > 0,
  };
}
