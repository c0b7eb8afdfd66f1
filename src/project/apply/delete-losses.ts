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
/** No cluster of one computer has more pods, and `replicas` may be a huge number. */
const ordinalsMax = 10_000;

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

/** The claims that a live StatefulSet deletes once it has become `next`. They need not exist. */
export function claimsLostByScaling(live: KubernetesObject, next: unknown): readonly ObjectRef[] {
  if (fieldsOf(next, 'spec', 'persistentVolumeClaimRetentionPolicy')['whenScaled'] !== 'Delete') return [];
  const [before, after] = [ordinalsOf(live), ordinalsOf(next)];
  const length = Math.min(before.count, ordinalsMax);
  const lost = Array.from({ length }, (_, index) => before.start + index).filter(
    (ordinal) => ordinal < after.start || ordinal >= after.start + after.count,
  );
  const { name, namespace = '' } = live.metadata;
  return objectsOf(fieldsOf(live, 'spec')['volumeClaimTemplates']).flatMap((template) =>
    lost.map((ordinal) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      namespace,
      name: `${textOf(fieldsOf(template, 'metadata')['name'])}-${name}-${ordinal}`,
    })),
  );
}

const ordinalsOf = (set: unknown): { readonly start: number; readonly count: number } => ({
  start: numberOf(fieldsOf(set, 'spec', 'ordinals')['start']) ?? 0,
  count: numberOf(fieldsOf(set, 'spec')['replicas']) ?? 1,
});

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
