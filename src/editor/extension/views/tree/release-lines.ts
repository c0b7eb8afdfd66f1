/** Helm releases in the tree. Their lines come from the labels of their Secrets, and the rest follows when it is read. */
import { say } from '../../../../base/index.ts';
import { type KubernetesObject, type ObjectRef, refKey, splitApiVersion } from '../../../../kubernetes/api/index.ts';
import { lastRevisionsIn, type ReleaseName, revisionInSecret } from '../../../../project/index.ts';
import type { Reason } from '../../../../why/index.ts';
import type { ServedResource } from '../../cluster/connection/discovery.ts';
import { isWhole } from '../../cluster/connection/session.ts';
import { sayAll } from '../../ui/translate-health.ts';
import { objectLine, objectLines, paged } from './object-lines.ts';
import { leaf, objectsOf, type TreeEntry, type TreeIcon, type TreeSource, watchedResource } from './tree-entry.ts';

/** The folder of a namespace's releases, if it has any. */
export function releasesFolder(namespace: string, source: TreeSource): readonly TreeEntry[] {
  const releases = lastRevisionsIn(secretsIn(namespace, source));
  if (releases.length === 0) return [];
  const trouble = releases.map(({ secret }) => troubleOf(secret, source)).find((reason) => reason !== undefined);
  const label = source.text('Helm releases');
  const line = leaf(`releases/${namespace}`, label, String(releases.length), trouble?.health ?? 'folder', 'folder');
  const accessibleLabel = `${line.accessibleLabel}${trouble ? ` ${say(trouble.short, source.text)}` : ''}`;
  return [{ ...line, accessibleLabel, expandable: 'collapsed', target: { kind: 'releases', namespace } }];
}

/** A line for each release, with the columns of `helm list`. */
export function releaseLines(id: string, namespace: string, source: TreeSource): readonly TreeEntry[] {
  const { text } = source;
  return paged(id, lastRevisionsIn(secretsIn(namespace, source)), source, ({ name, version, status, secret }) => {
    const summary = source.summaryOf(secret);
    const chart = summary !== undefined && 'chart' in summary ? [summary.chart] : [];
    const description = [status, text('revision {0}', version), ...chart].join(' · ');
    const trouble = troubleOf(secret, source);
    const title = text('Helm release {0}', name);
    const release = { name, namespace };
    return {
      ...leaf(`${id}/${name}`, name, description, trouble?.health ?? iconOf(status), 'release'),
      accessibleLabel: `${title} ${description}`,
      tooltip: [title, description, ...(trouble ? [sayAll(trouble, text)] : [])].join('\n'),
      expandable: 'collapsed',
      release,
      target: { kind: 'release', release },
    };
  });
}

/** The values of a release, its objects, and a folder with the Secrets that store it. */
export function releaseContents(id: string, release: ReleaseName, source: TreeSource): readonly TreeEntry[] {
  const { text } = source;
  const secrets = secretsOfRelease(release, source);
  const [last] = lastRevisionsIn(secrets);
  if (last === undefined) return [];
  const summary = last.status === 'uninstalled' ? { objects: [] } : source.summaryOf(last.secret);
  const objects =
    summary === undefined || 'error' in summary
      ? [leaf(`${id}/note`, summary?.error ?? text('Reading…'), '', summary ? 'warning' : 'busy', 'note')]
      : manifestLines(id, summary.objects, release.namespace, source);
  return [
    { ...leaf(`${id}/values`, text('Values'), '', 'values', 'values'), release },
    ...objects,
    {
      ...leaf(`${id}/secrets`, text('Stored revisions'), String(secrets.length), 'folder', 'folder'),
      expandable: 'collapsed',
      target: { kind: 'releaseSecrets', release },
    },
  ];
}

/** The Secrets in which Helm stores a release, newest first. */
export function releaseSecretLines(id: string, release: ReleaseName, source: TreeSource): readonly TreeEntry[] {
  const versionOf = (secret: KubernetesObject): number => revisionInSecret(secret)?.version ?? 0;
  const secrets = secretsOfRelease(release, source).toSorted((a, b) => versionOf(b) - versionOf(a));
  return objectLines(id, secrets, source, false, watchedResource(source, '', 'Secret'));
}

/** The live objects that a manifest names. One that the cluster lacks says so. */
function manifestLines(
  id: string,
  refs: readonly ObjectRef[],
  releaseNamespace: string,
  source: TreeSource,
): readonly TreeEntry[] {
  const indexes = new Map<ServedResource, ReadonlyMap<string, KubernetesObject> | undefined>();
  const indexOf = (resource: ServedResource): ReadonlyMap<string, KubernetesObject> | undefined => {
    if (!indexes.has(resource)) {
      const objects = source.objects(resource);
      const keyOf = ({ metadata }: KubernetesObject): string => `${metadata.namespace ?? ''}/${metadata.name}`;
      indexes.set(resource, objects && new Map([...objects].map((object) => [keyOf(object), object])));
    }
    return indexes.get(resource);
  };
  const placed = refs.map((ref) => {
    const resource = watchedResource(source, splitApiVersion(ref.apiVersion).group, ref.kind);
    const namespace = resource?.namespaced === false ? '' : (ref.namespace ?? releaseNamespace);
    return { ref: { ...ref, namespace }, resource };
  });
  const distinct = [...new Map(placed.map((each) => [refKey(each.ref), each])).values()];
  return paged(id, distinct, source, ({ ref, resource }) => {
    const index = resource && indexOf(resource);
    const live = index?.get(`${ref.namespace}/${ref.name}`);
    const place = ['', releaseNamespace].includes(ref.namespace) ? '' : ref.namespace;
    const describe = (state: string): string => [ref.kind, state, place].filter((part) => part !== '').join(' · ');
    if (live !== undefined) {
      const line = objectLine(id, live, source, resource);
      return { ...line, description: describe(line.description) };
    }
    const isMissing =
      resource === undefined || (index !== undefined && isWhole({ other: source.other }, resource, ref.namespace));
    const description = describe(isMissing ? source.text('not in the cluster') : '');
    return leaf(`${id}/${refKey(ref)}`, ref.name, description, isMissing ? 'warning' : 'none', 'note');
  });
}

function secretsIn(namespace: string, source: TreeSource): readonly KubernetesObject[] {
  return [...objectsOf(source, '', 'Secret')].filter(({ metadata }) => metadata.namespace === namespace);
}

function secretsOfRelease({ name, namespace }: ReleaseName, source: TreeSource): readonly KubernetesObject[] {
  return secretsIn(namespace, source).filter((secret) => revisionInSecret(secret)?.name === name);
}

/** *Why?* tells of a failed or unfinished release at the Secret of its last revision. */
function troubleOf({ metadata }: KubernetesObject, { reasons }: TreeSource): Reason | undefined {
  return reasons.find(({ health, object }) => health !== 'none' && object.uid === metadata.uid);
}

function iconOf(status: string): TreeIcon {
  if (status === 'deployed') return 'release';
  if (status === 'failed') return 'error';
  return status === 'uninstalled' || status === 'superseded' ? 'none' : 'busy';
}
