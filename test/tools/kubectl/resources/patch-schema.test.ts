import { describe, expect, it } from 'vitest';
import { builtinResources, type Schema, schemaOfKind } from '../../../../src/kubernetes/api/index.ts';
import { patchSchemaOf } from '../../../../src/tools/kubectl/resources/patch-schema.ts';

/** Every place where a patch does something else than to merge objects and to replace all else. */
function strategies(schema: Schema | undefined, guide: Schema, path: string, trail: readonly Schema[] = []): string[] {
  if (guide.type === 'list')
    return strategies(schema?.type === 'list' ? schema.items : schema, guide.items, path, trail);
  if (guide.type !== 'object' || trail.includes(guide)) return [];
  return [...guide.fields.values()].flatMap(({ name, schema: below }) => {
    const field = schema?.type === 'object' ? schema.fields.get(name) : undefined;
    const list = field?.schema.type === 'list' && field.schema.mergesPatch ? field.schema : undefined;
    const at = `${path}.${name}`;
    const how = [
      ...(list === undefined ? [] : [`merged by ${list.patchMergeKey ?? 'value'}`]),
      ...((below.type === 'list' ? list?.retainsKeys : below.type === 'object' && field?.retainsKeys)
        ? ['retains keys']
        : []),
      ...(field?.replacedByPatch === true ? ['replaced'] : []),
    ];
    return [
      ...(how.length === 0 ? [] : [`${at}: ${how.join(', ')}`]),
      ...strategies(field?.schema, below, at, [...trail, guide]),
    ];
  });
}

describe('the table of lists that patches merge', () => {
  it('says of each built-in kind what its schema says', () => {
    let places = 0;
    for (const { group, version, kind } of builtinResources) {
      const schema = schemaOfKind(group, version, kind);
      if (schema === undefined || group.includes('drydock') || group === 'metrics.k8s.io') continue;
      const expected = strategies(schema, schema, kind);
      places += expected.length;
      const apiVersion = group === '' ? version : `${group}/${version}`;
      expect(strategies(patchSchemaOf(apiVersion, kind), schema, kind), `${apiVersion} ${kind}`).toEqual(expected);
    }
    expect(places).toBeGreaterThan(300);
  });

  it('knows nothing of custom resources', () => {
    expect(patchSchemaOf('stable.example.com/v1', 'CronTab')).toBeUndefined();
  });
});
