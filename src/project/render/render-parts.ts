import { lazyLoad, message } from '../../base/index.ts';
import { type ChartSource, listedFilesOf, type ProjectSource } from '../../formats/messages/index.ts';
import {
  type JsonObject,
  type KubernetesList,
  type KubernetesObject,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
import type { Release } from '../../tools/helm/index.ts';
import { withDownloads } from '../../tools/kubectl/index.ts';
import { readUnseen } from '../apply/send/index.ts';
import { isSamePath } from '../files/paths.ts';
import { draftAfter, draftRelease, objectsOfDefinitions } from '../release/draft-release.ts';
import { asRendered, sentObjectsOf, workloadsOf } from '../release/edit-objects.ts';
import { sourceOfDraft } from '../release/prepare-release.ts';
import type { ValuePath } from '../release/supplied-values.ts';
import { renderSource } from '../sources/render-source.ts';
import type { RenderFailure } from '../sources/rendering.ts';
import { ownPathsOf } from '../sources/source-identity.ts';
import { askAboutStoredRelease } from '../ask/stored-release.ts';
import { describeError, failRun, type Run } from '../run/run.ts';
import { foreseenCluster } from './foreseen-cluster.ts';
import type { ChartState, KnownRendering, Part } from './part.ts';
import { recordReads } from '../files/recorded-reads.ts';

/** Renders the sources in their order, unless the host has a rendering of the same files. Ends the run at a mistake. */
export async function renderParts(run: Run, sources: readonly ProjectSource[]): Promise<readonly Part[]> {
  const { host } = run;
  // A failure must not hide the files of the later sources from a watcher.
  for (const source of sources) for (const path of pathsOf(run, source)) run.inputs.add(path);
  const placed = sources.map((source) => ({
    ...source,
    namespace: source.namespace ?? run.cluster.credentials.namespace,
  }));
  const current = await Promise.all(placed.map((source) => currentRendering(run, source)));

  const parts: Part[] = [];
  const renderings = new Map<string, KnownRendering>();
  for (const [index, source] of placed.entries()) {
    run.signal.throwIfAborted();
    const known = current[index];
    const hasSameEarlier = known?.earlier.length === index && known.earlier.every((part, at) => part === parts[at]);
    const rendering =
      known && (known.part.chart === undefined || hasSameEarlier) ? known : await render(run, source, [...parts]);
    for (const path of rendering.reads.paths) run.inputs.add(path);
    renderings.set(JSON.stringify(source), rendering);
    parts.push(rendering.part);
  }
  host.renderings = renderings;
  return parts;
}

/** Renders a chart again, without some of its release's supplied values. */
export async function forgetValues(
  run: Run,
  parts: readonly Part[],
  part: Part,
  paths: readonly ValuePath[],
): Promise<readonly Part[]> {
  const index = parts.indexOf(part);
  // The host does not keep it, because the run may still be cancelled.
  return parts.with(index, (await render(run, part.source, parts.slice(0, index), paths)).part);
}

/** Notes that a revision is deployed, so that the next run starts from it. */
export async function noteDeployed(run: Run, chart: ChartState, deployed: Release): Promise<void> {
  chart.stamp = await readReleaseStamp(run, chart.source);
  chart.drafted = draftAfter(chart.drafted, deployed);
  chart.prepared = undefined;
}

function pathsOf({ request }: Run, source: ProjectSource): readonly string[] {
  const own = ownPathsOf(source);
  // A new file may join a set of manifests, unless the command line has named the file.
  const isNamed = request.given?.paths.some(({ path }) => own.some((each) => isSamePath(each, path)));
  return [...(isNamed ? own : [source.folder]), ...listedFilesOf(source)];
}

async function currentRendering(run: Run, source: Part['source']): Promise<KnownRendering | undefined> {
  const known = run.host.renderings.get(JSON.stringify(source));
  if (known === undefined) return undefined;
  const { chart } = known.part;
  const [hasSameFiles, stamp] = await Promise.all([
    known.reads.isCurrent(),
    chart && readReleaseStamp(run, chart.source),
  ]);
  return hasSameFiles && stamp === chart?.stamp ? known : undefined;
}

async function render(
  run: Run,
  source: Part['source'],
  earlier: readonly Part[],
  forgotten: readonly ValuePath[] = [],
): Promise<KnownRendering> {
  const { machine } = run.host;
  const reads = recordReads(machine.files);
  const fail = ({ message: words, place }: RenderFailure): never => {
    for (const path of [...reads.paths, place.file]) run.inputs.add(path);
    return failRun(message('{0}', words), place);
  };
  if (source.type !== 'chart') {
    const { openRemote } = withDownloads(machine);
    const rendering = await renderSource(
      { files: reads.files, ...(openRemote && { openRemote: lazyLoad(openRemote) }) },
      source,
    );
    if ('failure' in rendering) return fail(rendering.failure);
    const objects = adaptAll(run, rendering.objects);
    const part = { source, objects, workloads: objects, sentObjects: () => objects, rendering: async () => rendering };
    return { part, reads, earlier };
  }

  const secrets = await listRevisions(run, source);
  const stamp = (await askAboutStoredRelease(run, source, secrets))
    ? await readReleaseStamp(run, source)
    : stampOf(secrets);
  run.cluster.kubectl.mapper.forget(); // a chart may ask which kinds there are
  const helm = foreseenCluster(run, source.namespace, earlier);
  const drafted = await draftRelease(
    { ...helm, machine: { ...helm.machine, files: reads.files } },
    source,
    forgotten,
  ).catch((error: unknown) => failRun(describeError(error)));
  if ('failure' in drafted) return fail(drafted.failure);
  const chart: ChartState = { source, drafted, stamp };
  let sent: readonly JsonObject[] | undefined;
  const part: Part = {
    source,
    chart,
    objects: objectsOfDefinitions(drafted.definitions) as readonly JsonObject[],
    workloads: adaptAll(run, workloadsOf(asRendered(drafted.release))),
    sentObjects: () => (sent ??= adaptAll(run, sentObjectsOf(asRendered(drafted.release)))),
    rendering: () => renderSource({ files: machine.files }, sourceOfDraft(chart.drafted, source)),
  };
  return { part, reads, earlier };
}

const adaptAll = ({ cluster }: Run, objects: readonly JsonObject[]): readonly JsonObject[] =>
  objects.map(cluster.adapt).filter((object) => object !== undefined);

const readReleaseStamp = async (run: Run, source: ChartSource): Promise<string> =>
  stampOf(await listRevisions(run, source));

/** Each operation of Helm writes a Secret that is not superseded, or deletes it. */
async function listRevisions(
  { cluster }: Run,
  { release, namespace }: ChartSource,
): Promise<readonly KubernetesObject[]> {
  const labelSelector = `owner=helm,name=${release},status!=superseded`;
  return (await readUnseen<KubernetesList>(cluster, resourceRefs.Secret, { namespace }, { labelSelector })).items;
}

const stampOf = (secrets: readonly KubernetesObject[]): string =>
  secrets.map(({ metadata }) => `${metadata.uid} ${metadata.resourceVersion}`).join();
