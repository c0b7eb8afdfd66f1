import { messageOf } from '../../../base/index.ts';
import {
  splitApiVersion,
  applyMergePatch,
  applyStrategicMergePatch,
  childSchema,
  isJsonObject,
  type JsonObject,
  type KubernetesObject,
  parseLabelSelector,
  type Schema,
} from '../../../kubernetes/api/index.ts';
import { toYaml } from '../../../formats/index.ts';
import { patchSchemaOf } from '../resources/patch-schema.ts';
import { applyJsonSteps } from '../resources/json-steps.ts';
import { expectSameForm } from './check-form.ts';
import type { Kustomization, PatchEntry } from './kustomization.ts';
import { readPatches } from './read-resources.ts';
import { isNamed, type Resource } from './resource.ts';
import type { Root } from './root.ts';

/**
 * Applies the patches that come before the changes of labels and names. Throws with upstream's texts. Kubernetes:
 * kustomize's PatchTransformer, PatchStrategicMergeTransformer.
 */
export async function applyPatches(
  root: Root,
  { patches = [], patchesStrategicMerge = [] }: Kustomization,
  resources: readonly Resource[],
): Promise<readonly Resource[]> {
  let patched = resources;
  for (const text of patchesStrategicMerge) {
    const isFile = !text.includes('\n') && !text.startsWith('{');
    const read = () => readPatch(root, text, 'PatchStrategicMergeTransformer', { paths: patchesStrategicMerge });
    patched = await applyPatch(isFile ? await read() : text, isFile ? { path: text } : { patch: text }, patched);
  }
  for (const entry of patches) {
    const { path, patch = '' } = entry;
    const doing = `failed to get the patch file from path(${path}): `;
    const text = path === undefined ? patch : await readPatch(root, path, 'PatchTransformer', entry, doing);
    patched = await applyPatch(text, entry, patched);
  }
  return patched;
}

/** Applies `patchesJson6902`, which come last. Throws with upstream's texts. Kustomize: PatchJson6902Transformer. */
export async function applyJsonPatches(
  root: Root,
  { patchesJson6902 = [] }: Kustomization,
  resources: readonly Resource[],
): Promise<readonly Resource[]> {
  let patched = resources;
  for (const entry of patchesJson6902) {
    const { path, patch = '' } = entry;
    const text = path === undefined ? patch : await readPatch(root, path, 'PatchJson6902Transformer', entry);
    patched = await applyPatch(text, entry, patched);
  }
  return patched;
}

const readPatch = (root: Root, path: string, plugin: string, configuration: object, doing = ''): Promise<string> =>
  root.readText(path).catch((error: unknown) => {
    throw new Error(
      `trouble configuring builtin ${plugin} with config: \`\n${toYaml(configuration)}\`: ${doing}${messageOf(error)}`,
    );
  });

/** Changes the resources that a patch selects. Throws if a patch without a target matches no resource. */
async function applyPatch(
  text: string,
  { path, target }: PatchEntry,
  resources: readonly Resource[],
): Promise<readonly Resource[]> {
  let patched = resources;
  if (path === undefined && text === '') throw new Error('must specify one of patch and path');
  const name = path === undefined ? `patch: ${JSON.stringify(text)}` : `path: ${JSON.stringify(path)}`;
  for (const document of readPatches(text, name)) {
    if (Array.isArray(document) && target === undefined)
      throw new Error(`must specify a target for JSON patch [${name}]`);
    const change = document as JsonObject;
    const { apiVersion, kind, metadata } = change as unknown as KubernetesObject;
    const isMeant =
      target === undefined
        ? (resource: Resource) =>
            resource.object.kind === kind &&
            (apiVersion === undefined || groupOf(resource.object) === splitApiVersion(apiVersion).group) &&
            isNamed(resource, metadata?.name) &&
            (metadata?.namespace === undefined || resource.object.metadata.namespace === metadata.namespace)
        : (resource: Resource) => isTarget(resource, target);
    if (target === undefined && !patched.some(isMeant)) {
      const { group, version } = splitApiVersion(apiVersion ?? '');
      const id = `${kind}.${version || '[noVer]'}.${group || '[noGrp]'}/${metadata?.name}.${metadata?.namespace ?? '[noNs]'}`;
      throw new Error(
        `no resource matches strategic merge patch "${id}": no matches for Id ${id}; failed to find unique target for patch ${id}`,
      );
    }
    patched = patched.flatMap((resource) => {
      if (!isMeant(resource)) return [resource];
      const object = Array.isArray(document)
        ? applyJsonSteps(resource.object, document)
        : merge(resource.object, change);
      return object === undefined ? [] : [{ ...resource, object }];
    });
  }
  return patched;
}

const groupOf = ({ apiVersion = '' }: KubernetesObject): string => splitApiVersion(apiVersion).group;

function isTarget(resource: Resource, target: NonNullable<PatchEntry['target']>): boolean {
  const { metadata, apiVersion = '', kind = '' } = resource.object;
  const { group, version } = splitApiVersion(apiVersion);
  const fits = (pattern: string | undefined, value: string) =>
    pattern === undefined || pattern === '' || new RegExp(`^(?:${pattern})$`).test(value);
  return (
    fits(target.group, group) &&
    fits(target.version, version) &&
    fits(target.kind, kind) &&
    [metadata.name, ...resource.names].some((name) => fits(target.name, name)) &&
    fits(target.namespace, metadata.namespace ?? 'default') &&
    (!target.labelSelector || parseLabelSelector(target.labelSelector).matches(metadata.labels ?? {})) &&
    (!target.annotationSelector || parseLabelSelector(target.annotationSelector).matches(metadata.annotations ?? {}))
  );
}

/** Merges the patch into the object. Returns undefined if the patch deletes the object. The object keeps its name. */
function merge(object: KubernetesObject, patch: JsonObject): KubernetesObject | undefined {
  if (patch['$patch'] === 'delete') return undefined;
  const { apiVersion, kind, metadata } = object;
  const { name: _, ...changed } = (patch['metadata'] as JsonObject | undefined) ?? {};
  const change = { ...patch, apiVersion, kind, metadata: changed };
  const schema = patchSchemaOf(apiVersion ?? '', kind ?? '');
  expectSameForm(object, change, schema);
  if (schema === undefined) return applyMergePatch({ ...object, metadata }, change);
  return inOrderOf(applyStrategicMergePatch(object, change, schema), change, schema) as KubernetesObject;
}

/** In merged lists, puts the items that the patch names first, as kustomize does. */
function inOrderOf(value: unknown, patch: unknown, schema: Schema | undefined): unknown {
  if (schema === undefined) return value;
  if (isJsonObject(value) && isJsonObject(patch))
    return Object.fromEntries(
      Object.entries(value).map(([key, field]) => [key, inOrderOf(field, patch[key], childSchema(schema, key))]),
    );
  if (!Array.isArray(value) || !Array.isArray(patch) || schema.type !== 'list') return value;
  const mergeKey = schema.patchMergeKey;
  if (mergeKey === undefined) return value;
  const changes = (patch as readonly JsonObject[]).filter((item) => item['$patch'] === undefined);
  const rank = (item: JsonObject) => {
    const index = changes.findIndex((change) => change[mergeKey] === item[mergeKey]);
    return index < 0 ? changes.length : index;
  };
  return (value as readonly JsonObject[])
    .map((item) => inOrderOf(item, changes[rank(item)], schema.items) as JsonObject)
    .sort((a, b) => rank(a) - rank(b));
}
