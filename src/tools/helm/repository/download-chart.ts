/** Downloads the chart of an index's entry. Helm: pkg/downloader, ChartDownloader. */
import type { Machine } from '../../shared/index.ts';
import { chartLimits } from '../chart/archive.ts';
import type { Dependency } from '../chart/chart.ts';
import { fail, failWith } from '../errors.ts';
import { referenceOf } from '../registry/registry.ts';
import { pullFromServer, type RegistryAccess } from '../registry/remote-registry.ts';
import { findVersion, type IndexEntry } from './chart-index.ts';
import { fetchNewIndex, fetchOk, resolveUrl } from './repository-client.ts';
import { type Repository, repositoryAt } from './saved-repositories.ts';

/** Gets the archive from the first address of an entry. `isPlainHttp`: a registry that it names speaks no TLS. */
export async function downloadEntry(
  machine: Machine,
  repository: Repository,
  { name, version, urls: [first] }: IndexEntry,
  isPlainHttp: boolean,
): Promise<Uint8Array> {
  const url = resolveUrl(repository.url, first || fail(`chart "${name}" has no downloadable URLs`));
  if (url.startsWith('oci://')) return pullPublicChart(machine, url, version, { repository, isPlainHttp });
  return downloadArchive(machine, repository, url);
}

/** Gets a .tgz by its address. */
export async function downloadArchive(machine: Machine, repository: Repository, url: string): Promise<Uint8Array> {
  const headers = { accept: 'application/gzip,application/octet-stream' };
  const { bytes } = await fetchOk(machine, repository, { url, headers, bytesMax: chartLimits.chartBytes });
  return bytes;
}

/** Gets a dependency from its public server. It uses no saved repository, and not the lab's registry. */
export function downloadDependency(machine: Machine, dependency: Dependency): Promise<Uint8Array> {
  const { name, version = '' } = dependency;
  const repository = repositoryAt(dependency.repository.replace(/\/$/, ''));
  const archive = repository.url.startsWith('oci://')
    ? pullPublicChart(machine, `${repository.url}/${name}`, version, { repository, isPlainHttp: false })
    : fetchNewIndex(machine, repository).then((index) =>
        downloadEntry(machine, repository, findVersion(index, name, version), false),
      );
  return archive.catch(failWith(`could not download ${name} ${version}`));
}

/** Bitnami's index names a registry for each chart. The lab's registry does not stand in for that one. */
async function pullPublicChart(
  machine: Machine,
  url: string,
  range: string,
  access: RegistryAccess,
): Promise<Uint8Array> {
  return (await pullFromServer(machine, referenceOf(url), range, access)).archive;
}
