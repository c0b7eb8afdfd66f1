import { type KubernetesObject, newStatusError } from '../../meta.ts';
import { annotationLastApplied } from '../../well-known-labels.ts';
import { zeroObject } from '../../schema/decode.ts';
import type { Schema } from '../../schema/schema.ts';
import { badRequest, checkPatchDepth } from '../refusals.ts';
import { isJsonObject, type JsonObject } from '../../json-object.ts';
import { formatTime } from '../../time.ts';
import { typeErrorOf } from './check-types.ts';
import { changedFields, compareObjects } from './compare.ts';
import { type Conflict, newApplyConflict } from './conflict.ts';
import { difference, type FieldSet, intersection, isEmptySet, recursiveDifference, union } from './field-set.ts';
import { decodeManagers, encodeManagers, type Manager, managerId, type Managers } from './managed-fields.ts';
import { mergeApplied, removeFields } from './merge.ts';
import { setOf, withNamedFields } from './applied-fields.ts';
import { defaultResetFields, strippedSet, stripSet } from './unowned-fields.ts';
import { type TrackOptions, updateManagers, withManagedFields, withoutFields } from './track-update.ts';

export interface ApplyOptions extends TrackOptions {
  /** True to take fields that other managers own. */
  readonly force: boolean;
}

/** The manager that owns the fields that existed before the first apply. */
const beforeFirstApply = 'before-first-apply';
/** For this manager, server-side apply takes the fields of an earlier client-side apply without conflicts. */
const kubectl = 'kubectl';

/**
 * Server-side apply. It merges the configuration into the live object (undefined if it does not exist yet), and updates
 * managedFields. It removes fields that this manager applied earlier and that no manager owns now. The result shares
 * unchanged parts with `live`, or is `live` itself if nothing changes. Throws 409 Conflict if the configuration changes
 * fields of other managers and force is not set. Kubernetes: fieldmanager over structured-merge-diff, Updater.Apply.
 */
export function applyServerSide(
  live: KubernetesObject | undefined,
  applied: unknown,
  options: ApplyOptions,
): KubernetesObject {
  const config = checkApplied(applied, options);
  const { schema, force, manager: name, nowMs } = options;
  const subresource = options.subresource ?? '';
  const stripped = strippedSet(options.resetFields ?? defaultResetFields(subresource));

  const managers = managersBefore(live, options);
  const claimed = setOf(config, schema);
  const own: Manager = {
    name,
    operation: 'Apply',
    apiVersion: options.apiVersion,
    subresource,
    time: formatTime(nowMs),
    fields: stripSet(claimed, stripped),
  };
  const ownId = managerId(own);
  const last = managers.get(ownId);

  const base = live === undefined ? undefined : withManagedFields(live, undefined);
  const merged = mergeApplied(base, config, schema);
  const pruned =
    last === undefined ? merged : removeFields(merged, fieldsToRemove(last, claimed, managers, schema), schema);

  const comparison = compareObjects(base ?? zeroObject(schema), pruned, schema);
  const changed = recursiveDifference(changedFields(comparison), stripped);
  const conflicts = conflictsWith(managers, ownId, changed);
  if (conflicts.length > 0 && !force && !causedByClientSideApply(conflicts, live, options))
    throw newApplyConflict(conflicts);

  const next = new Map<string, Manager>();
  for (const [id, other] of managers)
    if (id !== ownId)
      next.set(id, { ...other, fields: withoutFields(withoutFields(other.fields, changed), comparison.removed) });
  const unchanged = live !== undefined && pruned === base;
  // If neither the object nor the owners change, the entry keeps its old time, so that nothing must be written.
  next.set(ownId, unchanged && last !== undefined && haveSameMembers(last.fields, own.fields) ? last : own);

  const before = live?.metadata.managedFields;
  const managedFields = encodeManagers(next, before);
  if (unchanged && managedFields === before) return live;
  const result = withManagedFields(pruned as KubernetesObject, managedFields);
  return name === kubectl && live !== undefined && lastApplied(live) !== undefined
    ? withLastApplied(result, config)
    : result;
}

