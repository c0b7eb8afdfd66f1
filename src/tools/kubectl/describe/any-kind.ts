import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { goValue } from './go-values.ts';
import { sortedKeys, writeHead } from './metadata.ts';

/** Fields that are not listed: the first lines show them already, or they are of no interest. */
const skipped = new Set(
  ['managedFields', 'name', 'namespace', 'labels', 'annotations'].map((name) => `.metadata.${name}`),
);
const acronyms = new Set(['API', 'URL', 'UID', 'OSB', 'GUID']);

/** Lists every field. For kinds without their own description, mostly custom ones. Kubernetes: genericDescriber. */
export function describeAnyKind(out: Description, object: KubernetesObject): void {
  writeHead(out, object);
  writeFields(out, 0, object, '');
}

function writeFields(out: Description, level: number, fields: object, outerPath: string): void {
  for (const name of sortedKeys(fields as Readonly<Record<string, unknown>>)) {
    const path = `${outerPath}.${name}`;
    if (skipped.has(path)) continue;
    const value = (fields as Readonly<Record<string, unknown>>)[name];
    if (typeof value !== 'object' || value === null) {
      out.field(level, fieldTitle(name), goValue(value));
      continue;
    }
    out.line(level, `${fieldTitle(name)}:`);
    if (!Array.isArray(value)) writeFields(out, level + 1, value, path);
    else for (const item of value as readonly unknown[]) writeItem(out, level + 1, item, path);
  }
}

function writeItem(out: Description, level: number, item: unknown, path: string): void {
  if (typeof item === 'object' && item !== null && !Array.isArray(item)) writeFields(out, level, item, path);
  else out.line(level, goValue(item));
}

/** clusterIP → Cluster IP. Names with other signs than letters and hyphens don't change. Kubernetes: smartLabelFor. */
function fieldTitle(name: string): string {
  if (/[^\p{L}-]/u.test(name)) return name;
  return wordsOf(name)
    .map((word) =>
      acronyms.has(word.toUpperCase()) ? word.toUpperCase() : word.charAt(0).toUpperCase() + word.slice(1),
    )
    .join(' ');
}

/** Splits a name into words where lower case changes to upper case: podIPAddress → pod, IP, Address. */
function wordsOf(name: string): readonly string[] {
  return name.match(/\p{Lu}?\p{Ll}+|\p{Lu}+(?!\p{Ll})|[^\p{Lu}\p{Ll}]+/gu) ?? [];
}
