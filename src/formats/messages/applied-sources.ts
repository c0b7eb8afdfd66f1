import { listOf } from '../../base/index.ts';
import { oneOf, parseFields, parseFlag, parseOptionalText, parseText, ProtocolError } from './parse.ts';
import type { ProjectSource } from './project-source.ts';

/** A source, with the objects that were last applied from it. They may have been changed or deleted since. */
export interface AppliedSource {
  /** Its paths are the computer's. */
  readonly source: ProjectSource;
  readonly objects: readonly AppliedObject[];
}

/** An object of an applied file. Its namespace is empty if it belongs to the whole cluster. */
export interface AppliedObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** Empty for the core group. Undefined if it is unknown. */
  readonly group?: string | undefined;
  /** A digest of the object's uid and its applied manifest, as the apply has left them. */
  readonly stamp?: string | undefined;
  /** The server has not taken it, so it keeps its earlier source. */
  readonly isRefused?: true;
}

/** An object's reference, or an AppliedObject. */
export interface ObjectName {
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string | undefined;
  readonly apiVersion?: string | undefined;
}

/** On the lab's HTTPS port. GET answers with a list of AppliedSource, oldest first. It grows with the applied files. */
export const appliedSourcesPath = '/lab.drydock.dev/applied-sources';

/** True if both have the same kind, namespace and name. Their API groups may differ. */
export const isSameObject = (a: ObjectName, b: ObjectName): boolean =>
  a.name === b.name && a.kind === b.kind && (a.namespace ?? '') === (b.namespace ?? '');

/** True if a record may mean this object. An unknown group fits each. */
export function isRecordOf(record: AppliedObject, object: ObjectName): boolean {
  const { apiVersion } = object;
  if (!isSameObject(record, object)) return false;
  if (record.group === undefined || !apiVersion) return true;
  return record.group === '' ? !apiVersion.includes('/') : apiVersion.startsWith(`${record.group}/`);
}

/** The resource of a recorded object. Undefined if there is none, or if it could be that of several groups. */
export function resourceOfRecord<T extends { readonly group: string; readonly kind: string }>(
  resources: readonly T[],
  { kind, group }: AppliedObject,
): T | undefined {
  const [first, ...others] = resources.filter((each) => each.kind === kind && each.group === (group ?? each.group));
  return others.some((other) => other.group !== first?.group) ? undefined : first;
}

/** The source from which an object was last applied. For a pod, ask with the workload that a person has written. */
export function appliedSourceOf(all: readonly AppliedSource[], object: ObjectName): ProjectSource | undefined {
  return all.find(({ objects }) => objects.some((each) => isRecordOf(each, object)))?.source;
}

/** Throws ProtocolError. */
export function parseAppliedSources(value: unknown): readonly AppliedSource[] {
  if (!Array.isArray(value)) throw new ProtocolError('The applied sources are not a list');
  return value.map(parseFields).map((fields) => ({
    source: parseProjectSource(fields['source']),
    objects: listOf(fields['objects']).map(parseAppliedObject),
  }));
}

/** Throws ProtocolError. */
export function parseAppliedObject(value: unknown): AppliedObject {
  const fields = parseFields(value);
  const [group, stamp] = [parseOptionalText(fields, 'group'), parseOptionalText(fields, 'stamp')];
  return {
    kind: parseText(fields, 'kind'),
    name: parseText(fields, 'name'),
    namespace: parseText(fields, 'namespace'),
    ...(group !== undefined && { group }),
    ...(stamp !== undefined && { stamp }),
    ...(parseFlag(fields, 'isRefused') && { isRefused: true }),
  };
}

/** Throws ProtocolError. */
export function parseProjectSource(value: unknown): ProjectSource {
  const fields = parseFields(value);
  const type = oneOf('manifests', 'kustomization', 'chart')(fields, 'type');
  const shared = { folder: parseText(fields, 'folder'), namespace: parseOptionalText(fields, 'namespace') };
  const paths = (name: string): readonly string[] => listOf(fields[name]).map((path) => parseText({ path }, 'path'));
  if (type === 'kustomization') return { type, ...shared };
  if (type === 'manifests') return { type, ...shared, files: paths('files') };

  const chart = { type, ...shared, release: parseText(fields, 'release'), valuesFiles: paths('valuesFiles') };
  return fields['values'] === undefined ? chart : { ...chart, values: parseFields(fields['values']) };
}
