import { flag } from '../../shared/index.ts';
import type { Chart } from '../chart/chart.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { loadChart } from '../chart/load.ts';
import { fail } from '../errors.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import { pullChart, referenceOf } from '../registry/registry.ts';
import { loadChartAt } from './chart-files.ts';
import type { Call } from './command.ts';

/** The lab's registry takes any login, and always speaks TLS. */
export const registryFlags = {
  'insecure-skip-tls-verify': flag.boolean('has no effect in the lab'),
  password: flag.text('has no effect in the lab'),
  'plain-http': flag.boolean('has no effect in the lab'),
  username: flag.text('has no effect in the lab'),
};

export const sourceFlags = {
  ...registryFlags,
  devel: flag.boolean('also take prereleases from the registry'),
  repo: flag.text('', { hidden: true }),
  version: flag.text('the version in the registry, or a range such as ^1.2 (default: the newest)'),
};

/** Why there are no chart repositories, and what to do. */
export const repositoryHint = `The lab is offline, so its helm has no chart repositories. It installs a folder (./mine), a .tgz that you
have downloaded, or a chart that you have pushed to oci://. 'helm create mine' starts a chart.
For repositories, install the real helm. The terminal "Drydock" then uses it for the lab.`;

/** Loads the chart that an argument names: a folder, an archive, or oci://…. */
export async function findChart(call: Call<typeof sourceFlags>, name: string): Promise<Chart> {
  const { files } = call.machine;
  if (call.flags.repo === '' && (await files.stat(name)) !== undefined) return loadChartAt(files, name);
  if (files.isAbsolute(name) || name.startsWith('.')) fail(`path ${JSON.stringify(name)} not found`);
  return loadChart(await download(call, name), nodeChartHost);
}

/** The archive of a chart in the registry. */
export async function download({ machine, flags, tell }: Call<typeof sourceFlags>, name: string): Promise<Uint8Array> {
  if (flags.repo !== '' || /^https?:/.test(name)) fail(`can't download ${flags.repo || name}`, repositoryHint);
  if (!name.includes('/'))
    fail(
      `non-absolute URLs should be in form of repo_name/path_to_chart, got: ${name}`,
      `There is no folder or file ${name} here. The name of the release comes first, then the chart.`,
    );
  if (!name.startsWith('oci://')) fail(`repo ${name.split('/')[0]} not found`, repositoryHint);
  const range = flags.version || (flags.devel ? '>0.0.0-0' : '');
  const { archive, report } = await pullChart(machine, referenceOf(name), range);
  await tell(report);
  return archive;
}

/** Throws if Chart.yaml is of a format that Helm does not know. */
export function checkApiVersion({ metadata: { apiVersion } }: Chart): void {
  if (apiVersion !== 'v1' && apiVersion !== 'v2')
    fail('unsupported chart version', `Chart.yaml has "apiVersion: ${apiVersion}". Write "apiVersion: v2".`);
}

/** Throws if a dependency is not in charts/. `words` come before Helm's own. */
export function checkDependencies(chart: Chart, words = ''): void {
  const missing = missingDependencies(chart);
  if (missing.length > 0) fail(`${words}found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
}
