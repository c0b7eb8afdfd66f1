import { readFileSync } from 'node:fs';
import {
  builtinResources,
  type KubernetesObject,
  newStatusError,
  parseFieldSelector,
  parseLabelSelector,
  type ResourceRef,
} from '../../../../src/kubernetes/api/index.ts';
import type { ApiRequest } from '../../../../src/kubernetes/client/index.ts';

/** Resources as the recorded cluster had them: built-in ones and one of its own. */
export const resources: readonly ResourceRef<KubernetesObject>[] = [
  ...builtinResources,
  { group: 'extensions.example.com', version: 'v1', resource: 'websites', kind: 'Website', namespaced: true },
];

/** Objects of a cluster in which much was tried: one a line, without who manages which field. */
export const objects = readFileSync(new URL('testdata/objects.jsonl', import.meta.url), 'utf8')
  .trimEnd()
  .split('\n')
  .map((line) => JSON.parse(line) as KubernetesObject);

/** The resource that an object belongs to. */
export function resourceOf({ apiVersion = '', kind }: KubernetesObject): ResourceRef<KubernetesObject> {
  const found = resources.find(
    (resource) => resource.kind === kind && [resource.group, resource.version].filter(Boolean).join('/') === apiVersion,
  );
  if (found === undefined) throw new Error(`No resource for ${apiVersion} ${kind}`);
  return found;
}

/** Reads of the recorded objects; denied resources are forbidden. Rejects as an API server does. */
export async function readRecorded(request: ApiRequest, denied: readonly string[]): Promise<unknown> {
  const { group, resource, namespace, name, query = {} } = request;
  if (denied.includes(resource)) throw newStatusError(403, 'Forbidden', `${resource} is forbidden: not for you`);
  const all = objects.filter((object) => {
    const own = resourceOf(object);
    return (
      own.group === group &&
      own.resource === resource &&
      (namespace ?? object.metadata.namespace) === object.metadata.namespace
    );
  });
  if (name !== undefined) {
    const object = all.find(({ metadata }) => metadata.name === name);
    if (object === undefined)
      throw newStatusError(404, 'NotFound', `${[resource, group].filter(Boolean).join('.')} "${name}" not found`);
    return object;
  }
  const labels = parseLabelSelector(query.labelSelector ?? '');
  const fields = parseFieldSelector(query.fieldSelector ?? '');
  const definition = builtinResources.find((each) => each.group === group && each.resource === resource);
  const items = all.filter(
    (object) =>
      labels.matches(object.metadata.labels) &&
      fields.matches((field) => definition?.selectableFields[field]?.(object) ?? ''),
  );
  const start = Number(query.continue ?? 0);
  const end = query.limit === undefined ? items.length : start + query.limit;
  return {
    kind: `${resources.find((each) => each.group === group && each.resource === resource)?.kind}List`,
    apiVersion: [group, request.version].filter(Boolean).join('/'),
    metadata: { resourceVersion: '1', ...(end < items.length ? { continue: String(end) } : {}) },
    items: items.slice(start, end),
  };
}
