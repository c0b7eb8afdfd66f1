import { fieldsOf, type Message, message, numberOf, objectsOf, shortText, textOf } from '../../base/index.ts';
import {
  type KubernetesObject,
  type ObjectRef,
  type PersistentVolumeClaim,
  hasReason,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
import { type ApplyCluster, readUnseen } from './send/apply-cluster.ts';

const namesCharactersMax = 300;

/** What a deletion takes that no manifest brings back. */
interface DeleteLosses {
  readonly namespaces: readonly string[];
  /** As NAMESPACE/NAME. */
  readonly claims: readonly string[];
}

/** The lines about Namespaces, claims and volumes that go with these objects. */
export async function describeDeleteLosses(
  cluster: ApplyCluster,
  refs: readonly ObjectRef[],
): Promise<readonly Message[]> {
  const { namespaces, claims } = await findDeleteLosses(cluster, refs);
  const namesOf = (names: readonly string[]): string => shortText(names.join(', '), namesCharactersMax);
  const volumes = refs.flatMap(({ kind, name }) => (kind === 'PersistentVolume' ? name : []));
  return [
    ...(namespaces.length > 0
      ? [message('Namespaces that are deleted, with all that is in them: {0}', namesOf(namespaces))]
      : []),
    ...(claims.length > 0
      ? [message('Claims that are deleted, and whose data may be lost: {0}', namesOf(claims))]
      : []),
    ...(volumes.length > 0
      ? [message('Volumes that are deleted, and whose data may be lost: {0}', namesOf(volumes))]
      : []),
  ];
}

/** The claims that a live StatefulSet deletes once it has this manifest. They need not exist. */
export function claimsLostByScaling(live: KubernetesObject, manifest: unknown): readonly ObjectRef[] {
  const before = fieldsOf(live, 'spec');
  const after = { ...before, ...fieldsOf(manifest, 'spec') };
  if (fieldsOf(after['persistentVolumeClaimRetentionPolicy'])['whenScaled'] !== 'Delete') return [];
  const kept = new Set(ordinalsOf(after));
  const { name, namespace = '' } = live.metadata;
  return objectsOf(before['volumeClaimTemplates']).flatMap((template) =>
    ordinalsOf(before)
      .filter((ordinal) => !kept.has(ordinal))
      .map((ordinal) => ({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        namespace,
        name: `${textOf(fieldsOf(template, 'metadata')['name'])}-${name}-${ordinal}`,
      })),
  );
}

function ordinalsOf(spec: unknown): readonly number[] {
  const start = numberOf(fieldsOf(spec, 'ordinals')['start']) ?? 0;
  return Array.from({ length: numberOf(fieldsOf(spec)['replicas']) ?? 1 }, (_, index) => start + index);
}

/** Finds the live Namespaces among the objects, and the claims that are among them, in them, or owned by them. */
async function findDeleteLosses(cluster: ApplyCluster, refs: readonly ObjectRef[]): Promise<DeleteLosses> {
  const namespaces: string[] = [];
  for (const name of new Set(refs.flatMap((ref) => (ref.kind === 'Namespace' && ref.name) || [])))
    await readUnseen(cluster, resourceRefs.Namespace, { name }).then(
      () => namespaces.push(name),
      (error: unknown) => hasReason(error, 'NotFound') || namespaces.push(name),
    );

  const claims: string[] = [];
  for (const namespace of new Set([...namespaces, ...refs.flatMap((ref) => ref.namespace ?? [])])) {
    const isDeleted = (other: { readonly kind: string; readonly name: string }): boolean =>
      refs.some((ref) => ref.namespace === namespace && ref.kind === other.kind && ref.name === other.name);
    const goes = ({ metadata: { name, ownerReferences = [] } }: PersistentVolumeClaim): boolean =>
      namespaces.includes(namespace) ||
      isDeleted({ kind: 'PersistentVolumeClaim', name }) ||
      ownerReferences.some(isDeleted);
    const names = await readUnseen<ClaimList>(cluster, resourceRefs.PersistentVolumeClaim, { namespace }).then(
      ({ items }) => items.filter(goes).map(({ metadata }) => metadata.name),
      // A user who may not list them can still delete those of the manifests.
      () =>
        refs.flatMap((ref) => (ref.kind === 'PersistentVolumeClaim' && ref.namespace === namespace ? ref.name : [])),
    );
    claims.push(...names.map((name) => `${namespace}/${name}`));
  }
  return { namespaces, claims };
}

interface ClaimList {
  readonly items: readonly PersistentVolumeClaim[];
}
