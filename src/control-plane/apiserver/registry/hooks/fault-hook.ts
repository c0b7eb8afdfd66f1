import { closest } from '../../../../base/index.ts';
import { type Fault, type FieldError, newInvalidError } from '../../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { WriteHook } from './write-hooks.ts';

/** Refuses a Fault of a node or pod that does not exist, and names the one that was probably meant. */
export function faultHook(nodes: ResourceCache, pods: ResourceCache): WriteHook {
  return {
    create(object, { endpoint: { definition } }) {
      const { spec } = object as Fault;
      const problems = [
        missing(nodes, '', 'spec.node', spec.node),
        missing(nodes, '', 'spec.peer', spec.peer),
        missing(pods, spec.namespace ?? 'default', 'spec.pod', spec.pod),
      ].filter((problem) => problem !== undefined);
      if (problems.length === 0) return { object };
      throw newInvalidError(definition.group, definition.kind, object.metadata.name, [
        ...definition.strategy.validateCreate(object),
        ...problems,
      ]);
    },
  };
}

function missing(cache: ResourceCache, namespace: string, field: string, name = ''): FieldError | undefined {
  if (name === '' || cache.objects.get(namespace, name) !== undefined) return undefined;
  const names: string[] = [];
  for (const candidate of cache.objects.candidates({ namespace })) names.push(candidate.name);
  const similar = closest(name, names);
  const detail = similar === undefined ? '' : `did you mean ${JSON.stringify(similar)}?`;
  return { type: 'NotFound', field, value: name, detail };
}
