/** Helm: pkg/downloader/manager.go, internal/resolver. */
import { toYaml } from '../../../formats/index.ts';
import { flag, type FlagValues, type Machine } from '../../shared/index.ts';
import type { Chart, Dependency } from '../chart/chart.ts';
import { explained } from '../chart/chart-error.ts';
import { loadChart } from '../chart/load.ts';
import { isInRange, parseRange } from '../chart/semver.ts';
import { fail } from '../errors.ts';
import { nodeChartHost } from '../node/chart-host.ts';
import { lockDigest, lockedDependencies } from '../repository/chart-lock.ts';
import { archiveName, loadChartAt, packChart, writeAnew } from './chart-files.ts';
import { command } from './command.ts';
import {
  type DependencyCall,
  downloadFlags,
  type Downloads,
  failForVersion,
  withAddresses,
} from './dependency-repositories.ts';
import { tableOf } from './output.ts';

/** The flags of commands that update dependencies. */
export const updateFlags = { ...downloadFlags, ...flag.readBy({ updateDependencies }) };

const flags = {
  ...updateFlags,
  'skip-refresh': flag.boolean('do not download the indexes of your repositories again'),
};

export const dependencyUpdate = command({
  aliases: ['up'],
  usage: 'CHART',
  summary: 'put the dependencies of Chart.yaml into charts/, and write Chart.lock',
  count: [0, 1],
  flags,
  run: (call, { updateDependencies }) => updateDependencies(call, call.args[0] ?? '.'),
});

export const dependencyBuild = command({
  usage: 'CHART',
  summary: 'put the versions of Chart.lock into charts/',
  count: [0, 1],
  flags,
  async run(call, { updateDependencies, findInRepositories }) {
    const [folder = '.'] = call.args;
    const chart = await loadChartAt(call.machine.files, folder);
    if (chart.lock === undefined) return updateDependencies(call, folder);
    const locked = lockedDependencies(await withAddresses(call.machine, chart)) ?? [];
    await fetchAll(call, folder, chart, locked, await findInRepositories(call, locked, true));
  },
});

export const dependencyList = command({
  aliases: ['ls'],
  usage: 'CHART',
  summary: 'list the dependencies, and whether they are in charts/',
  count: [0, 1],
  async run({ args: [folder = '.'], machine: { files }, print }) {
    const { metadata, subcharts } = await loadChartAt(files, folder);
    if (metadata.dependencies === undefined)
      return print(`WARNING: no dependencies at ${files.join(folder, 'charts')}`);
    const rows = metadata.dependencies.map(({ name, version = '', repository }) => {
      const found = subcharts.filter((one) => one.metadata.name === name);
      const fitting = found.find((one) => isInRange(version, one.metadata.version));
      const state = fitting?.folder.endsWith('.tgz/') ? 'ok' : 'unpacked';
      return [name, version, repository, fitting ? state : found.length > 0 ? 'wrong version' : 'missing'];
    });
    await print(tableOf([['NAME', 'VERSION', 'REPOSITORY', 'STATUS'], ...rows]));
  },
});

/** Gets the newest versions that Chart.yaml allows. */
async function updateDependencies(
  { findInRepositories }: FlagValues<typeof updateFlags>,
  desk: DependencyCall,
  folder: string,
): Promise<void> {
  const { files } = desk.machine;
  const chart = await withAddresses(desk.machine, await loadChartAt(files, folder));
  if (chart.metadata.dependencies === undefined) return;
  // Without a version, a registry gives the newest.
  for (const { name, version = '', repository } of chart.metadata.dependencies)
    if (version !== '' || !repository.startsWith('oci://'))
      explained(`dependency "${name}" has an invalid version/constraint format: `, () => parseRange(version));
  const downloads = await findInRepositories(desk, chart.metadata.dependencies, false);
  const dependencies = await fetchAll(desk, folder, chart, chart.metadata.dependencies, downloads);
  const digest = lockDigest(chart, dependencies);
  if (chart.lock?.['digest'] === digest) return;
  const name = chart.metadata.apiVersion === 'v1' ? 'requirements.lock' : 'Chart.lock';
  await writeAnew(files, files.join(folder, name), toYaml({ dependencies, digest, generated: desk.now() }));
}

/** Writes nothing before it has all of them, and deletes old archives last. Resolves with their exact versions. */
async function fetchAll(
  desk: DependencyCall,
  folder: string,
  chart: Chart,
  wanted: readonly Dependency[],
  downloads: Downloads,
) {
  const { files } = desk.machine;
  const charts = files.join(folder, 'charts');
  if ((await files.linkTarget(charts)) !== undefined) fail(`${charts} is a link`);
  await desk.print(`Saving ${wanted.length} charts`);
  const archives = new Map<string, Uint8Array>();
  const locked: Dependency[] = [];
  for (const dependency of wanted) {
    const { name, repository, version = '' } = dependency;
    const archive = await archiveOf(desk, folder, dependency, downloads);
    const subchart = archive && loadChart(archive, nodeChartHost);
    if (archive && subchart) archives.set(archiveName(subchart), archive);
    locked.push({ name, version: subchart?.metadata.version ?? version, repository });
  }
  for (const [name, archive] of archives)
    await writeAnew(files, files.join(charts, name), archive, { replacesReadOnly: true });
  // On Windows and macOS, a name that differs only in case is the same file.
  const written = new Set([...archives.keys()].map((name) => `charts/${name}/`.toLowerCase()));
  await desk.print('Deleting outdated charts');
  for (const { folder: place, metadata } of chart.subcharts) {
    const isByHand = wanted.some(({ name, repository }) => name === metadata.name && repository === '');
    if (place.endsWith('.tgz/') && !isByHand && !written.has(place.toLowerCase()))
      await files.remove(files.join(folder, place.slice(0, -1)));
  }
  return locked;
}

/** Undefined for a dependency without a repository: the user has put it into charts/. */
async function archiveOf(
  { machine, print }: DependencyCall,
  folder: string,
  dependency: Dependency,
  downloads: Downloads,
) {
  const { name, repository } = dependency;
  if (repository === '') {
    await print(`Dependency ${name} did not declare a repository. Assuming it exists in the charts directory`);
    return undefined;
  }
  if (repository.startsWith('file://')) return packLocal(machine, folder, dependency);
  await print(`Downloading ${name} from repo ${repository}`);
  return downloads.get(dependency)?.();
}

async function packLocal({ files, clock }: Machine, folder: string, { name, repository, version = '' }: Dependency) {
  const path = files.resolve(folder, repository.slice('file://'.length));
  if ((await files.stat(path))?.isFolder !== true) fail(`directory ${path} not found`);
  const chart = await loadChartAt(files, path);
  if (!isInRange(version, chart.metadata.version)) failForVersion({ name, repository, version });
  return packChart(chart, clock.nowMs());
}
