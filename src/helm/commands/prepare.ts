/** From the command line to a rendered release. */
import { apiVersionOf, hasReason } from '../../api/index.ts';
import { decodeText } from '../../base/index.ts';
import { flag, pathOf } from '../../kubectl/index.ts';
import type { Capabilities } from '../chart/capabilities.ts';
import type { Chart, Values } from '../chart/chart.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { type Hook, manifestText } from '../chart/manifests.ts';
import { type Rendered, type RenderOptions, withLookups } from '../chart/render.ts';
import { userValues } from '../chart/user-values.ts';
import { fail } from '../errors.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import type { Cluster, Release, StoredHook } from '../release/release.ts';
import { storedChart, storedValues } from '../release/stored-chart.ts';
import type { Call } from './command.ts';
import { updateDependencies } from './dependency.ts';
import { checkDependencies, findChart, sourceFlags } from './find-chart.ts';

export const valueFlags = {
  set: flag.texts('set a value: image.tag=1.27. Several: a=1,b=2'),
  'set-file': flag.texts('set a value to the text of a file: key=path'),
  'set-json': flag.texts('set a value from JSON: key={"a":1}'),
  'set-literal': flag.texts('set a value to a text, with all its commas'),
  'set-string': flag.texts('set a value to a text, even if it looks like a number'),
  'skip-schema-validation': flag.boolean('do not check the values against values.schema.json'),
  values: flag.list('a YAML file with values; later ones win', { short: 'f' }),
};

export const renderFlags = {
  ...sourceFlags,
  ...valueFlags,
  'dependency-update': flag.boolean('first get the dependencies that are missing'),
  'render-subchart-notes': flag.boolean('also print the notes of subcharts'),
};

type RenderCall = Call<typeof renderFlags>;

/** The values of -f and of all the --set flags. */
export async function givenValues({ machine, flags }: Call<typeof valueFlags>): Promise<Values> {
  const read = async (name: string) =>
    textOf(await (name === '-' ? machine.input.readAll() : machine.files.read(name)));
  const files = [];
  for (const name of flags.values) files.push({ name, text: await read(name) });
  const paths: string[] = [];
  userValues({ setFile: flags['set-file'], readFile: (path) => String(paths.push(path)) });
  const texts = new Map<string, string>();
  for (const path of paths) texts.set(path, await read(path));
  return userValues({
    files,
    set: flags.set,
    setString: flags['set-string'],
    setJson: flags['set-json'],
    setLiteral: flags['set-literal'],
    setFile: flags['set-file'],
    readFile: (path) => texts.get(path) ?? '',
  });
}

/** Windows PowerShell writes UTF-16 for `helm show values > mine.yaml`. */
const textOf = (bytes: Uint8Array) =>
  bytes[0] === 0xff && bytes[1] === 0xfe ? new TextDecoder('utf-16le').decode(bytes) : decodeText(bytes);

/** The chart that an argument names, if it can be installed. */
export async function installableChart(call: RenderCall, name: string): Promise<Chart> {
  let chart = await findChart(call, name);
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
  try {
    const answer = await api.get<{ readonly items?: readonly object[] }>(pathOf(mapping, namespace, name));
    return name ? answer : { ...answer, items: (answer.items ?? []).map((item) => ({ apiVersion, kind, ...item })) };
  } catch (error) {
    if (hasReason(error, 'NotFound')) return undefined;
    throw error;
  }
}

/** The version and the kinds of a cluster. */
export async function capabilitiesOf({ api, mapper }: Cluster): Promise<Capabilities> {
  const { gitVersion } = await api.get<{ readonly gitVersion: string }>('/version');
  const names = (await mapper.all()).flatMap((one) => [apiVersionOf(one), `${apiVersionOf(one)}/${one.kind}`]);
  return { kubeVersion: gitVersion, apiVersions: [...new Set(names)] };
}

/** The parts of a release that come from its chart. */
export function contentOf(
  { chart, manifests, hooks }: Rendered,
  values: Values,
  hidesSecrets: boolean,
): Pick<Release, 'chart' | 'config' | 'manifest' | 'hooks'> {
  const shown = manifests.map((one) =>
    hidesSecrets && one.kind === 'Secret' && one.apiVersion === 'v1'
      ? { ...one, text: '# HIDDEN: The Secret output has been suppressed' }
      : one,
  );
  return {
    chart: storedChart(chart),
    config: Object.keys(values).length === 0 ? undefined : storedValues(values),
    manifest: manifestText(shown),
    hooks: hooks.length === 0 ? undefined : hooks.map(storedHook),
  };
}

const storedHook = (hook: Hook): StoredHook => ({
  name: hook.name,
  kind: hook.kind,
  path: hook.source,
  manifest: hook.text,
  events: hook.events,
  last_run: { phase: '' },
  weight: hook.weight || undefined,
  delete_policies: hook.deletePolicies.length === 0 ? undefined : hook.deletePolicies,
  output_log_policies: hook.outputLogPolicies.length === 0 ? undefined : hook.outputLogPolicies,
});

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
