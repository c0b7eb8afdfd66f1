/** Reads the stored revisions of a release. A revision may have megabytes, so each result has only what is shown. */
import { createMasker, secretMask, shortText } from '../../base/index.ts';
import { isYamlMap, readManifestDocuments, toYaml } from '../../formats/index.ts';
import type { KubernetesObject, ObjectRef } from '../../kubernetes/api/index.ts';
import {
  allRevisions,
  chartCells,
  type Cluster,
  computedValues,
  conflictingItems,
  fail,
  historyOf,
  hooksOf,
  isKept,
  isList,
  keyOf,
  ownItems,
  plainItems,
  type Release,
} from '../../tools/helm/index.ts';
import { createMaskNumbering, createSecretHider } from '../apply/index.ts';
import { refOf } from './release-objects.ts';
import { shownTextOf } from './shown-text.ts';
import { hideSecretValues } from './value-lines.ts';
import { stampOf } from './write-release.ts';

/** What the tree shows of a revision beyond the labels of its Secret. */
export interface RevisionSummary {
  /** With its version, as in `helm list`. */
  readonly chart: string;
  /** As the manifest names them, so mostly without a namespace. Hooks are left out. */
  readonly objects: readonly ObjectRef[];
}

/** A line of `helm history`. */
interface HistoryLine extends Record<'updated' | 'status' | 'chart' | 'description', string> {
  readonly version: number;
}

/** What a rollback would do beyond changing objects. */
interface RollbackPlan {
  readonly deleted: readonly ObjectRef[];
  /** Somebody has changed a field of these without Helm, so the rollback fails unless it is forced. */
  readonly conflicting: readonly ObjectRef[];
  readonly hasHooks: boolean;
}

const descriptionLengthMax = 200;

/** It needs no discovery, so a kind that the cluster has lost does not fail it. */
export async function summarizeRevision(cluster: Cluster, name: string, version: number): Promise<RevisionSummary> {
  const release = await readRevision(cluster, name, version);
  const objects = [...readManifestDocuments(release.manifest ?? '', { allowsDamage: true, onLargeNumber: Number })]
    .filter(isYamlMap)
    .flatMap((document) => (isList(document) ? document['items'] : [document]) as unknown as KubernetesObject[])
    .map(({ apiVersion = '', kind = '', metadata }) => ({
      apiVersion: String(apiVersion),
      kind: String(kind),
      name: String(metadata?.name ?? ''),
      ...(metadata?.namespace && { namespace: String(metadata.namespace) }),
    }));
  return { chart: chartCells(release).chart, objects };
}

/** The last revision's `helm get values`, without and with `--all`, as YAML. What looks like a secret is hidden. */
export async function readValues(cluster: Cluster, name: string): Promise<Record<'supplied' | 'computed', string>> {
  const release = (await historyOf(cluster, name)).at(-1) ?? fail('release: not found');
  return {
    supplied: toYaml(hideSecretValues(release, release.config ?? {}, () => secretMask)),
    computed: toYaml(hideSecretValues(release, computedValues(release), () => secretMask)),
  };
}

/** The revisions, oldest first, and the stamp that `rollBackRelease` needs. */
export async function readHistory(
  cluster: Cluster,
  name: string,
): Promise<{ readonly lines: readonly HistoryLine[]; readonly stamp: string }> {
  const history = await historyOf(cluster, name);
  if (history.length === 0) fail('release: not found');
  const lines = history.map((release) => {
    const { last_deployed: updated, status, description = '' } = release.info;
    const mayQuoteSecret = /\bSecret\b/.test(description); // the API server's error may have the whole object
    const shown = mayQuoteSecret ? '' : shortText(description, descriptionLengthMax);
    return { version: release.version, updated, status, chart: chartCells(release).chart, description: shown };
  });
  return { lines, stamp: stampOf(history.at(-1)) };
}

/** The supplied values, objects and hooks of each revision. Equal secrets get equal masks, so a change still shows. */
export async function compareRevisions(
  cluster: Cluster,
  name: string,
  versions: readonly number[],
): Promise<readonly string[]> {
  const releases = await Promise.all(versions.map((version) => readRevision(cluster, name, version)));
  const masks = new Map<string, string>();
  const maskOf = createMaskNumbering(masks);
  const values = releases.map((release) => toYaml(hideSecretValues(release, release.config ?? {}, maskOf)));
  const hideSecrets = createMasker({ values: [...masks.keys()], describe: (_value, _isPart, found) => maskOf(found) });
  const hideSecretData = createSecretHider(maskOf);
  return releases.map(
    (release, index) =>
      `# CHART: ${chartCells(release).chart}\n# USER-SUPPLIED VALUES:\n${values[index]}${hideSecrets(shownTextOf(release, hideSecretData))}`,
  );
}

/** Only sends dry runs. */
export async function prepareRollback(cluster: Cluster, name: string, version: number): Promise<RollbackPlan> {
  const history = await historyOf(cluster, name);
  const last = history.at(-1) ?? fail('release: not found');
  const wanted = history.find((release) => release.version === version) ?? fail(`release has no ${version} version`);
  const before = last.info.status === 'uninstalled' ? [] : await plainItems(cluster, last, 'current release');
  const after = await ownItems(cluster, wanted, 'new release');
  const staying = new Set(after.map(keyOf));
  return {
    deleted: before.filter((item) => !staying.has(keyOf(item)) && !isKept(item.object)).map(refOf),
    conflicting: wanted.apply_method === 'ssa' ? (await conflictingItems(cluster, after)).map(refOf) : [],
    hasHooks: ['pre-rollback', 'post-rollback'].some((event) => hooksOf(wanted, event).length > 0),
  };
}

async function readRevision(cluster: Cluster, name: string, version: number): Promise<Release> {
  const [release] = await allRevisions(cluster, cluster.namespace, `name=${name},version=${version}`);
  return release ?? fail('release: not found');
}
