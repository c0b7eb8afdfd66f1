import { flag, type FlagValues } from '../../shared/index.ts';
import type { Chart, Values } from '../chart/chart.ts';
import { fillTable } from '../chart/coalesce.ts';
import { resolveDependencies } from '../chart/dependencies.ts';
import { crdsOf, renderChart } from '../chart/render.ts';
import { fail, failWith } from '../errors.ts';
import { checkName, checkNameForm, installDefinitions, install as installRelease } from '../release/install.ts';
import type { Cluster, Release } from '../release/release.ts';
import { pendingRevision } from '../release/revision.ts';
import { historyOf, systemLabels } from '../release/secret-storage.ts';
import { computedValues } from '../release/content.ts';
import { baseOfUpgrade, upgrade as upgradeRelease } from '../release/upgrade-and-rollback.ts';
import { readValuesFiles } from '../release/values-files.ts';
import { type Call, command } from './command.ts';
import { checkForLab } from './check-for-lab.ts';
import { releaseFlags, revisionFlags } from './change-flags.ts';
import { checkFormat, outputFlag } from './output.ts';
import { recordRelease } from './record-release.ts';
import { capabilitiesOf, nameAndChart, nameTemplateFlag, renderFlags, renderWith } from './render-chart.ts';
import { statusText } from './status.ts';

const sharedFlags = {
  ...outputFlag,
  ...releaseFlags,
  ...renderFlags,
  'create-namespace': flag.boolean('create the namespace if it is missing'),
  'hide-notes': flag.boolean("do not print the chart's notes"),
  'hide-secret': flag.boolean('with --dry-run: do not print Secrets'),
  labels: flag.list('labels for the release: team=a', { short: 'l' }),
  'skip-crds': flag.boolean('do not install the files in crds/'),
  ...flag.readBy({ checkFlags, installChart, labelsOf, show }),
};

type SharedCall = Call<typeof sharedFlags>;

export const install = command({
  usage: '[NAME] [CHART]',
  summary: 'install a chart under a name',
  count: [1, Infinity],
  flags: {
    ...sharedFlags,
    ...nameTemplateFlag,
    'generate-name': flag.boolean('make up a name', { short: 'g' }),
    'server-side': flag.text('with =false, the API server does not merge the changes', { bare: 'true' }),
    replace: flag.boolean('use the name of a release that has failed or was uninstalled'),
  },
  async run(
    call,
    { 'generate-name': generateName, 'name-template': nameTemplate, replace, checkFlags, installChart, show },
  ) {
    checkFlags();
    const run = async () => installChart(call, ...nameAndChart(call, generateName, nameTemplate), replace);
    await show(call, await run().catch(failWith('INSTALLATION FAILED')));
  },
});

const upgradeFlags = {
  ...sharedFlags,
  ...revisionFlags,
  install: flag.boolean('install the release if it does not exist', { short: 'i' }),
  'reset-then-reuse-values': flag.boolean('keep the values that you gave before, on the defaults of the new chart'),
  'reset-values': flag.boolean('forget the values that you gave before'),
  'reuse-values': flag.boolean('keep all values of the last revision, and add the new ones'),
  ...flag.readBy({ upgradeChart, withEarlierValues }),
};

export const upgrade = command({
  usage: '[RELEASE] [CHART]',
  summary: 'change a release: other values, or another version of its chart',
  count: [2, 2],
  flags: upgradeFlags,
  async run(call, { output, install, checkFlags, show, installChart, installableChart, givenValues, upgradeChart }) {
    const { args } = call;
    const [name = '', chartName = ''] = args;
    const say = (line: string) => (output === 'table' ? call.print(line) : undefined);
    checkFlags();
    const history = await historyOf(await call.cluster(), name);
    if (install && (history.at(-1)?.info.status ?? 'uninstalled') === 'uninstalled') {
      await say(`Release "${name}" does not exist. Installing it now.`);
      return show(call, await installChart(call, name, chartName, true));
    }
    const [chart, values] = [await installableChart(call, chartName), await givenValues(call)];
    const release = await upgradeChart(call, history, chart, values).catch(failWith('UPGRADE FAILED'));
    await say(`Release "${name}" has been upgraded. Happy Helming!`);
    await show(call, release);
  },
});

function checkFlags({ output, 'hide-secret': hideSecret, mannerOf }: SharedCall['flags']): void {
  checkFormat(output);
  if (hideSecret && !mannerOf().isDryRun) fail('hiding Kubernetes secrets requires a dry-run mode');
}

