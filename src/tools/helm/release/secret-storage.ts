/** Releases in Secrets, one for each revision. Helm: pkg/storage. */
import { hasReason, type KubernetesList, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import { decodeBase64, decodeText, encodeBase64, encodeText } from '../../../base/index.ts';
import { keepDigits, parseExactJson, stringifyExactJson } from '../../../formats/index.ts';
import { fail, failWith } from '../errors.ts';
import { gunzip, gzip } from '../node/gzip.ts';
import { type Cluster, nameProblem, type Release, type Status } from './release.ts';

/** Helm sets these labels itself. */
export const systemLabels = ['name', 'owner', 'status', 'version', 'createdAt', 'modifiedAt'];

type Secret = KubernetesObject & { readonly data?: { readonly release?: string } };

const secretsIn = (namespace: string) =>
  `/api/v1${namespace === '' ? '' : `/namespaces/${encodeURIComponent(namespace)}`}/secrets`;
const secretName = ({ name, version }: Release) => `sh.helm.release.v1.${name}.v${version}`;
const secretPath = (release: Release) => `${secretsIn(release.namespace)}/${secretName(release)}`;
const query = { fieldManager: 'Helm' };

/** All revisions with these labels in a namespace, or in all namespaces (''). */
export const allRevisions = (cluster: Cluster, namespace: string, selector: string): Promise<readonly Release[]> =>
  find(cluster, namespace, `owner=helm${selector && `,${selector}`}`).catch(failWith('list: failed to list'));

/** The revisions of a release, oldest first. Empty if there is no such release. */
export async function historyOf(cluster: Cluster, name: string): Promise<readonly Release[]> {
  if (nameProblem(name) !== undefined) fail(`release name is invalid: ${name}`);
  const found = await find(cluster, cluster.namespace, `name=${name},owner=helm`).catch(
    failWith('query: failed to query with labels'),
  );
  return found.toSorted((a, b) => a.version - b.version);
}

/** One revision; 0 means the last one. */
export async function revisionOf(cluster: Cluster, name: string, version = 0): Promise<Release> {
  const history = await historyOf(cluster, name);
  return history.findLast((release) => version <= 0 || release.version === version) ?? fail('release: not found');
}

/** Stores a new revision. This fails if another helm was faster. Old revisions make room, but never the deployed one. */
export async function addRevision(cluster: Cluster, release: Release, revisionsMax = 0): Promise<void> {
  await cluster.pause(0); // after Ctrl-C, nothing begins
  const history = revisionsMax > 0 ? await historyOf(cluster, release.name) : [];
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  const surplus = Math.max(0, history.length + 1 - revisionsMax);
  await deleteRevisions(cluster, history.filter((old) => old !== deployed).slice(0, surplus));
  await cluster.api
    .request('POST', secretsIn(release.namespace), { query, body: toSecret(cluster, release, 'createdAt') })
    .catch((error: unknown) =>
      hasReason(error, 'AlreadyExists') ? fail('release: already exists') : failWith('create: failed to create')(error),
    );
}

/** Stores a revision again, with a new status and description if they are given. */
export async function saveRevision(
  cluster: Cluster,
  release: Release,
  status: Status = release.info.status,
  description = release.info.description,
): Promise<void> {
  Object.assign(release.info, { status, description });
  await cluster.api
    .request('PUT', secretPath(release), { query, body: toSecret(cluster, release, 'modifiedAt') })
    .catch(failWith('update: failed to update'));
}

/** Marks the other deployed revisions as superseded. */
export async function supersedeOthers(cluster: Cluster, { name, version }: Release): Promise<void> {
  for (const other of await historyOf(cluster, name))
    if (other.version !== version && other.info.status === 'deployed') await saveRevision(cluster, other, 'superseded');
}

/** Deletes the Secrets of these revisions. */
export async function deleteRevisions({ api }: Cluster, releases: readonly Release[]): Promise<void> {
  for (const release of releases) await api.request('DELETE', secretPath(release));
}

async function find({ api }: Cluster, namespace: string, labelSelector: string): Promise<readonly Release[]> {
  const { items } = await api.get<KubernetesList<Secret>>(secretsIn(namespace), { query: { labelSelector } });
  return items.flatMap((secret) => releaseInSecret(secret) ?? []);
}

function toSecret({ machine }: Cluster, release: Release, timeLabel: string): object {
  const { labels, ...stored } = release;
  const inner = encodeBase64(gzip(encodeText(stringifyExactJson(stored))));
  return {
    apiVersion: 'v1',
    kind: 'Secret',
    type: 'helm.sh/release.v1',
    metadata: {
      name: secretName(release),
      labels: {
        ...Object.fromEntries(Object.entries(labels).filter(([key]) => !systemLabels.includes(key))),
        [timeLabel]: String(Math.floor(machine.clock.nowMs() / 1000)),
        name: release.name,
        owner: 'helm',
        status: release.info.status,
        version: String(release.version),
      },
    },
    data: { release: encodeBase64(encodeText(inner)) },
  };
}

/** Undefined for a Secret that holds no release, or one that belongs elsewhere. Helm skips the first kind too. */
export function releaseInSecret({ data, metadata }: Secret): Release | undefined {
  const decode = (text: string) => decodeBase64(text) ?? new Uint8Array();
  try {
    const bytes = decode(decodeText(decode(data?.release ?? '')));
    const release = parseExactJson(decodeText(bytes[0] === 0x1f ? gunzip(bytes) : bytes), keepDigits) as Release;
    const isWhole = typeof release.info.status === 'string' && typeof release.chart.metadata.name === 'string';
    if (!isWhole || metadata.name !== secretName(release)) return undefined;
    return { ...release, namespace: metadata.namespace ?? '', labels: metadata.labels ?? {} };
  } catch {
    return undefined; // not gzip, not JSON, or without the fields of a release
  }
}
