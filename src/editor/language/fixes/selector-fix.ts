import { isAlias, isMap, isScalar, type YAMLMap } from 'yaml';
import { closest, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { nodeAt } from '../documents/locate-field.ts';
import { isMergeKey, keyText, mergedPairs, resolved, valueOf } from '../documents/nodes.ts';
import { flowOf } from '../documents/stringify.ts';
import { scalarAt } from '../links/follow-path.ts';
import type { Fix, TextEdit } from '../problem.ts';
import { insertField, replaceValue } from './field-edits.ts';

/**
 * Makes a selector and the labels of its pod template agree, in either direction. `field` is the path of the labels.
 * Changing the labels comes first, because a live selector is immutable, unless the object's name confirms the labels.
 * Fix All never changes a selector.
 */
export function matchSelectorAndLabels(
  document: ManifestDocument,
  field: string,
  translate: Translate,
): Fix | undefined {
  const template = nodeAt(document, field.replace(/\.metadata\.labels$/, ''));
  const selector = nodeAt(document, field.replace(/template\.metadata\.labels$/, 'selector'));
  if (!isMap(template) || !isMap(selector)) return undefined;
  const wanted = resolved(valueOf(selector, 'matchLabels') ?? selector);
  if (!isMap(wanted) || wanted.items.length === 0 || valueOf(wanted, 'matchExpressions') !== undefined)
    return undefined;
  const edits = labelEdits(document.text, template, wanted);
  if (edits.length === 0) return undefined;
  const ofLabels = toFix(translate('Give the pods the labels of the selector'), edits, document.text);
  const reverse = selectorEdits(template, wanted);
  // A label that the pods lack has no value to give to the selector.
  if (reverse.length !== edits.length) return ofLabels;
  const ofSelector = { title: translate('Give the selector the labels of the pods'), edits: reverse, isManual: true };
  return reverse.every(({ newText }) => newText === document.header.name)
    ? { ...ofSelector, alternative: ofLabels }
    : { ...ofLabels, alternative: ofSelector };
}

function toFix(title: string, edits: readonly TextEdit[], text: string): Fix {
  // A value that is far from the other one, or has another number, is no typo, and may be the right one.
  const isManual = edits.some(({ range: { start, end }, newText }) => {
    const label = text.slice(start, end);
    return (
      end > start &&
      !newText.includes(':') &&
      (closest(label, [newText]) === undefined || digitsOf(label) !== digitsOf(newText))
    );
  });
  return { title, edits, isManual };
}

function selectorEdits(template: YAMLMap, wanted: YAMLMap): readonly TextEdit[] {
  return wanted.items.flatMap(({ key, value }) => {
    const given = isScalar(key) ? valueOf(template, 'metadata', 'labels', String(key.value)) : undefined;
    return isScalar(given) &&
      isScalar(value) &&
      value.value !== null &&
      given.value !== null &&
      given.value !== value.value
      ? [replaceValue(value, flowOf(given.value))]
      : [];
  });
}

const digitsOf = (text: string): string => text.replace(/\D/g, '');

function labelEdits(text: string, template: YAMLMap, wanted: YAMLMap): readonly TextEdit[] {
  const missing = mergedPairs(wanted)
    .map((pair) => ({ key: keyText(pair), value: scalarAt(pair.value) ?? '' }))
    .filter(({ key, value }) => scalarAt(template, 'metadata', 'labels', key) !== value)
    .map((label) => ({ ...label, line: `${flowOf(label.key)}: ${flowOf(label.value)}` }));
  const [metadata, labels] = [valueOf(template, 'metadata'), valueOf(template, 'metadata', 'labels')];
  const isBorrowed = (node: unknown): boolean =>
    isAlias(node) || (isMap(node) && node.items.some(({ key }) => isMergeKey(key)));
  if ([template, metadata, labels].some(isBorrowed)) return [];
  const below = missing.map(({ line }) => `  ${line}`);
  if (!isMap(metadata))
    return [insertField(text, template, ['metadata:', '  labels:', ...below.map((line) => `  ${line}`)])];
  if (!isMap(labels) || labels.items.length === 0) return [insertField(text, metadata, ['labels:', ...below])];
  return missing.map(({ key, value, line }) => {
    const given = valueOf(labels, key);
    return given && scalarAt(given) !== undefined
      ? replaceValue(given, flowOf(value))
      : insertField(text, labels, [line]);
  });
}