async function installChart(
  {
    'dry-run': dryRun,
    renderChoices,
    'skip-crds': skipCrds,
    'hide-secret': hideSecret,
    'create-namespace': createNamespace,
    mannerOf,
    installableChart,
    givenValues,
    valueSources,
    labelsOf,
  }: SharedCall['flags'],
  call: SharedCall,
  name: string,
  chartName: string,
  replaces: boolean,
): Promise<Release> {
  const manner = mannerOf();
  const [chart, values] = [await installableChart(call, chartName), await givenValues(call)];
  const cluster = manner.isDryRun && dryRun !== 'server' ? undefined : await call.cluster();
  checkNameForm(name);
  const replaced = cluster && !manner.isDryRun ? await checkName(cluster, name, replaces) : undefined;
  const namespace = await call.namespace();
  if (cluster && !manner.isDryRun && !skipCrds) {
    const resolved = resolveDependencies(chart, values, () => undefined); // rendering will warn
    const crds = crdsOf(resolved, chart.metadata.name);
    await installDefinitions(cluster, crds, manner.isServerSide ?? true);
  }
  const given = {
    ...renderChoices(),
    release: { name, namespace },
    values,
    ...(cluster && { capabilities: await capabilitiesOf(cluster) }),
  };
  const rendered = await renderWith(call, given, cluster, (options) => renderChart(chart, options));
  if (cluster) await checkForLab(cluster, rendered, manner);
  const release = pendingRevision(
    {
      ...given.release,
      version: (replaced?.version ?? 0) + 1,
      rendered,
      values,
      values_files: await valuesFilesOf(call, cluster, chartName),
      hidesSecrets: hideSecret,
      now: call.now(),
      labels: labelsOf({}),
    },
    manner,
  );
  if (cluster)
    await installRelease(cluster, release, manner, { createsNamespace: createNamespace, replaced }).finally(() =>
      recordRelease(cluster, release, { ...valueSources(), chartName }),
    );
  return release;
}

async function upgradeChart(
  {
    renderChoices,
    'dry-run': dryRun,
    'hide-secret': hideSecret,
    mannerOf,
    withEarlierValues,
    valueSources,
    labelsOf,
  }: FlagValues<typeof upgradeFlags>,
  call: Call<typeof upgradeFlags>,
  history: readonly Release[],
  loaded: Chart,
  newValues: Values,
): Promise<Release> {
  const manner = mannerOf();
  const cluster = await call.cluster();
  const base = baseOfUpgrade(call.args[0] ?? '', history);
  const last = history.at(-1) ?? base;
  const { name, namespace } = base;
  const { chart, values, keepsValues } = withEarlierValues(base, loaded, newValues);
  const given = {
    ...renderChoices(),
    release: { name, namespace, revision: last.version + 1, isUpgrade: true },
    values,
    capabilities: await capabilitiesOf(cluster),
  };
  const asked = manner.isDryRun && dryRun !== 'server' ? undefined : cluster;
  const rendered = await renderWith(call, given, asked, (options) => renderChart(chart, options));
  await checkForLab(cluster, rendered, manner);
  const release = pendingRevision(
    {
      name,
      namespace,
      version: given.release.revision,
      rendered,
      values,
      values_files: await valuesFilesOf(call, cluster, call.args[1] ?? '', keepsValues ? base.values_files : undefined),
      hidesSecrets: hideSecret,
      now: call.now(),
      labels: labelsOf(last.labels),
      earlier: { base, last },
    },
    manner,
  );
  const command = { ...valueSources(), chartName: call.args[1] ?? '' };
  await upgradeRelease(cluster, base, release, manner).finally(() => recordRelease(cluster, release, command));
  return release;
}

/** Without a flag, the earlier values stay only if no new one is given. Helm: Upgrade.reuseValues. */
function withEarlierValues(
  {
    'reset-values': resetValues,
    'reuse-values': reuseValues,
    'reset-then-reuse-values': resetThenReuseValues,
  }: Call<typeof upgradeFlags>['flags'],
  base: Release,
  chart: Chart,
  values: Values,
) {
  const earlier = (base.config ?? {}) as Values;
  const both = () => fillTable(values, earlier, '', { keepsNulls: false, warn: () => undefined });
  if (resetValues) return { chart, values, keepsValues: false };
  if (reuseValues)
    return { chart: { ...chart, values: computedValues(base) as Values }, values: both(), keepsValues: true };
  const keepsValues = resetThenReuseValues || Object.keys(values).length === 0;
  return { chart, values: keepsValues ? both() : values, keepsValues };
}

/** What a release in the lab stores of `-f`, after the files whose values it reuses. */
async function valuesFilesOf(
  { machine: { files }, flags }: SharedCall,
  cluster: Cluster | undefined,
  chartName: string,
  reused: Release['values_files'] = [],
): Promise<Release['values_files']> {
  if (cluster?.config.isLab !== true) return undefined;
  const paths: string[] = [];
  for (const path of flags.values) if ((await files.stat(path))?.sizeBytes) paths.push(path); // a pipe is read only once
  const given = await readValuesFiles(files, chartName, paths);
  const all = [...reused.filter((old) => !given.some(({ name }) => name === old.name)), ...given];
  return all.length === 0 ? undefined : all;
}

/** The value null removes a label. */
function labelsOf({ labels }: SharedCall['flags'], earlier: Release['labels']): Release['labels'] {
  const given = labels.map((text) => {
    const [, key = '', value = ''] = /^([^=]+)=(.*)$/.exec(text) ?? fail(`${text} must be formatted as key=value`);
    if (systemLabels.includes(key))
      fail(`user supplied labels contains system reserved label name. System labels: [${systemLabels.join(' ')}]`);
    return [key, value] as const;
  });
  return Object.fromEntries(
    [...new Map([...Object.entries(earlier), ...given])].filter(([, value]) => value !== 'null'),
  );
}

function show(
  { debug, 'hide-notes': hideNotes, printAs }: SharedCall['flags'],
  call: SharedCall,
  release: Release,
): Promise<void> {
  const { labels: _, values_files: __, as_rendered: ___, ...data } = release;
  const parts = { showsValues: debug, hidesNotes: hideNotes };
  return printAs(call, data, () => statusText(release, parts));
}
