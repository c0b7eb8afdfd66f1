import type { KubernetesObject } from '../../kubernetes/api/index.ts';

/** Names a Helm release. */
export interface ReleaseName {
  readonly name: string;
  readonly namespace: string;
}

/** The release that a live object belongs to, by the marks that Helm checks. Helm: pkg/action/validate.go. */
export function releaseOwning({ metadata: { labels, annotations } }: KubernetesObject): ReleaseName | undefined {
  const name = annotations?.['meta.helm.sh/release-name'];
  const namespace = annotations?.['meta.helm.sh/release-namespace'];
  const isHelms = labels?.['app.kubernetes.io/managed-by'] === 'Helm';
  return isHelms && name !== undefined && namespace !== undefined ? { name, namespace } : undefined;
}

/** A revision of a release, as the labels of its Secret have it. */
export interface RevisionLabels extends ReleaseName {
  readonly version: number;
  readonly status: string;
}

/** Undefined if Helm stores no revision in this Secret. It reads only the metadata. Helm: pkg/storage/driver. */
export function revisionInSecret({ metadata }: KubernetesObject): RevisionLabels | undefined {
  const { owner, name = '', version, status = '' } = metadata.labels ?? {};
  if (owner !== 'helm' || metadata.name !== `sh.helm.release.v1.${name}.v${version}`) return undefined;
  return { name, namespace: metadata.namespace ?? '', version: Number(version), status };
}

/** The last revision of each release in these Secrets, by name. */
export function lastRevisionsIn<T extends KubernetesObject>(
  secrets: Iterable<T>,
): readonly (RevisionLabels & { readonly secret: T })[] {
  const last = new Map<string, RevisionLabels & { readonly secret: T }>();
  for (const secret of secrets) {
    const revision = revisionInSecret(secret);
    if (revision === undefined) continue;
    const key = `${revision.name} ${revision.namespace}`;
    if (revision.version > (last.get(key)?.version ?? 0)) last.set(key, { ...revision, secret });
  }
  return [...last].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, revision]) => revision);
}
