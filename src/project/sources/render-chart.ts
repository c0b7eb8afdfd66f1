import { messageOf } from '../../base/index.ts';
import { decodeTextFile, escapeDamagedYaml, readManifestDocuments, type Trace } from '../../formats/index.ts';
import type { ChartSource } from '../../formats/messages/index.ts';
import { isJsonObject, type JsonObject } from '../../kubernetes/api/index.ts';
import {
  ChartError,
  checkDependencies,
  loadChart,
  manifestText,
  mergeValues,
  nodeChartHost,
  readChartFolder,
  type Rendered,
  renderChart,
  type RenderOptions,
  traceChart,
  userValues,
  type Values,
} from '../../tools/helm/index.ts';
import { differingFields, laterHost, watchChance } from './chance-fields.ts';
import type { RenderFailure, RenderHost, RenderResult } from './rendering.ts';

/** Renders a chart as `helm template --include-crds` does. */
export async function renderChartSource(host: RenderHost, source: ChartSource): Promise<RenderResult> {
  try {
    const { chartHost = nodeChartHost } = host;
    const seen = { usesChance: false };
    const watched = watchChance(chartHost, () => (seen.usesChance = true));
    const { rendered, trace } = await render({ ...host, chartHost: watched }, source);
    const { crds, manifests, hooks } = rendered;
    const objects = [
      ...crds.flatMap(({ text }) => [...readManifestDocuments(text)]),
      ...[...manifests, ...hooks].map(({ object }) => object),
    ].filter(isJsonObject);
    const findChanceFields = async () => {
      const other = await renderChartSource({ ...host, chartHost: laterHost(chartHost) }, source);
      const isAlike = 'objects' in other && other.objects.length === objects.length;
      return isAlike ? objects.map((object, at) => differingFields(object, other.objects[at])) : [];
    };
    return {
      ...(seen.usesChance && { findChanceFields }),
      objects,
      text: escapeDamagedYaml(manifestText([...crds, ...manifests, ...hooks])),
      trace: async () => withObjects(unlessOverLimit(trace), objects),
    };
  } catch (error) {
    return { failure: failureOf(host, source, error) };
  }
}

async function render(host: RenderHost, source: ChartSource): Promise<{ rendered: Rendered; trace: () => Trace }> {
  const { files, chartHost = nodeChartHost } = host;
  const chart = loadChart(await readChartFolder(files, source.folder), chartHost);
  checkDependencies(chart);
  const valuesFiles = await Promise.all(
    source.valuesFiles.map(async (name) => ({
      name: files.resolve(name),
      text: decodeTextFile(await files.read(name)),
    })),
  );
  const given = { files: valuesFiles, values: (source.values ?? {}) as Values };
  const options: RenderOptions = {
    host: chartHost,
    release: { name: source.release, namespace: source.namespace ?? 'default' },
    values: mergeValues(userValues({ files: valuesFiles }), given.values),
  };
  const resolve = (file: string): string => files.resolve(source.folder, file);
  return { rendered: renderChart(chart, options), trace: () => traceChart(chart, { ...options, given, resolve }) };
}

/** A trace needs more time and memory, so a chart that renders may still pass a limit. It then has no origins. */
function unlessOverLimit(trace: () => Trace): Trace {
  try {
    return trace();
  } catch (error) {
    if (error instanceof ChartError) return { objects: [], notes: [] };
    throw error;
  }
}

/** A trace renders again, with other random texts. Its callers know the objects of the first rendering. */
function withObjects(trace: Trace, objects: readonly JsonObject[]): Trace {
  const isSame = trace.objects.length === objects.length;
  const originsAt = (index: number) => (isSame ? trace.objects[index]?.originOf : undefined) ?? (() => undefined);
  return { ...trace, objects: objects.map((object, index) => ({ object, originOf: originsAt(index) })) };
}

/** Gives an error of Helm its place in the chart. */
export function failureOf({ files }: RenderHost, { folder }: ChartSource, error: unknown): RenderFailure {
  // The files of a packed subchart can't be opened.
  const places = error instanceof ChartError ? error.places : [];
  const { file = 'Chart.yaml', line = 1, column = 1 } = places.find((each) => !each.file.includes('.tgz/')) ?? {};
  return { message: messageOf(error), place: { file: files.resolve(folder, file), line, column } };
}
