/** From the command line to a rendered release. */
import { apiVersionOf } from '../../../kubernetes/api/index.ts';
import { flag } from '../../shared/index.ts';
import { pathOf } from '../../kubectl/index.ts';
import type { Capabilities } from '../chart/capabilities.ts';
import type { Chart } from '../chart/chart.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { withLookups } from '../chart/lookups.ts';
import type { RenderOptions } from '../chart/render.ts';
import { fail } from '../errors.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import type { Cluster } from '../release/release.ts';
import type { Call } from './command.ts';
import { updateDependencies } from './dependency.ts';
import { checkApiVersion, checkDependencies, findChart, sourceFlags } from './find-chart.ts';
import { valueFlags } from './value-flags.ts';

export const renderFlags = {
  ...sourceFlags,
  ...valueFlags,
  'dependency-update': flag.boolean('first get the dependencies that are missing'),
  'render-subchart-notes': flag.boolean('also print the notes of subcharts'),
};

type RenderCall = Call<typeof renderFlags>;

/** The chart that an argument names, if it can be installed. */
export async function installableChart(call: RenderCall, name: string): Promise<Chart> {
  let chart = await findChart(call, name);
  checkApiVersion(chart);
  if (chart.metadata.type === 'library') fail('library charts are not installable');
  if (chart.metadata.deprecated) await call.tell('WARNING: This chart is deprecated');
  if (call.flags['dependency-update'] && missingDependencies(chart).length > 0) {
    await updateDependencies(call, name);
    chart = await findChart(call, name);
  }
  checkDependencies(
    chart,
    "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: ",
  );
  return chart;
}

/** Calls a renderer with all its options. With a cluster, templates can look up its objects. Prints each warning once. */
export async function renderWith<T>(
  { flags, tell }: RenderCall,
  given: Pick<RenderOptions, 'release' | 'values' | 'capabilities'>,
  cluster: Cluster | undefined,
  render: (options: RenderOptions) => T,
): Promise<T> {
  const warnings = new Set<string>();
  const options = {
    ...given,
    host: nodeChartHost,
    skipsSchema: flags['skip-schema-validation'],
    hasSubchartNotes: flags['render-subchart-notes'],
    warn: (text: string) => void warnings.add(text),
  };
  try {
    if (cluster === undefined) return render(options);
    return await withLookups(
      (...question) => lookUp(cluster, ...question),
      (lookup) => render({ ...options, lookup }),
    );
  } finally {
    for (const text of warnings) await tell(text);
  }
}

async function lookUp({ api, mapper }: Cluster, apiVersion: string, kind: string, namespace: string, name: string) {
  const mapping = await mapper.ofKind(apiVersion, kind);
  const answer = await unlessGone(api.get<{ readonly items?: readonly object[] }>(pathOf(mapping, namespace, name)));
  if (name !== '' || answer === undefined) return answer;
  return { ...answer, items: (answer.items ?? []).map((item) => ({ apiVersion, kind, ...item })) };
}

/** The version and the kinds of a cluster. */
export async function capabilitiesOf({ api, mapper }: Cluster): Promise<Capabilities> {
  const { gitVersion } = await api.get<{ readonly gitVersion: string }>('/version');
  const names = (await mapper.all()).flatMap((one) => [apiVersionOf(one), `${apiVersionOf(one)}/${one.kind}`]);
  return { kubeVersion: gitVersion, apiVersions: [...new Set(names)] };
}

/** The name of the release and the chart, of `[NAME] CHART`. `usual` is the name if none is given. */
export function nameAndChart(
  { args, flags, machine }: Call<{ 'generate-name': ReturnType<typeof flag.boolean> }>,
  usual?: string,
): readonly [string, string] {
  const [first = '', second, ...more] = args;
  if (more.length > 0) fail(`expected at most two arguments, unexpected arguments: ${more.join(', ')}`);
  if (second !== undefined && flags['generate-name']) fail('cannot set --generate-name and also specify a name');
  if (second !== undefined) return [first, second];
  if (usual !== undefined) return [usual, first];
  if (!flags['generate-name'])
    fail('must either provide a name or specify --generate-name', `For example: helm install mine ${first}`);
  const stem = first.split(/[\\/]/).findLast(Boolean)?.split('.')[0] || 'chart';
  return [`${stem}-${Math.floor(machine.clock.nowMs() / 1000)}`, first];
}
