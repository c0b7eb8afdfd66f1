import { fieldsOf, jsonEqual, ownValue } from '../../base/index.ts';
import {
  annotationLastApplied,
  type JsonObject,
  type KubernetesList,
  type KubernetesObject,
  type ObjectRef,
  refKey,
} from '../../kubernetes/api/index.ts';
import type { AppliedSource } from '../../formats/messages/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { readUnseen } from '../apply/send/index.ts';
import type { Run } from '../run/run.ts';

/** Reads the live objects of a run. */
export interface LiveObjects {
  /** Lists each kind of a namespace once. Empty for a kind that the cluster lacks. */
  list(kind: Omit<ObjectRef, 'name'>): Promise<readonly KubernetesObject[]>;
  get(ref: ObjectRef): Promise<KubernetesObject | undefined>;
  /** The sources that the cluster's records have. */
  readonly records: Promise<readonly AppliedSource[]>;
}

/** A watch could be behind, so each run lists again. It begins at once with the lists that the last run has needed. */
export function readLiveObjects({ cluster, host }: Run): LiveObjects {
  const lists = new Map<string, Promise<readonly KubernetesObject[]>>();
  const read = async ({
    apiVersion,
    kind,
    namespace,
  }: Omit<ObjectRef, 'name'>): Promise<readonly KubernetesObject[]> => {
    const resource = await cluster.kubectl.mapper.ofKind(apiVersion, kind).catch(() => undefined);
    if (resource === undefined || !resource.verbs.includes('list')) return [];
    const listed = await unlessGone(readUnseen<KubernetesList>(cluster, resource, { namespace }));
    if (listed === undefined) cluster.kubectl.mapper.forget(); // its definition was deleted
    return (listed?.items ?? []).map((item) => ({ ...item, apiVersion, kind }));
  };
  const begin = (kind: Omit<ObjectRef, 'name'>): Promise<readonly KubernetesObject[]> => {
    const key = refKey({ ...kind, name: kind.apiVersion });
    const listing = lists.get(key) ?? read(kind);
    lists.set(key, listing);
    return listing;
  };
  const records = cluster.records.list();
  // Whoever needs one of these gets its error.
  void Promise.allSettled([records, ...[...host.listedKinds.values()].map(begin)]);
  host.listedKinds.clear();

  const list: LiveObjects['list'] = ({ apiVersion, kind, namespace }) => {
    const listed = { apiVersion, kind, ...(namespace !== undefined && { namespace }) };
    host.listedKinds.set(JSON.stringify(listed), listed);
    return begin(listed);
  };
  return { list, records, get: async (ref) => (await list(ref)).find(({ metadata }) => metadata.name === ref.name) };
}

/** Remembers that an object is as its manifest wants it. */
export function noteSettled({ host }: Run, ref: ObjectRef, body: JsonObject, live: KubernetesObject): void {
  host.settled.set(refKey(ref), { body, live: writtenPart(live, body) });
}

/** True if neither the manifest nor the object has changed since `noteSettled`. It then needs no dry run. */
export function isSettled(
  { host }: Run,
  ref: ObjectRef,
  body: JsonObject,
  live: KubernetesObject | undefined,
): boolean {
  const known = host.settled.get(refKey(ref));
  return (
    known !== undefined &&
    live !== undefined &&
    jsonEqual(known.body, body) &&
    jsonEqual(known.live, writtenPart(live, body))
  );
}

/** Leaves out what controllers write: the status, and metadata that the manifest does not have. */
function writtenPart(live: KubernetesObject, body: JsonObject): JsonObject {
  const { metadata, status: _, apiVersion: __, kind: ___, ...rest } = live as KubernetesObject & { status?: unknown };
  const valuesOf = (field: 'labels' | 'annotations', ...more: readonly string[]) =>
    [...Object.keys(fieldsOf(body, 'metadata', field)), ...more].map(
      (key) => ownValue(metadata[field] ?? {}, key) ?? null,
    );
  const { uid, deletionTimestamp = '', finalizers = [] } = metadata;
  return {
    rest,
    uid,
    deletionTimestamp,
    finalizers,
    labels: valuesOf('labels'),
    annotations: valuesOf('annotations', annotationLastApplied),
  };
}
