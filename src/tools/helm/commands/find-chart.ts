import { closest, message, messageOf } from '../../../base/index.ts';
import { flag } from '../../shared/index.ts';
import type { Chart } from '../chart/chart.ts';
import { missingDependencies } from '../chart/dependencies.ts';
import { loadChart } from '../chart/load.ts';
import { fail, hintOf } from '../errors.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import { pullFromLabOrServer } from '../registry/choose-registry.ts';
import { type ChartIndex, findVersion, type IndexEntry } from '../repository/chart-index.ts';
import { downloadArchive, downloadEntry } from '../repository/download-chart.ts';
import { fetchNewIndex } from '../repository/repository-client.ts';
import { readRepositories, readSavedIndex } from '../repository/saved-repositories.ts';
import { loadChartAt } from './chart-files.ts';
import type { Call } from './command.ts';
import { accessFlags } from './repository-flags.ts';

/** For commands that may reach a repository or a registry. */
export const registryFlags = {
  ...accessFlags,
  'plain-http': flag.boolean('use no TLS for a registry'),
};

export const sourceFlags = {
  ...registryFlags,
  devel: flag.boolean('also take prereleases'),
  repo: flag.text('the address of a repository that has the chart'),
  version: flag.text('the version of the chart, or a range such as ^1.2 (default: the newest)'),
  ...flag.readBy({ findChart, download, fromSaved, fromAddress }),
};

type SourceCall = Call<typeof sourceFlags>;

/** Loads the chart that an argument names: a folder, an archive, REPO/CHART, or an address. */
async function findChart({ repo, download }: SourceCall['flags'], call: SourceCall, name: string): Promise<Chart> {
  const { files } = call.machine;
  if (repo === '' && (await files.stat(name)) !== undefined) return loadChartAt(files, name);
  if (files.isAbsolute(name) || name.startsWith('.')) fail(`path ${JSON.stringify(name)} not found`);
  return loadChart(await download(call, name), nodeChartHost);
}

/** The archive of a chart in a repository, at an address, or in a registry. */
async function download(
  { version, devel, repo, 'plain-http': isPlainHttp, fromAddress, repositoryOfFlags, fromSaved }: SourceCall['flags'],
  call: SourceCall,
  name: string,
): Promise<Uint8Array> {
  const { machine } = call;
  const range = version || (devel ? '>0.0.0-0' : '');
  if (repo !== '') return fromAddress(call, name, range);
  if (name.startsWith('oci://')) {
    const repository = repositoryOfFlags(machine, name);
    const { archive, report } = await pullFromLabOrServer(machine, range, { repository, isPlainHttp });
    await call.tell(report);
    return archive;
  }
  if (/^https?:\/\//.test(name)) {
    const saved = (await readRepositories(machine)).find(({ url }) => name.startsWith(url.replace(/\/?$/, '/')));
    return downloadArchive(machine, repositoryOfFlags(machine, name, saved), name);
  }
  if (name.includes('/')) return fromSaved(call, name, range);
  return fail(
    `non-absolute URLs should be in form of repo_name/path_to_chart, got: ${name}`,
    message('There is no folder or file {0} here. The name of the release comes first, then the chart.', name),
  );
}

/** For REPO/CHART. It uses the saved index. */
async function fromSaved(
  { 'plain-http': plainHttp, repositoryOfFlags }: SourceCall['flags'],
  { machine }: SourceCall,
  both: string,
  range: string,
): Promise<Uint8Array> {
  const [repositoryName, name] = [both.slice(0, both.indexOf('/')), both.slice(both.indexOf('/') + 1)];
  const saved =
    (await readRepositories(machine)).find((each) => each.name === repositoryName) ??
    fail(
      `repo ${repositoryName} not found`,
      message('There is no folder {0} here either. Add a repository with: helm repo add NAME URL', both),
    );
  const index = await readSavedIndex(machine, repositoryName);
  const missing = `chart "${name}" matching ${range} not found in ${repositoryName} index. (try 'helm repo update')`;
  const entry = entryOf(index, name, range, (reason) => `${missing}: ${reason}`);
  return downloadEntry(machine, repositoryOfFlags(machine, saved.url, saved), entry, plainHttp);
}

/** For --repo. It saves no index. */
async function fromAddress(
  { repo, 'plain-http': plainHttp, repositoryOfFlags }: SourceCall['flags'],
  { machine }: SourceCall,
  name: string,
  range: string,
): Promise<Uint8Array> {
  const repository = repositoryOfFlags(machine, repo);
  const missing = `chart "${name}"${range && ` version "${range}"`} not found in ${repo} repository`;
  const entry = entryOf(await fetchNewIndex(machine, repository), name, range, () => missing);
  return downloadEntry(machine, repository, entry, plainHttp);
}

function entryOf(index: ChartIndex, name: string, range: string, problem: (reason: string) => string): IndexEntry {
  try {
    return findVersion(index, name, range);
  } catch (error) {
    const meant = index.has(name) ? undefined : closest(name, index.keys());
    return fail(problem(messageOf(error)), meant === undefined ? hintOf(error) : message('Did you mean {0}?', meant));
  }
}

/** Throws if Chart.yaml is of a format that Helm does not know. */
export function checkApiVersion({ metadata: { apiVersion } }: Chart): void {
  if (apiVersion !== 'v1' && apiVersion !== 'v2')
    fail('unsupported chart version', message('Chart.yaml has "apiVersion: {0}". Write "apiVersion: v2".', apiVersion));
}

/** Throws if a dependency is not in charts/. `words` come before Helm's own. */
export function checkDependencies(chart: Chart, words = ''): void {
  const missing = missingDependencies(chart);
  if (missing.length > 0) fail(`${words}found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`);
}
