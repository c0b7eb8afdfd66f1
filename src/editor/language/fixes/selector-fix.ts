import { isMap, isScalar, type Node, type YAMLMap } from 'yaml';
import { closest } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { nodeAt } from '../documents/locate-field.ts';
import { keyOf, valueOf } from '../documents/nodes.ts';
import type { Fix, TextEdit, Translate } from '../problem.ts';
import { fillField, insertField, replaceValue } from './field-edits.ts';

/**
 * Gives a pod template the labels that its selector looks for. `field` is the path of the template's labels. The
 * selector stays, because it cannot be changed in an object that exists.
 */
export function changeSelectedLabels(document: ManifestDocument, field: string, translate: Translate): Fix | undefined {
  const template = nodeAt(document, field.replace(/\.metadata\.labels$/, ''));
  const selector = nodeAt(document, field.replace(/template\.metadata\.labels$/, 'selector'));
  if (!isMap(template) || !isMap(selector)) return undefined;
  const wanted = valueOf(selector, 'matchLabels') ?? selector;
  if (!isMap(wanted) || wanted.items.length === 0) return undefined;
  const edits = labelEdits(document.text, template, wanted);
  // A label that is far from the selector's, or has another number, is no typo, and may be the right one.
  const isManual = edits.some(({ range: { start, end }, newText }) => {
    const label = document.text.slice(start, end);
    return end > start && (closest(label, [newText]) === undefined || digitsOf(label) !== digitsOf(newText));
  });
  const title = translate('Give the pods the labels of the selector');
  return edits.length === 0 ? undefined : { title, edits, isManual };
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
