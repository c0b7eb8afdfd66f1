/** From the command line to a rendered release. */
import { message } from '../../../base/index.ts';
import { Templates } from '../../../formats/template/index.ts';
import { apiVersionOf } from '../../../kubernetes/api/index.ts';
import { flag, type FlagValues } from '../../shared/index.ts';
import { pathOf } from '../../kubectl/index.ts';
import type { Capabilities } from '../chart/capabilities.ts';
import type { Chart } from '../chart/chart.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { withLookups } from '../chart/lookups.ts';
import type { RenderOptions } from '../chart/render.ts';
import { createMeter } from '../chart/work-limit.ts';
import { fail } from '../errors.ts';
import { libraryFunctions } from '../functions/library.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import type { Cluster } from '../release/release.ts';
import type { Call } from './command.ts';
import { updateFlags } from './dependency.ts';
import { checkApiVersion, checkDependencies, sourceFlags } from './find-chart.ts';
import { valueFlags } from './value-flags.ts';

export const renderFlags = {
  ...sourceFlags,
  ...updateFlags,
  ...valueFlags,
  'dependency-update': flag.boolean('first get the dependencies that are missing'),
  'render-subchart-notes': flag.boolean('also print the notes of subcharts'),
  ...flag.readBy({ installableChart, renderChoices }),
};

/** For the commands that take `[NAME] CHART`. */
export const nameTemplateFlag = {
  'name-template': flag.text("take no NAME; this template makes it: 'web-{{randAlpha 5 | lower}}'"),
};

type RenderCall = Call<typeof renderFlags>;
type RenderChoices = Required<Pick<RenderOptions, 'skipsSchema' | 'hasSubchartNotes'>>;

function renderChoices({
  'skip-schema-validation': skipsSchema,
  'render-subchart-notes': hasSubchartNotes,
}: FlagValues<typeof renderFlags>): RenderChoices {
  return { skipsSchema, hasSubchartNotes };
}

/** The chart that an argument names, if it can be installed. */
async function installableChart(
  { 'dependency-update': dependencyUpdate, findChart, updateDependencies }: RenderCall['flags'],
  call: RenderCall,
  name: string,
): Promise<Chart> {
  let chart = await findChart(call, name);
  checkApiVersion(chart);
  if (chart.metadata.type === 'library') fail('library charts are not installable');
  if (chart.metadata.deprecated) await call.tell('WARNING: This chart is deprecated');
  if (dependencyUpdate && missingDependencies(chart).length > 0) {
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
  { tell }: Pick<Call, 'tell'>,
  given: Pick<RenderOptions, 'release' | 'values' | 'capabilities'> & Partial<RenderChoices>,
  cluster: Cluster | undefined,
  render: (options: RenderOptions) => T,
): Promise<T> {
  const warnings = new Set<string>();
  const options = {
    ...given,
    host: nodeChartHost,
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

async function lookUp(cluster: Cluster, apiVersion: string, kind: string, namespace: string, name: string) {
  const { api, mapper } = cluster;
  const mapping = await mapper.ofKind(apiVersion, kind).catch(async (error: unknown) => {
    if (!(await mapper.all()).some((one) => apiVersionOf(one) === apiVersion)) throw error;
  });
  // Helm finds nothing if the group lacks the kind, or spells it differently.
  if (mapping?.kind !== kind) return undefined;
  const coming = cluster.lookUp?.(mapping, namespace, name);
  if (coming !== undefined) return coming;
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
  { args, machine }: Call,
  generatesName: boolean,
  nameTemplate: string,
  usual?: string,
): readonly [string, string] {
  const [first = '', second, ...more] = args;
  if (more.length > 0) fail(`expected at most two arguments, unexpected arguments: ${more.join(', ')}`);
  if (second !== undefined && generatesName) fail('cannot set --generate-name and also specify a name');
  if (second !== undefined && nameTemplate !== '') fail('cannot set --name-template and also specify a name');
  if (second !== undefined) return [first, second];
  if (nameTemplate !== '') return [renderName(nameTemplate), first];
  if (usual !== undefined) return [usual, first];
  if (!generatesName)
    fail('must either provide a name or specify --generate-name', message('For example: helm install mine {0}', first));
  const stem = first.split(/[\\/]/).findLast(Boolean)?.split('.')[0] || 'chart';
  return [`${stem}-${Math.floor(machine.clock.nowMs() / 1000)}`, first];
}

/** Runs the text of --name-template. It has functions, but no values. Helm: TemplateName in pkg/action. */
function renderName(text: string): string {
  const name = 'name-template';
  const functions = libraryFunctions(nodeChartHost, createMeter());
  const templates = new Templates({ name, functions, limits: { steps: 100_000 } });
  templates.parse(name, text);
  return templates.execute(name, null);
}
