import { childSchema, isJsonObject, type Schema } from '../../../kubernetes/api/index.ts';
import { toYaml } from '../../../formats/index.ts';

type NodeKind = 'MappingNode' | 'SequenceNode' | 'ScalarNode';

const kindOf = (value: unknown): NodeKind =>
  Array.isArray(value) ? 'SequenceNode' : isJsonObject(value) ? 'MappingNode' : 'ScalarNode';

/** Throws kustomize's error if a value is there and has another form. */
export function expectKind(value: unknown, wanted: NodeKind): void {
  if (value === null || value === undefined || kindOf(value) === wanted) return;
  throw new Error(`wrong node kind: expected ${wanted} but got ${kindOf(value)}: node contents:\n${toYaml(value)}`);
}

/** Throws if a strategic merge patch and its object don't have the same form, or a merged list has no maps. */
export function expectSameForm(value: unknown, patch: unknown, schema: Schema | undefined): void {
  if (value !== null && value !== undefined) expectKind(patch, kindOf(value));
  if (isJsonObject(value)) {
    const changes = isJsonObject(patch) ? patch : {};
    for (const key of Object.keys(value)) expectSameForm(value[key], changes[key], schema && childSchema(schema, key));
  }
  if (!Array.isArray(value) || schema?.type !== 'list' || !schema.mergesPatch) return;
  const { patchMergeKey: key, items } = schema;
  const changes: readonly unknown[] = Array.isArray(patch) ? patch : [];
  for (const item of [...value, ...changes])
    expectKind(item ?? 'null', key === undefined ? 'ScalarNode' : 'MappingNode');
  if (key === undefined) return;
  const byKey = new Map(changes.filter(isJsonObject).map((change) => [change[key], change]));
  for (const item of value.filter(isJsonObject)) expectSameForm(item, byKey.get(item[key]), items);
}
