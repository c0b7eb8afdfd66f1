import { jsonEqual, ownValue } from '../../../../base/index.ts';
import { type KubernetesObject, resourceRefs, type Secret } from '../../../../kubernetes/api/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { normalizeObject } from '../../cluster/apply/normalize-object.ts';
import { isCollection } from '../../cluster/apply/unapplied-changes.ts';

/** A file of the project that does not describe what runs. It has no values, because they may be a Secret's. */
export interface DriftedFile {
  readonly file: string;
  /** Its kind and name. */
  readonly object: string;
  readonly field: string;
}

/** The trial `release` switches between these. */
const releases: readonly unknown[] = ['guestbook-api:1', 'guestbook-api:2'];

/** The first field that a manifest sets and that has another value in the cluster, unless a trial or an HPA sets it. */
export function findDrift(
  session: ClusterSession,
  manifest: KubernetesObject,
  live: KubernetesObject,
): string | undefined {
  const [wanted, current] = [manifest, live].map((object) => normalizeObject(object, live, undefined)?.value);
  if (wanted === undefined || current === undefined) return undefined;
  // stringData is stored as data.
  const written = live.kind === 'Secret' ? { ...manifest, data: (wanted as Secret).data } : manifest;
  return differingFields([written, wanted, current], '').find(
    (field) => field !== 'spec.replicas' || !isAutoscaled(session, live),
  );
}

/** versions: the manifest as written, the normalized manifest, and the normalized live object. */
function differingFields(versions: readonly unknown[], field: string): readonly string[] {
  const [written, wanted, current] = versions;
  if (written === null || wanted === undefined) return [];
  if (!isCollection(written))
    return jsonEqual(wanted, current) || (releases.includes(wanted) && releases.includes(current)) ? [] : [field];
  return Object.keys(written).flatMap((key) =>
    differingFields(
      versions.map((version) => (isCollection(version) ? ownValue(version, key) : undefined)),
      Array.isArray(written) ? `${field}[${key}]` : `${field}${field && '.'}${key}`,
    ),
  );
}

function isAutoscaled(session: ClusterSession, { kind, metadata }: KubernetesObject): boolean {
  return session.objects
    .informer(resourceRefs.HorizontalPodAutoscaler)
    .lister.listNamespace(metadata.namespace ?? '')
    .some(({ spec: { scaleTargetRef } }) => scaleTargetRef.kind === kind && scaleTargetRef.name === metadata.name);
}
