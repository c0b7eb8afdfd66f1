import { isMap } from 'yaml';
import type { Translate } from '../../../base/index.ts';
import type { PlacedDocument } from '../documents/document.ts';
import { blockAt } from '../documents/lines.ts';
import { keyOf } from '../documents/nodes.ts';
import { type Problem, shiftRange } from '../problem.ts';
import type { SchemaSource } from '../schema/schema.ts';

/** True for an object of the cluster that is open as a file, by Drydock or by `kubectl edit`. */
export const isLiveFile = (file: string): boolean =>
  file.startsWith('drydock:') || /\/kubectl(\.exe)?-edit-(\w+|[^/]+\/[^/]+)\.yaml$/.test(file);

const schemas = new WeakMap<SchemaSource, SchemaSource>();

/**
 * The schema without the rules for new objects. Objects of the cluster have fields that new ones can't have, and patches
 * lack most fields.
 */
export function withoutRules(schema: SchemaSource): SchemaSource {
  const known = schemas.get(schema);
  if (known !== undefined) return known;
  const { fieldErrors: _, ...rest } = schema;
  schemas.set(schema, rest);
  return rest;
}

/** Fades the status of an object: only Kubernetes writes it, and changes of it are not saved. */
export function fadeStatus(documents: readonly PlacedDocument[], translate: Translate): readonly Problem[] {
  return documents.flatMap(({ start, document }): readonly Problem[] => {
    const root = document.yaml.contents;
    const status = isMap(root) ? keyOf(root, 'status') : undefined;
    if (status === undefined) return [];
    const block = blockAt(document.text, status.range?.[0] ?? 0);
    return [
      {
        range: shiftRange(block, start),
        severity: 'faded',
        code: 'read-only',
        message: translate('Kubernetes writes the status. Your changes here are not saved.'),
      },
    ];
  });
}
