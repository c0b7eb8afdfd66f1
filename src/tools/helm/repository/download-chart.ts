/** Downloads the chart of an index's entry. Helm: pkg/downloader, ChartDownloader; OCI: distribution-spec. */
import { decodeText, message } from '../../../base/index.ts';
import type { Machine } from '../../shared/index.ts';
import { chartLimits } from '../chart/archive.ts';
import { fail } from '../errors.ts';
import { chartLayerOf, digestOf, manifestType, referenceOf, tagOf } from '../registry/registry.ts';
import type { IndexEntry } from './chart-index.ts';
import { fetchAny, fetchOk, resolveUrl } from './repository-client.ts';
import type { Repository } from './saved-repositories.ts';

const documentBytesMax = 4 * 1024 ** 2;

/** Gets the archive from the first address of an entry. `isPlainHttp`: a registry that it names speaks no TLS. */
export async function downloadEntry(
  machine: Machine,
  repository: Repository,
  { name, version, urls: [first] }: IndexEntry,
  isPlainHttp: boolean,
): Promise<Uint8Array> {
  const url = resolveUrl(repository.url, first || fail(`chart "${name}" has no downloadable URLs`));
  if (url.startsWith('oci://')) return pullPublicChart(machine, repository, { url, version, isPlainHttp });
  return downloadArchive(machine, repository, url);
}

/** Gets a .tgz by its address. */
export async function downloadArchive(machine: Machine, repository: Repository, url: string): Promise<Uint8Array> {
  const headers = { accept: 'application/gzip,application/octet-stream' };
  const { bytes } = await fetchOk(machine, repository, { url, headers, bytesMax: chartLimits.chartBytes });
  return bytes;
}

/** Bitnami's index names a registry for each chart. Only here does oci:// mean that registry, and not the lab's. */
async function pullPublicChart(
  machine: Machine,
  repository: Repository,
  { url, version, isPlainHttp }: { readonly url: string; readonly version: string; readonly isPlainHttp: boolean },
): Promise<Uint8Array> {
  const reference = referenceOf(url);
  const tag = tagOf(reference.version || version);
  const base = `${isPlainHttp ? 'http' : 'https'}://${reference.repository.replace('/', '/v2/')}`;
  const request = { url: `${base}/manifests/${tag}`, headers: { accept: manifestType }, bytesMax: documentBytesMax };
  const first = await fetchAny(machine, repository, request);
  const login = first.status === 401 ? await tokenFor(machine, repository, first.headers['www-authenticate']) : {};
  const headers = { ...request.headers, ...login };
  const manifest = first.status === 200 ? first : await fetchOk(machine, repository, { ...request, headers });
  const { digest } = chartLayerOf(manifest.bytes);
  const blob = { url: `${base}/blobs/${digest}`, headers: login, bytesMax: chartLimits.chartBytes };
  const { bytes } = await fetchOk(machine, repository, blob);
  if (digestOf(bytes) !== digest) fail(`${url}: mismatched digest`, message('The download is damaged. Try again.'));
  return bytes;
}

/** Registries want a token also for public charts. Returns its header, or none if the challenge names no server. */
async function tokenFor(machine: Machine, repository: Repository, challenge = ''): Promise<Record<string, string>> {
  const field = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(challenge)?.[1] ?? '';
  if (!/^bearer /i.test(challenge) || !URL.canParse(field('realm'))) return {};
  const address = new URL(field('realm'));
  for (const name of ['service', 'scope']) address.searchParams.set(name, field(name));
  const { bytes } = await fetchOk(machine, repository, { url: address.href, bytesMax: documentBytesMax });
  const token = /"(?:access_)?token"\s*:\s*"([\w.~+/=-]+)"/.exec(decodeText(bytes))?.[1];
  return { authorization: `Bearer ${token ?? fail(`${address.origin} has sent no token`)}` };
}
