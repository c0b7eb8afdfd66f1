import { isMap, isScalar, isSeq, type Node } from 'yaml';
import type { FieldError } from '../../../kubernetes/api/index.ts';
import { closest, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { nodeAt } from '../documents/locate-field.ts';
import { mapsAt, textAt, valueOf } from '../documents/nodes.ts';
import { flowOf } from '../documents/stringify.ts';
import type { Fix, TextEdit } from '../problem.ts';
import { insertField, replaceValue } from './field-edits.ts';
import { isGuessedValue, newFieldLines, newFieldValue } from './new-field.ts';
import { shortPortName } from './port-name.ts';
import { matchSelectorAndLabels } from './selector-fix.ts';

/** The fix for an error that the rules of a kind have found, if there is an obvious one. */
export function fixRule(
  document: ManifestDocument,
  field: string,
  error: FieldError,
  translate: Translate,
): Fix | undefined {
  if (error.detail.includes('does not match template')) return matchSelectorAndLabels(document, field, translate);
  if (error.type === 'Required') return addMissing(document, field, translate);
  const node = nodeAt(document, field);
  if (!isScalar(node)) return undefined;
  const better = error.detail.includes('no more than 15 characters')
    ? shortPortName(String(node.value), otherPortNames(document, field))
    : betterValue(error, String(node.value));
  if (better === undefined || better === String(node.value)) return undefined;
  return {
    title: translate('Change to {0}', better),
    edits: [replaceValue(node, flowOf(better)), ...usesOfPort(document, field, String(node.value), better)],
    isManual: /[^\0-\x7f]/.test(String(node.value)), // the new name has lost these letters
  };
}

function betterValue({ type, detail }: FieldError, value: string): string | undefined {
  if (type === 'NotSupported') {
    const supported = [...detail.matchAll(/"([^"]+)"/g)].map((match) => match[1] ?? '');
    return closest(value, supported) ?? (supported.length === 1 ? supported[0] : undefined);
  }
  if (value.includes('{{')) return undefined; // a placeholder
  if (/lowercase RFC 1123|RFC 1035 label|must contain only alphanumeric/i.test(detail)) {
    const name = value
      .toLowerCase()
      .replace(/[^a-z0-9.-]+/g, '-')
      .replace(/^[-.]+|[-.]+$/g, '');
    return name === '' ? undefined : name;
  }
  return undefined;
}

function addMissing(document: ManifestDocument, field: string, translate: Translate): Fix | undefined {
  const dot = field.lastIndexOf('.');
  const key = field.slice(dot + 1);
  const parent = dot < 0 ? document.yaml.contents : nodeAt(document, field.slice(0, dot));
  if (!isMap(parent)) return undefined;
  const value = newFieldValue(key, parent, document);
  if (value === undefined) return undefined;
  const line = `${key}: ${value}`;
  return {
    title: translate('Add {0}', line),
    edits: [insertField(document.text, parent, newFieldLines(key, value), 'name')],
    isManual: isGuessedValue(key, value, parent),
  };
}

/** How the other ports of the same container are called, and what the long names above this port are changed to. */
function otherPortNames(document: ManifestDocument, field: string): ReadonlySet<string> {
  const ports = nodeAt(document, field.replace(/\[\d+\]\.name$/, ''));
  const names = mapsAt(ports).map((port) => textAt(port, 'name') ?? '');
  const taken = new Set(names);
  for (const name of names.slice(0, Number(/\[(\d+)\]\.name$/.exec(field)?.[1] ?? 0)))
    if (name.length > 15) taken.add(shortPortName(name, taken) ?? '');
  return taken;
}

/** Probes and hooks of the same container name the port too. */
function usesOfPort(document: ManifestDocument, field: string, name: string, better: string): readonly TextEdit[] {
  if (!/\.ports\[\d+\]\.name$/.test(field)) return [];
  const edits: TextEdit[] = [];
  const visit = (node: Node | null) => {
    if (isSeq(node)) for (const item of node.items) visit(item as Node | null);
    if (!isMap(node)) return;
    const port = valueOf(node, 'port');
    if (isScalar(port) && port.value === name) edits.push(replaceValue(port, flowOf(better)));
    for (const pair of node.items) visit(pair.value as Node | null);
  };
  visit(nodeAt(document, field.slice(0, field.lastIndexOf('.ports['))) ?? null);
  return edits;
}
