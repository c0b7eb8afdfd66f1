import { expect, it } from 'vitest';
import * as api from '../../../src/kubernetes/api/index.ts';

it('the names that clients use are those of the definitions', () => {
  const definitions = Object.values(api).filter(
    (value): value is api.ResourceDefinition => typeof value === 'object' && 'strategy' in value,
  );
  for (const [kind, ref] of Object.entries(api.resourceRefs)) {
    const { group, version, resource, namespaced } =
      definitions.find((each) => each.kind === kind && each.group === ref.group) ??
      ({} as Partial<api.ResourceDefinition>);
    expect(ref).toEqual({ group, version, resource, kind, namespaced });
  }
});