function checkApplied(applied: unknown, options: ApplyOptions): JsonObject {
  if (!isJsonObject(applied)) badRequest('error decoding YAML: the configuration is not an object');
  checkPatchDepth(applied);
  const metadata = isJsonObject(applied['metadata']) ? applied['metadata'] : {};
  if (metadata['managedFields'] !== undefined && metadata['managedFields'] !== null)
    badRequest('metadata.managedFields must be nil');
  const typeError = typeErrorOf(applied, options.schema);
  if (typeError !== undefined) {
    const version = textOr(applied['apiVersion'], options.apiVersion);
    const kind = `${version.includes('/') ? version : `/${version}`}, Kind=${textOr(applied['kind'], options.schema.shortName)}`;
    const id = `${textOr(metadata['namespace'], '')}/${textOr(metadata['name'], '')}; ${kind}`;
    // As upstream, this error has no reason.
    throw newStatusError(500, '', `failed to create typed patch object (${id}): ${typeError}`);
  }
  return isJsonObject(applied['metadata']) ? applied : { ...applied, metadata: {} };
}

function textOr(value: unknown, otherwise: string): string {
  return typeof value === 'string' && value !== '' ? value : otherwise;
}

function managersBefore(live: KubernetesObject | undefined, options: ApplyOptions): Managers {
  if (live === undefined) return new Map();
  const managers: Managers = decodeManagers(live.metadata.managedFields) ?? new Map<string, Manager>();
  if (managers.size > 0) return managers;
  const firstWrite = { ...options, manager: beforeFirstApply, subresource: '', resetFields: [] };
  return updateManagers(undefined, live, managers, firstWrite) ?? managers;
}

/** Fields that this manager applied earlier and nobody owns now. A struct stays while any of its fields is owned. */
function fieldsToRemove(last: Manager, claimed: FieldSet, managers: Managers, schema: Schema): FieldSet {
  let owned = claimed; // includes metadata.name, so that metadata stays, although nobody owns it
  for (const manager of managers.values()) if (manager !== last) owned = union(owned, manager.fields);
  return difference(withNamedFields(last.fields, schema), withNamedFields(owned, schema));
}

const haveSameMembers = (a: FieldSet, b: FieldSet) => isEmptySet(difference(a, b)) && isEmptySet(difference(b, a));

function conflictsWith(managers: Managers, ownId: string, changed: FieldSet): readonly Conflict[] {
  const conflicts: Conflict[] = [];
  for (const [id, manager] of managers) {
    if (id === ownId) continue;
    const fields = intersection(manager.fields, changed);
    if (!isEmptySet(fields)) conflicts.push({ manager, fields });
  }
  return conflicts;
}

/** Kubernetes: fieldmanager, lastAppliedManager. */
function causedByClientSideApply(
  conflicts: readonly Conflict[],
  live: KubernetesObject | undefined,
  { manager, schema }: ApplyOptions,
): boolean {
  if (manager !== kubectl || live === undefined) return false;
  const text = lastApplied(live);
  if (text === undefined) return false;
  let configuration: unknown;
  try {
    configuration = JSON.parse(text);
  } catch {
    return false;
  }
  if (!isJsonObject(configuration)) return false;
  // Client-side apply has set only those fields that still have the value from its annotation.
  const set = setOf(configuration, schema);
  const stale = changedFields(compareObjects(mergeApplied(live, configuration, schema), live, schema));
  const allowed = difference(set, stale);
  return conflicts.every(({ fields }) => isEmptySet(difference(fields, allowed)));
}

function lastApplied(object: KubernetesObject): string | undefined {
  return object.metadata.annotations?.[annotationLastApplied];
}

function withLastApplied(object: KubernetesObject, config: JsonObject): KubernetesObject {
  const text = `${JSON.stringify(config)}\n`;
  if (lastApplied(object) === text) return object;
  return {
    ...object,
    metadata: { ...object.metadata, annotations: { ...object.metadata.annotations, [annotationLastApplied]: text } },
  };
}
