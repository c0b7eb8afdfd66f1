import {
  annotationLastApplied,
  applyMergePatch,
  applyStrategicMergePatch,
  createMergePatch,
  createStrategicMergePatch,
  createThreeWayMergePatch,
  createThreeWayStrategicMergePatch,
  editorAppliedOf,
  type JsonObject,
  type KubernetesObject,
  type ObjectSchema,
  patchesConflict,
  type ThreeWays,
} from '../../../kubernetes/api/index.ts';
import type { PatchType } from '../../../kubernetes/client/index.ts';
import { toCompactJson, toYaml } from '../../../formats/index.ts';
import { patchTypes } from '../server/write-objects.ts';
import { configurationOf, lastAppliedOf } from './last-applied.ts';
import { patchSchemaOf } from './patch-schema.ts';

/* What client-side apply sends. kubectl and the editor share it. */

/** The patch that `apply` sends; its text is '{}' if there is nothing to change. */
export interface ApplyPatch {
  readonly type: PatchType;
  readonly text: string;
}

/**
 * The patch that turns current into modified, and deletes what was applied before but is no longer in the file. Beyond
 * upstream, it takes over what the editor has applied on the server. Throws if an item of a list lacks its merge key,
 * or, without `overwrite`, if it conflicts with a change since the last apply. `rewrite` changes the input of a
 * strategic merge.
 */
export function threeWayPatch(
  current: KubernetesObject,
  modified: KubernetesObject,
  overwrite = true,
  rewrite = (ways: ThreeWays, _: ObjectSchema): ThreeWays => ways,
): ApplyPatch {
  const schema = schemaOf(modified);
  const annotated = JSON.parse(lastAppliedOf(current) || '{}') as JsonObject;
  const byEditor = editorAppliedOf(current);
  const ways = {
    original: byEditor === undefined ? annotated : patched(annotated, byEditor.configuration, schema),
    modified: asJson(modified),
    current: asJson(current),
  };
  let patch =
    schema === undefined
      ? createThreeWayMergePatch(ways)
      : createThreeWayStrategicMergePatch(rewrite(ways, schema), schema);
  if (!overwrite && schema !== undefined) {
    const changes = createStrategicMergePatch(ways.original, ways.current, schema);
    if (patchesConflict(patch, changes, schema))
      throw new Error(
        `patch:\n${toYaml(patch)}\nconflicts with changes made from original to current:\n${toYaml(changes)}`,
      );
  }
  // The editor's entry is the only record of its fields until the annotation replaces it.
  if (byEditor !== undefined && lastAppliedOf(modified)) {
    const takeover = { resourceVersion: current.metadata.resourceVersion, managedFields: byEditor.managedFields };
    patch = { ...patch, metadata: { ...takeover, ...(patch['metadata'] as JsonObject | undefined) } };
  }
  return { type: schema === undefined ? patchTypes.merge : patchTypes.strategic, text: toCompactJson(patch) };
}

/** Records a change of a live object in its annotation, as if the file had been changed and applied. */
export function asAppliedChange(live: KubernetesObject, changed: KubernetesObject): KubernetesObject {
  const lastApplied = lastAppliedOf(live);
  if (!lastApplied) return changed;
  const schema = schemaOf(live);
  const [before, after] = [asJson(live), asJson(changed)];
  const patch =
    schema === undefined ? createMergePatch(before, after) : createStrategicMergePatch(before, after, schema);
  const configuration = configurationOf(patched(JSON.parse(lastApplied) as KubernetesObject, patch, schema));
  const annotations = { ...changed.metadata.annotations, [annotationLastApplied]: configuration };
  return { ...changed, metadata: { ...changed.metadata, annotations } };
}

/** Removes fields that are null, and sorts the others as Go does: the server's messages follow the order of fields. */
export function withoutNulls(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(withoutNulls);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([, field]) => field !== null)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, field]) => [key, withoutNulls(field)]),
  );
}

const asJson = (object: KubernetesObject): JsonObject => object as unknown as JsonObject;

const schemaOf = ({ apiVersion = '', kind = '' }: KubernetesObject): ObjectSchema | undefined =>
  patchSchemaOf(apiVersion, kind);

const patched = <T extends object>(object: T, patch: JsonObject, schema: ObjectSchema | undefined): T =>
  schema === undefined ? applyMergePatch(object, patch) : applyStrategicMergePatch(object, patch, schema);
