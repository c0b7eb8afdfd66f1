import { isMap, isScalar, type Node, type YAMLMap } from 'yaml';
import { closest } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { nodeAt } from '../documents/locate-field.ts';
import { keyOf, valueOf } from '../documents/nodes.ts';
import type { Fix, TextEdit, Translate } from '../problem.ts';
import { fillField, insertField, replaceValue } from './field-edits.ts';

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
  const wanted = valueOf(selector, 'matchLabels') ?? selector;
  if (!isMap(wanted) || wanted.items.length === 0) return undefined;
  const edits = labelEdits(document.text, template, wanted);
  if (edits.length === 0) return undefined;
  const ofLabels = toFix(translate('Give the pods the labels of the selector'), edits, document.text);
  const reverse = selectorEdits(document.text, template, wanted);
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
    return end > start && (closest(label, [newText]) === undefined || digitsOf(label) !== digitsOf(newText));
  });
  return { title, edits, isManual };
}

function selectorEdits(text: string, template: YAMLMap, wanted: YAMLMap): readonly TextEdit[] {
  return wanted.items.flatMap(({ key, value }) => {
    const given = isScalar(key) ? valueOf(template, 'metadata', 'labels', String(key.value)) : undefined;
    return isScalar(given) && isScalar(value) && given.value !== null && given.value !== value.value
      ? [replaceValue(value, textOf(text, given))]
      : [];
  });
}

const digitsOf = (text: string): string => text.replace(/\D/g, '');

function labelEdits(text: string, template: YAMLMap, wanted: YAMLMap): readonly TextEdit[] {
  const lines = wanted.items.map(({ key, value }) => `${textOf(text, key)}: ${textOf(text, value)}`);
  const metadata = valueOf(template, 'metadata');
  const below = lines.map((line) => `  ${line}`);
  if (!isMap(metadata)) {
    const key = keyOf(template, 'metadata');
    if (key !== undefined) return [fillField(text, key, ['labels:', ...below])];
    return [insertField(text, template, ['metadata:', '  labels:', ...below.map((line) => `  ${line}`)])];
  }
  const labels = valueOf(metadata, 'labels');
  if (!isMap(labels)) {
    const key = keyOf(metadata, 'labels');
    if (key !== undefined) return [fillField(text, key, lines as [string, ...string[]])];
    return [insertField(text, metadata, ['labels:', ...below])];
  }
  return wanted.items.flatMap(({ key, value }, index): readonly TextEdit[] => {
    const given = valueOf(labels, isScalar(key) ? String(key.value) : '');
    if (given === undefined) return [insertField(text, labels, [lines[index] ?? ''])];
    return isScalar(given) && isScalar(value) && given.value !== value.value
      ? [replaceValue(given, textOf(text, value))]
      : [];
  });
}

const textOf = (text: string, node: unknown) => {
  const [start = 0, end = 0] = (node as Node | null)?.range ?? [];
  return text.slice(start, end);
};
