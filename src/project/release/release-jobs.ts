import type { Message } from '../../base/index.ts';
import type { ChartSource } from '../../formats/messages/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { type Cluster, historyOf, isKept, plainItems, type Release } from '../../tools/helm/index.ts';
import { createSecretHider } from '../apply/index.ts';
import type { RenderFailure } from '../sources/rendering.ts';
import { draftRelease } from './draft-release.ts';
import { prepareRelease } from './prepare-release.ts';
import { objectsOfDraft, type ReleaseObject, refOf } from './release-objects.ts';
import { shownTextOf } from './shown-text.ts';
import { compareRevisions, prepareRollback, readHistory, readValues, summarizeRevision } from './stored-revisions.ts';
import { describeValues } from './value-lines.ts';
import { keepRelease, removeRelease, rollBackRelease, writeRelease } from './write-release.ts';

/** All that is done with a chart's release. Their arguments and results are plain data, so a thread can run them. */
export const releaseJobs = {
  prepareRelease,
  writeRelease,
  keepRelease,
  compareRelease,
  prepareRemoval,
  removeRelease,
  renderInstall,
  summarizeRevision,
  readValues,
  readHistory,
  compareRevisions,
  prepareRollback,
  rollBackRelease,
};

type OrFailure<T> = T | { readonly failure: RenderFailure };

/** The objects and hooks of the deployed revision, and of the next one. */
interface Comparison {
  /** Undefined if none is deployed. */
  readonly revision: number | undefined;
  readonly before: string;
  readonly after: string;
  /** What becomes of the supplied values. */
  readonly values: readonly Message[];
}

async function compareRelease(cluster: Cluster, source: ChartSource): Promise<OrFailure<Comparison>> {
  const draft = await draftRelease(cluster, source);
  if ('failure' in draft) return draft;
  const { base, release } = draft;
  const { changes, hidden } = describeValues(draft);
  const hideSecrets = createSecretHider();
  return {
    revision: base?.version,
    before: base === undefined ? '' : shownTextOf(base, hideSecrets),
    after: shownTextOf(release, hideSecrets),
    values: [...changes, ...hidden],
  };
}

/** What an uninstall would delete, and what its resource policy keeps. Undefined if there is no such release. */
async function prepareRemoval(
  cluster: Cluster,
  name: string,
): Promise<({ readonly last: Release } & Record<'deleted' | 'kept', readonly ObjectRef[]>) | undefined> {
  const last = (await historyOf(cluster, name)).at(-1);
  if (last === undefined) return undefined;
  const items = last.info.status === 'uninstalled' ? [] : await plainItems(cluster, last, 'release');
  return {
    last,
    deleted: items.filter(({ object }) => !isKept(object)).map(refOf),
    kept: items.filter(({ object }) => isKept(object)).map(refOf),
  };
}

/** The objects of an install, for a cluster in which the chart becomes no release. */
async function renderInstall(
  cluster: Cluster,
  source: ChartSource,
): Promise<OrFailure<{ readonly objects: readonly ReleaseObject[] }>> {
  const draft = await draftRelease(cluster, source);
  return 'failure' in draft ? draft : { objects: await objectsOfDraft(draft.cluster, draft) };
}
