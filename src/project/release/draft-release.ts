/** Renders the next revision of a chart's release. It only reads the cluster. */
import { readManifestDocuments } from '../../formats/index.ts';
import type { ChartSource } from '../../formats/messages/index.ts';
import type { CustomResourceDefinition, JsonObject } from '../../kubernetes/api/index.ts';
import {
  baseOfUpgrade,
  capabilitiesOf,
  type Chart,
  checkApiVersion,
  checkDependencies,
  checkNameForm,
  type Cluster,
  crdsOf,
  fail,
  historyOf,
  loadChart,
  type Manner,
  mannerOf,
  mergeValues,
  nodeChartHost,
  pendingRevision,
  readChartFolder,
  readValuesFiles,
  type Release,
  type ReleaseInfo,
  type Rendered,
  renderChart,
  renderWith,
  resolveDependencies,
  type StoredValuesFile,
  type Values,
} from '../../tools/helm/index.ts';
import { type Mapping, mappingOfKind } from '../../tools/kubectl/index.ts';
import { failureOf } from '../sources/render-chart.ts';
import type { RenderFailure } from '../sources/rendering.ts';
import { asRendered, keepBuildsOf } from './edit-objects.ts';
import { differsOnlyByChance } from './same-rendering.ts';
import {
  applyValuesFiles,
  mergedValues,
  type Supplied,
  type ValuePath,
  valuesToRender,
  withoutValues,
} from './supplied-values.ts';

/** A revision that is not stored yet. */
export interface Draft {
  readonly release: Release;
  /** For an upgrade: the revision that it starts from. */
  readonly base: Release | undefined;
  /** The newest stored revision. It may have failed, or be uninstalled. */
  readonly last: Release | undefined;
  /** The files of `crds/`. As in Helm, only an install has them. */
  readonly definitions: Rendered['crds'];
}

/** A draft, with what a plan needs to judge it. */
export interface Drafted extends Draft {
  readonly chart: Chart;
  /** The values files of the source. */
  readonly listed: readonly StoredValuesFile[];
  /** Knows the kinds of the definitions too. */
  readonly cluster: Cluster;
}

/** As `helm upgrade --install` without other flags. */
export const usualManner: Manner = mannerOf({ timeout: 300_000, 'history-max': 10 });

/** `forgotten` are supplied values to drop. Rejects with Helm's error if the release can't be changed now. */
export async function draftRelease(
  served: Cluster,
  source: ChartSource,
  forgotten: readonly ValuePath[] = [],
): Promise<Drafted | { readonly failure: RenderFailure }> {
  const { files } = served.machine;
  const { release: name } = source;
  const { namespace } = served;
  checkNameForm(name);
  const history = await historyOf(served, name);
  const last = history.at(-1);
  const base = last === undefined || last.info.status === 'uninstalled' ? undefined : baseOfUpgrade(name, history);
  const earlier = base && last && { base, last };
  const version = (last?.version ?? 0) + 1;

  try {
    const chart = await loadInstallableChart(served, source.folder);
    const listed = await readValuesFiles(files, source.folder, source.valuesFiles);
    const supplied = withoutValues(suppliedAfter(source, listed, base), forgotten);
    const values = valuesToRender(supplied);
    const definitions = base
      ? []
      : crdsOf(
          resolveDependencies(chart, values, () => undefined),
          chart.metadata.name,
        );
    const cluster = withKindsOf(objectsOfDefinitions(definitions), served);
    const capabilities = await capabilitiesOf(cluster);
    const render = (release: ReleaseInfo, host = nodeChartHost): Promise<Rendered> =>
      renderWith({ tell: async () => undefined }, { release, values, capabilities }, cluster, (options) =>
        renderChart(chart, { ...options, host }),
      );

    const rendered = await render({ name, namespace, ...(base && { revision: version, isUpgrade: true }) });
    const parts = { name, namespace, version, rendered, values, earlier, hidesSecrets: false, now: cluster.now() };
    const values_files = supplied.values_files.length === 0 ? undefined : supplied.values_files;
    const fresh = pendingRevision({ ...parts, values_files, labels: earlier?.last.labels ?? {} }, usualManner);
    const isSame =
      base !== undefined &&
      base === last &&
      base.info.status === 'deployed' &&
      (await differsOnlyByChance(asRendered(base), fresh, render));
    const release = keepBuildsOf(base, isSame ? { ...fresh, ...textsToRepeat(base) } : fresh);
    return { release, base, last, definitions, chart, listed, cluster };
  } catch (error) {
    return { failure: failureOf({ files }, source, error) };
  }
}

/** The draft that follows a written one, if neither the chart nor its values have changed. It renders nothing. */
export function draftAfter(drafted: Drafted, deployed: Release): Drafted {
  const { info, version } = deployed;
  const pending = { status: 'pending-upgrade', description: 'Preparing upgrade' } as const;
  const release = {
    ...asRendered(deployed),
    ...textsToRepeat(deployed),
    version: version + 1,
    info: { ...info, ...pending },
  };
  return { ...drafted, release, base: deployed, last: deployed, definitions: [] };
}

/** The manifest and the hooks of a stored revision, for a new one. */
function textsToRepeat(stored: Release): Pick<Release, 'manifest' | 'hooks'> {
  const { manifest, hooks } = asRendered(stored);
  return { manifest, hooks: hooks?.map((hook) => ({ ...hook, last_run: { phase: '' } })) };
}

async function loadInstallableChart({ machine }: Cluster, folder: string): Promise<Chart> {
  const chart = loadChart(await readChartFolder(machine.files, folder), nodeChartHost);
  checkApiVersion(chart);
  if (chart.metadata.type === 'library') fail('library charts are not installable');
  checkDependencies(chart, "You may need to run 'helm dependency build' to fetch missing dependencies: ");
  return chart;
}

/** The source's own `values` count only for an install. Later the release knows better what was supplied. */
function suppliedAfter(source: ChartSource, listed: readonly StoredValuesFile[], base: Release | undefined): Supplied {
  if (base !== undefined) return applyValuesFiles(base, listed);
  const config = mergeValues(mergedValues(listed) as Values, (source.values ?? {}) as Values);
  return { config: config as JsonObject, values_files: listed };
}

/** Helm creates the definitions before it renders. A draft may write nothing, so it only assumes their kinds. */
export function withKindsOf(objects: readonly unknown[], cluster: Cluster): Cluster {
  const added = objects.flatMap(mappingsOf);
  const { mapper } = cluster;
  const ofKind: Cluster['mapper']['ofKind'] = async (apiVersion, kind) =>
    added.find((each) => `${each.group}/${each.version}` === apiVersion && each.kind === kind) ??
    mapper.ofKind(apiVersion, kind);
  return { ...cluster, mapper: { ...mapper, ofKind, all: async () => [...(await mapper.all()), ...added] } };
}

/** The objects in the files of `crds/`. */
export const objectsOfDefinitions = (definitions: Draft['definitions']): readonly unknown[] =>
  definitions.flatMap(({ text }) => [...readManifestDocuments(text)]);

function mappingsOf(document: unknown): readonly Mapping[] {
  const { kind, spec } = (document ?? {}) as Partial<CustomResourceDefinition>;
  if (kind !== 'CustomResourceDefinition' || !spec?.names?.kind || !Array.isArray(spec.versions)) return [];
  return spec.versions.map(({ name }) => ({
    ...mappingOfKind(`${spec.group}/${name}`, spec.names.kind, spec.scope === 'Namespaced'),
    resource: spec.names.plural,
  }));
}
