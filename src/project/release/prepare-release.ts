import { jsonEqual, mapConcurrently } from '../../base/index.ts';
import type { ChartSource } from '../../formats/messages/index.ts';
import type { JsonObject, ObjectRef } from '../../kubernetes/api/index.ts';
import { unlessGone } from '../../kubernetes/client/index.ts';
import {
  type Cluster,
  isKept,
  type Item,
  keyOf,
  liveObject,
  newItems,
  plainItems,
  type Release,
  toJson,
  valuesBeyond,
} from '../../tools/helm/index.ts';
import type { RenderFailure } from '../sources/rendering.ts';
import { type Draft, type Drafted, draftRelease } from './draft-release.ts';
import { type ReleaseName, releaseOwning } from './ownership.ts';
import { objectsOfDraft, type ReleaseObject, refOf } from './release-objects.ts';
import { textOfRelease } from './same-rendering.ts';
import { mergedValues, type ValuePath } from './supplied-values.ts';
import { describeValues, type ValueLines } from './value-lines.ts';

/** What only Helm knows about an apply. `planApply` of the objects tells the rest. It is plain data. */
export interface PreparedRelease {
  readonly draft: Draft;
  /** Those of the manifest have the release's marks. */
  readonly objects: readonly ReleaseObject[];
  /** True if the deployed revision is the newest, and the draft adds nothing to it. Live objects may still differ. */
  readonly isSame: boolean;
  readonly values: ValueLines;
  /** Live objects that the chart no longer has, and that the upgrade deletes. */
  readonly deleted: readonly ObjectRef[];
  /** Objects that exist, and are not the release's. Helm refuses them. */
  readonly foreign: readonly { readonly ref: ObjectRef; readonly owner: ReleaseName | undefined }[];
  readonly isNamespaceMissing: boolean;
  /** The source with all supplied values, so that it renders what the release has. */
  readonly source: ChartSource;
}

/** Renders a chart as the next revision of its release, and writes nothing. `forgotten` are supplied values to drop. */
export async function prepareRelease(
  served: Cluster,
  source: ChartSource,
  forgotten: readonly ValuePath[],
): Promise<PreparedRelease | { readonly failure: RenderFailure }> {
  const drafted = await draftRelease(served, source, forgotten);
  return 'failure' in drafted ? drafted : prepareDraft(drafted, source);
}

/** The second half of `prepareRelease`, for a caller that edits the draft's objects. */
export async function prepareDraft(drafted: Drafted, source: ChartSource): Promise<PreparedRelease> {
  const { cluster, chart: _, listed: __, ...draft } = drafted;
  const { release, base, last } = draft;
  const before = base === undefined ? [] : await plainItems(cluster, base, 'current release');
  const after = await newItems(cluster, release, 'new release');

  const deleted = (await liveOnly(cluster, before, after)).filter(({ live }) => !isKept(live));
  const { name, namespace } = release;
  const existing = (await liveOnly(cluster, after, before)).map(({ ref, live }) => ({
    ref,
    owner: releaseOwning(live),
  }));
  const namespacePath = `/api/v1/namespaces/${encodeURIComponent(namespace)}`;
  const marked = after.values();
  return {
    draft,
    objects: (await objectsOfDraft(cluster, draft)).map((each) =>
      each.role === 'manifest' ? { ...each, body: marked.next().value?.object ?? each.body } : each,
    ),
    isSame: base === last && base?.info.status === 'deployed' && jsonEqual(contentOf(base), contentOf(release)),
    values: describeValues(drafted),
    deleted: deleted.map(({ ref }) => ref),
    foreign: existing.filter(({ owner }) => !jsonEqual(owner, { name, namespace })),
    isNamespaceMissing: last === undefined && (await unlessGone(cluster.api.get(namespacePath))) === undefined,
    source: sourceOfDraft(drafted, source),
  };
}

/** The source with all supplied values, so that it renders what the draft has. */
export function sourceOfDraft(
  { release: { namespace, config = {} }, listed }: Drafted,
  source: ChartSource,
): ChartSource {
  return { ...source, namespace, values: valuesBeyond(toJson(config), toJson(mergedValues(listed)), {}) };
}

/** The live objects of those items that are not among the others. */
async function liveOnly(cluster: Cluster, items: readonly Item[], others: readonly Item[]) {
  const keys = new Set(others.map(keyOf));
  const own = items.filter((item) => !keys.has(keyOf(item)));
  const found = await mapConcurrently(own, cluster.requestsMax, async (item) => {
    const live = await liveObject(cluster, item);
    return live === undefined ? [] : [{ ref: refOf(item), live }];
  });
  return found.flat();
}

/** What is worth a revision. A file that no template reads, such as a README, is not. */
function contentOf(release: Release): JsonObject {
  const { config = {}, chart } = release;
  const templates = Object.fromEntries((chart.templates ?? []).map(({ name, data }) => [name, data]));
  return { text: textOfRelease(release), config, metadata: chart.metadata, values: chart.values ?? {}, templates };
}
