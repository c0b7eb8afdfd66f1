import { decodeText } from '../../base/index.ts';
import { createMeter } from '../functions/meter.ts';
import type { Lookup } from '../functions/chart-functions.ts';
import { type Capabilities, defaultCapabilities, plainKubeVersion } from './capabilities.ts';
import type { Chart, Values } from './chart.ts';
import { coalesceValues } from './coalesce.ts';
import { resolveDependencies } from './dependencies.ts';
import { type EngineOptions, type RenderedFile, runTemplates } from './engine.ts';
import { ChartError, explained } from './error.ts';
import { type Hook, type Manifest, sortManifests } from './manifests.ts';
import { checkValues } from './schema.ts';
import { isInRange } from './semver.ts';
import { copyValues } from './tables.ts';

export interface RenderOptions extends Omit<EngineOptions, 'capabilities'> {
  /** What the user gave: see `userValues`. */
  readonly values?: Values;
  readonly capabilities?: Capabilities;
  readonly skipsSchema?: boolean;
  /** Adds the NOTES.txt of subcharts to the notes. */
  readonly hasSubchartNotes?: boolean;
}

/** What the templates wrote, before anybody reads it as YAML. */
export interface RenderedFiles {
  /** The chart with its dependencies resolved. A release stores this one. */
  readonly chart: Chart;
  /** The user's values and the defaults together. */
  readonly values: Values;
  /** Sorted by name. Without partials and NOTES.txt. */
  readonly files: readonly RenderedFile[];
  readonly notes: string;
  /** The files in `crds/`. They are not templates, and each may have several documents. */
  readonly crds: readonly { readonly source: string; readonly text: string }[];
}

export interface Rendered extends RenderedFiles {
  /** In the order of an install. */
  readonly manifests: readonly Manifest[];
  /** Sorted by kind, as a release stores them. They run in the order of weight and name. */
  readonly hooks: readonly Hook[];
}

/** Renders a chart as `helm template` and `helm install` do. Throws a ChartError. */
export function renderChart(chart: Chart, options: RenderOptions): Rendered {
  const rendered = renderFiles(chart, options);
  return { ...rendered, ...sortManifests(rendered.files, options.warn ?? (() => {})) };
}

/** The first half of `renderChart`. It also works if the output is not YAML. Throws a ChartError. */
export function renderFiles(loaded: Chart, options: RenderOptions): RenderedFiles {
  const { values: given = {}, capabilities = defaultCapabilities, warn = () => {} } = options;
  const chart = explained('chart dependencies processing failed: ', undefined, () =>
    resolveDependencies(loaded, given, warn),
  );
  const values = coalesceValues(chart, given, { warn });
  if (!options.skipsSchema) checkValues(chart, values);
  const { name, kubeVersion } = chart.metadata;
  if (
    kubeVersion !== undefined &&
    !options.isLint &&
    !isInRange(kubeVersion, plainKubeVersion(capabilities.kubeVersion))
  )
    throw new ChartError(
      `chart requires kubeVersion: ${kubeVersion} which is incompatible with Kubernetes ${capabilities.kubeVersion.replace(/^v?/, 'v')}`,
      { file: 'Chart.yaml' },
    );
  const all = explained('', undefined, () => runTemplates(chart, copyValues(values), { ...options, capabilities }));
  const isNotes = (file: RenderedFile) => file.name.endsWith('NOTES.txt');
  const notes = all.filter((file) =>
    options.hasSubchartNotes ? isNotes(file) : file.name === `${name}/templates/NOTES.txt`,
  );
  return {
    chart,
    values,
    files: all.filter((file) => !isNotes(file)),
    notes: notes.map(({ text }) => text).join('\n'),
    crds: explained('', undefined, () => crdsOf(chart, name)),
  };
}

/** The files in `crds/` of a chart and its subcharts. Their sources begin with the path. */
export function crdsOf({ files, subcharts }: Chart, path: string, spend = createMeter()): RenderedFiles['crds'] {
  return [
    ...files
      .filter(({ name }) => name.startsWith('crds/') && /\.(ya?ml|json)$/i.test(name))
      .map(({ name, data }) => ({ source: `${path}/${name}`, text: (spend(data.length / 2), decodeText(data)) })),
    ...subcharts.flatMap((subchart) => crdsOf(subchart, `${path}/charts/${subchart.metadata.name}`, spend)),
  ];
}

const lookupRoundsMax = 50;

/**
 * Renders with a `lookup` that has to wait for a cluster. Templates can't wait. So this renders, asks what they wanted
 * to know, and renders again, until no question is new. Warnings may come several times.
 */
export async function withLookups<T>(
  ask: (...question: Parameters<Lookup>) => Promise<ReturnType<Lookup>>,
  render: (lookup: Lookup) => T,
): Promise<T> {
  const answers = new Map<string, PromiseSettledResult<ReturnType<Lookup>>>();
  for (let round = 0; round < lookupRoundsMax; round++) {
    const open = new Map<string, Parameters<Lookup>>();
    try {
      const result = render((...question) => {
        const key = JSON.stringify(question);
        const answer = answers.get(key);
        if (answer?.status === 'rejected') throw answer.reason;
        if (answer === undefined) open.set(key, question);
        return answer?.value;
      });
      if (open.size === 0) return result;
    } catch (error) {
      if (open.size === 0) throw error;
    }
    if (answers.size + open.size > 1000) break;
    for (const [key, question] of open) answers.set(key, (await Promise.allSettled([ask(...question)]))[0]);
  }
  throw new ChartError('the chart calls lookup with too many different arguments');
}
