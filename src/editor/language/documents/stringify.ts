import type { Node } from 'yaml';
import { toYaml } from '../../../formats/index.ts';
import { isJsonObject } from '../../../kubernetes/api/index.ts';

/** Writes an object as kubectl does, but with its keys in their order, and with long strings on one line. */
export function stringifyObject(object: unknown): string {
  return toYaml(object, 2, { keepsOrder: true, folds: false });
}

/** A value on one line, as it can stand in braces or brackets. */
export function flowOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(flowOf).join(', ')}]`;
  if (isJsonObject(value))
    return `{${Object.entries(value)
      .map(([key, field]) => `${flowOf(key)}: ${flowOf(field)}`)
      .join(', ')}}`;
  return typeof value === 'string' && /[\n,?[\]{}]/.test(value)
    ? JSON.stringify(value)
    : stringifyObject(value).trimEnd();
}

/** A string in the quotes of the node that it replaces. Undefined if that has none. */
export function quotedLike(old: Node, value: string): string | undefined {
  const type = 'type' in old ? old.type : undefined;
  if (type === 'QUOTE_DOUBLE') return JSON.stringify(value);
  return type === 'QUOTE_SINGLE' && !value.includes('\n') ? `'${value.replaceAll("'", "''")}'` : undefined;
}
