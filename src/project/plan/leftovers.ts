/** Finds the objects that an earlier apply of the same source has brought, and that no source of this run has. */
import {
  type AppliedObject,
  type AppliedSource,
  isRecordOf,
  isSameObject,
  resourceOfRecord,
  type ProjectSource,
} from '../../formats/messages/index.ts';
import {
  apiVersionOf,
  controllerOf,
  type KubernetesList,
  type KubernetesObject,
  type ObjectRef,
} from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import { hashSuffix } from '../../why/index.ts';
import { type Mapping, preferredVersions, wasApplied, isAsRecorded, recordOf } from '../../tools/kubectl/index.ts';
import { readUnseen } from '../apply/send/index.ts';
import { releaseOwning } from '../release/ownership.ts';
import type { Run } from '../run/run.ts';
import type { Part } from '../render/part.ts';
import { isEarlierForm } from '../sources/source-identity.ts';
import type { ItemSetting, RunItem } from './run-items.ts';

/** What has left the sources. Helm looks after the objects of a release. */
export interface Leftovers {
  /** Live objects whose deletion is offered. Each reference has its uid. */
  readonly offered: readonly ObjectRef[];
  /** Namespaces and definitions that would take other objects with them. */
  readonly inUse: readonly ObjectRef[];
  /** Generated ConfigMaps and Secrets that have a successor. They are not looked up. */
  readonly superseded: readonly AppliedObject[];
  /** The records have a source for these, but they are deleted, or are somebody else's by now. */
  readonly stale: readonly AppliedObject[];
  /** The recorded sources of all objects. */
  readonly records: readonly AppliedSource[];
}

/** Every namespace has these. */
const defaultObjects = ['ServiceAccount default', 'ConfigMap kube-root-ca.crt'];
/** These follow from other objects, unless somebody has applied them. */
const derivedKinds = ['Event', 'Endpoints', 'Lease'];
const permanentNamespaces = /^(default|kube-(system|public|node-lease))$/;

/** Only reads. */
export async function findLeftovers(
  { run, parts, skipped }: ItemSetting,
  items: readonly RunItem[],
  records: Leftovers['records'],
): Promise<Leftovers> {
  const isSkipped = ({ kind, name }: AppliedObject): boolean =>
    skipped.some(({ ref }) => ref.kind === kind && ref.name === name);
  const left: AppliedObject[] = [];
  for (const { source, objects } of records) {
    const missing = objects.filter((object) => !items.some(({ ref }) => isRecordOf(object, ref)) && !isSkipped(object));
    if (missing.length > 0 && (await isOfRun(run, source, parts))) left.push(...missing);
  }

  const superseded = left.filter((object) => items.some(({ ref }) => isSuccessor(ref, object)));
  const found = await Promise.all(
    left
      .filter((object) => !superseded.includes(object))
      .map(async (object) => ({ object, ref: await findApplied(run, object) })),
  );
  const refs = found.flatMap(({ ref }) => ref ?? []).filter(({ uid = '' }) => !run.host.kept.has(uid));
  const leaving = [...refs.map((ref) => recordOf(ref)), ...superseded];
  const inUse: ObjectRef[] = [];
  for (const ref of refs) if (await holdsOthers(run, ref, leaving, items)) inUse.push(ref);
  return {
    offered: refs.filter((ref) => !inUse.includes(ref)),
    inUse,
    superseded,
    stale: found.flatMap(({ object, ref }) => (ref === undefined ? object : [])),
    records,
  };
}

/** The live object of a record, with its uid. Undefined if it is gone, unclear, or somebody else's by now. */
export async function findApplied({ cluster }: Run, record: AppliedObject): Promise<ObjectRef | undefined> {
  const { kind, name, namespace, group } = record;
  const { mapper } = cluster.kubectl;
  if (group === undefined) mapper.forget(); // another group may have got this kind
  const mapping = resourceOfRecord(preferredVersions(await mapper.all()), record);
  const place = { name, ...(namespace !== '' && { namespace }) };
  const live = mapping && (await unlessGone(readUnseen<KubernetesObject>(cluster, mapping, place)));
  if (mapping === undefined || live === undefined) return undefined;
  const isOwn = isAsRecorded(record, live) && controllerOf(live) === undefined && releaseOwning(live) === undefined;
  return isOwn && !live.metadata.deletionTimestamp
    ? { apiVersion: apiVersionOf(mapping), kind, ...place, uid: live.metadata.uid }
    : undefined;
}

/** True if a recorded source is one of this run. */
async function isOfRun({ host }: Run, recorded: ProjectSource, parts: readonly Part[]): Promise<boolean> {
  const matches = await Promise.all(parts.map(({ source }) => isEarlierForm(host.machine.files, recorded, source)));
  return matches.includes(true);
}

function isSuccessor({ kind, name, namespace }: ObjectRef, old: AppliedObject): boolean {
  const isGenerated = (kind === 'ConfigMap' || kind === 'Secret') && hashSuffix.test(name) && hashSuffix.test(old.name);
  return (
    isGenerated &&
    isSameObject(
      { kind, namespace, name: name.replace(hashSuffix, '') },
      { ...old, name: old.name.replace(hashSuffix, '') },
    )
  );
}

/** True if the deletion of a Namespace or a definition would take objects that have not left the sources. */
export async function holdsOthers(
  { cluster }: Run,
  { kind, name }: ObjectRef,
  leaving: readonly AppliedObject[],
  items: readonly RunItem[],
): Promise<boolean> {
  const isNamespace = kind === 'Namespace';
  if (!isNamespace && kind !== 'CustomResourceDefinition') return false;
  if (isNamespace && (permanentNamespaces.test(name) || items.some(({ ref }) => ref.namespace === name))) return true;

  const isHeld = ({ namespaced, verbs, resource, group }: Mapping): boolean =>
    isNamespace
      ? namespaced && verbs.includes('delete') && group !== 'lab.drydock.dev'
      : `${resource}.${group}` === name;
  cluster.kubectl.mapper.forget(); // a kind may have come since the last run
  for (const mapping of preferredVersions(await cluster.kubectl.mapper.all()).filter(isHeld)) {
    if (!isNamespace && items.some(({ ref }) => ref.kind === mapping.kind)) return true;
    const listed = await readUnseen<KubernetesList>(cluster, mapping, { namespace: isNamespace ? name : undefined });
    const kind = { apiVersion: apiVersionOf(mapping), kind: mapping.kind };
    const isOther = (live: KubernetesObject): boolean =>
      // In a Namespace, the owner is looked at too.
      !(isNamespace && live.metadata.ownerReferences?.length) &&
      !defaultObjects.includes(`${mapping.kind} ${live.metadata.name}`) &&
      (!isNamespace || !derivedKinds.includes(mapping.kind) || wasApplied(live)) &&
      !leaving.some((each) => isRecordOf(each, { ...live.metadata, ...kind }));
    if (listed.items.some(isOther)) return true;
  }
  return false;
}
