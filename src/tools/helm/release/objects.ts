/** The objects of a manifest, and who owns them. Helm: pkg/kube, Build; pkg/action/validate.go. */
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { mapConcurrently, message, messageOf, unknownKindAdvice } from '../../../base/index.ts';
import { isYamlMap, readManifestDocuments, type ReadOptions } from '../../../formats/index.ts';
import { CommandError, type Place, placePath, otherVersionAdvice } from '../../kubectl/index.ts';
import { fail, failWith, wrapped } from '../errors.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { checkName, checkNewManifest, checkTypeMeta, isList } from './check-objects.ts';
import type { Cluster, Release } from './release.ts';

/** An object as a manifest has it, and its place in the cluster. */
export interface Item extends Place {
  readonly object: KubernetesObject;
}

/** Reads a manifest. Rejects if the server does not know one of its kinds. */
export async function itemsOf(cluster: Cluster, manifest = '', options: ReadOptions = {}): Promise<readonly Item[]> {
  const items: Item[] = [];
  for (const document of readManifestDocuments(manifest, { ...options, allowsDamage: true })) {
    if (!isYamlMap(document)) continue;
    for (const object of (isList(document) ? document['items'] : [document]) as unknown as readonly KubernetesObject[])
      items.push(await itemOf(cluster, object));
  }
  return items;
}

/** `itemsOf` for the manifest of a stored release. The real Helm may have stored a number that ours refuses. */
export function storedItemsOf(cluster: Cluster, manifest?: string): Promise<readonly Item[]> {
  return itemsOf(cluster, manifest, { onLargeNumber: Number });
}

async function itemOf({ mapper, namespace: usual }: Cluster, object: KubernetesObject): Promise<Item> {
  checkTypeMeta(object);
  checkName(object);
  const { apiVersion = '', kind = '', metadata } = object;
  const name = metadata?.name ?? '';
  const mapping = await mapper.ofKind(apiVersion, kind).catch(async (error: unknown) => {
    if (!(error instanceof CommandError)) throw error;
    return fail(
      `resource mapping not found for name: "${name}" namespace: "${metadata?.namespace ?? ''}" from "": ${messageOf(error)}\nensure CRDs are installed first`,
      unknownKindAdvice(apiVersion, kind) ?? (await otherVersionAdvice(mapper, apiVersion, kind)),
    );
  });
  const namespace = mapping.namespaced ? metadata?.namespace || usual : '';
  const { namespace: _, ...rest } = metadata ?? {};
  return { mapping, namespace, name, object: { ...object, metadata: namespace ? { ...rest, namespace } : rest } };
}

/** The objects of a release, with the label and the annotations that say whose they are. */
export async function ownItems(cluster: Cluster, release: Release, whose: string): Promise<readonly Item[]> {
  return withMarks(await plainItems(cluster, release, whose), release);
}

/** Adds the labels and annotations that name the items' release. */
export function withMarks(items: readonly Item[], release: Release): readonly Item[] {
  const marks = marksOf(release);
  return items.map(({ object: { metadata, ...object }, ...place }) => ({
    ...place,
    object: {
      ...object,
      metadata: {
        ...metadata,
        labels: { ...metadata.labels, ...marks.labels },
        annotations: { ...metadata.annotations, ...marks.annotations },
      },
    },
  }));
}

/** `ownItems` of a release that was just rendered. Rejects if an object has the wrong form. */
export async function newItems(cluster: Cluster, release: Release, whose: string): Promise<readonly Item[]> {
  try {
    checkNewManifest(release.manifest);
    await itemsOf(cluster, release.manifest);
  } catch (error) {
    throw wrapped(`unable to build kubernetes objects from ${whose} manifest`, error);
  }
  return ownItems(cluster, release, whose);
}

/** The objects of a release as its manifest has them. `whose` is for the error: 'current release'. */
export const plainItems = (cluster: Cluster, { manifest }: Release, whose: string) =>
  storedItemsOf(cluster, manifest).catch(failWith(`unable to build kubernetes objects from ${whose} manifest`));

const marksOf = ({ name, namespace }: Release) => ({
  labels: { 'app.kubernetes.io/managed-by': 'Helm' },
  annotations: { 'meta.helm.sh/release-name': name, 'meta.helm.sh/release-namespace': namespace },
});

/** The same for all versions of a kind. */
export const keyOf = ({ mapping, namespace, name }: Place) => `${mapping.group}/${mapping.kind}/${namespace}/${name}`;

/** The object as the cluster has it now, or undefined. */
export async function liveObject({ api }: Cluster, place: Place): Promise<KubernetesObject | undefined> {
  return place.name === '' ? undefined : unlessGone(api.get(placePath(place)));
}

/** Goes through the items in order, but takes neighbours of one kind together. Helm: pkg/kube, batchPerform. */
export async function forEachItem(
  { requestsMax }: Cluster,
  items: readonly Item[],
  visit: (item: Item) => Promise<unknown>,
): Promise<void> {
  const starts = items.flatMap(({ mapping }, at) => (mapping.kind === items[at - 1]?.mapping.kind ? [] : at));
  for (const [index, start] of starts.entries())
    await mapConcurrently(items.slice(start, starts[index + 1]), requestsMax, visit);
}

/** True if Helm must not delete the object. */
export const isKept = ({ metadata }: KubernetesObject): boolean =>
  String(metadata.annotations?.['helm.sh/resource-policy']).trim().toLowerCase() === 'keep';

/** Returns those of the items that exist already. Rejects if one is somebody else's, unless the release may take it. */
export async function adoptable(
  cluster: Cluster,
  release: Release,
  items: readonly Item[],
  takesOwnership: boolean,
): Promise<readonly Item[]> {
  const existing: Item[] = [];
  await forEachItem(cluster, items, async (item) => {
    const what = `${item.mapping.kind} "${item.name}" in namespace "${item.namespace}"`;
    const live = await liveObject(cluster, item).catch(
      failWith(`could not get information about the resource ${what}`),
    );
    if (live === undefined) return;
    const problems = takesOwnership ? [] : ownershipProblems(live, release);
    if (problems.length > 0)
      fail(
        `${what} exists and cannot be imported into the current release: invalid ownership metadata; ${problems.join('; ')}`,
        message(
          'This release did not create the {0}. Delete it, give yours another name, or add --take-ownership.',
          item.mapping.kind,
        ),
      );
    existing.push(item);
  });
  return existing;
}

function ownershipProblems({ metadata }: KubernetesObject, release: Release): readonly string[] {
  return (['labels', 'annotations'] as const).flatMap((part) =>
    Object.entries(marksOf(release)[part]).flatMap(([key, wanted]) => {
      const actual = metadata[part]?.[key];
      if (actual === wanted) return [];
      const problem =
        actual === undefined
          ? `missing key "${key}": must be set to "${wanted}"`
          : `key "${key}" must equal "${wanted}": current value is ${JSON.stringify(actual)}`;
      return `${part.slice(0, -1)} validation error: ${problem}`;
    }),
  );
}
