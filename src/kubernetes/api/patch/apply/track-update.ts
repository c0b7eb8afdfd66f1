import type { KubernetesObject } from '../../meta.ts';
import type { ObjectSchema } from '../../schema/schema.ts';
import { zeroObject } from '../../schema/decode.ts';
import { formatTime } from '../../time.ts';
import type { ManagedFieldsEntry } from '../../types.ts';
import { changedFields, compareObjects } from './compare.ts';
import { difference, type FieldSet, intersection, isEmptySet, union } from './field-set.ts';
import { decodeManagers, encodeManagers, type Manager, managerId, type Managers } from './managed-fields.ts';
import { defaultResetFields, strippedSet, stripSet } from './unowned-fields.ts';

export interface TrackOptions {
  readonly schema: ObjectSchema;
  /** The field manager: the fieldManager parameter, or the user agent up to the first slash. */
  readonly manager: string;
  readonly apiVersion: string;
  /** '' or absent for the object itself. */
  readonly subresource?: string;
  readonly nowMs: number;
  /** Paths that the write can't change. Default: ['status'], or ['spec'] for the status subresource. */
  readonly resetFields?: readonly (readonly string[])[];
}

/**
 * Updates managedFields after a create (`before` is undefined), update or patch. The writer owns the changed fields.
 * The time depends only on the size of the changes. Kubernetes: fieldmanager, Update.
 */
export function trackUpdate<T extends KubernetesObject>(before: T | undefined, next: T, options: TrackOptions): T {
  const live = before?.metadata.managedFields;
  const requested = next.metadata.managedFields;
  if (isReset(requested)) return withManagedFields(next, undefined);
  // A client may set managedFields itself, but not through a subresource. Invalid values are ignored.
  const written =
    (options.subresource ?? '') === '' && requested !== undefined && requested.length > 0
      ? decodeManagers(requested)
      : undefined;
  const given = written === undefined ? live : requested;
  const managers = updateManagers(before, next, written ?? decodeManagers(live) ?? noManagers, options);
  return withManagedFields(next, managers === undefined ? given : encodeManagers(managers, given));
}

const noManagers: Managers = new Map();

/** True for `managedFields: [{}]`, with which a client deletes all entries. */
function isReset(entries: readonly ManagedFieldsEntry[] | undefined): boolean {
  return entries?.length === 1 && entries[0] !== undefined && Object.keys(entries[0]).length === 0;
}

/** The managers after a normal write (not an apply). Returns undefined if no field with an owner has changed. */
export function updateManagers(
  before: KubernetesObject | undefined,
  next: KubernetesObject,
  managers: Managers,
  options: TrackOptions,
): Managers | undefined {
  const stripped = strippedSet(options.resetFields ?? defaultResetFields(options.subresource ?? ''));
  const comparison = compareObjects(before ?? zeroObject(options.schema), next, options.schema);
  const changed = stripSet(changedFields(comparison), stripped);
  const removed = stripSet(comparison.removed, stripped);
  if (isEmptySet(changed) && isEmptySet(removed)) return undefined;

  const result = new Map<string, Manager>();
  for (const [id, manager] of managers)
    result.set(id, { ...manager, fields: withoutFields(withoutFields(manager.fields, changed), removed) });
  const own: Manager = {
    name: options.manager,
    operation: 'Update',
    apiVersion: options.apiVersion,
    subresource: options.subresource ?? '',
    time: formatTime(options.nowMs),
    fields: changed,
  };
  const id = managerId(own);
  const previous = result.get(id);
  if (!isEmptySet(changed))
    result.set(id, previous === undefined ? own : { ...own, fields: union(previous.fields, changed) });
  return result;
}

/** Removes fields from a set. Returns the same set if it has none of them. */
export function withoutFields(fields: FieldSet, lost: FieldSet): FieldSet {
  return isEmptySet(intersection(fields, lost)) ? fields : difference(fields, lost);
}

/** Sets the managedFields of an object. Returns the same object if they have not changed. */
export function withManagedFields<T extends KubernetesObject>(
  object: T,
  managedFields: readonly ManagedFieldsEntry[] | undefined,
): T {
  if (object.metadata.managedFields === managedFields) return object;
  const { managedFields: _, ...metadata } = object.metadata;
  return { ...object, metadata: managedFields === undefined ? metadata : { ...metadata, managedFields } };
}
