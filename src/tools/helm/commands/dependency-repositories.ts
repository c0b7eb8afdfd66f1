import type { Message } from '../../../base/index.ts';
import { flag, type FlagValues, type Machine } from '../../shared/index.ts';
import type { Chart, Dependency } from '../chart/chart.ts';
import { fail, failWith, hintOf } from '../errors.ts';
import { pullFromLabOrServer } from '../registry/choose-registry.ts';
import { type ChartIndex, findVersion, type IndexEntry } from '../repository/chart-index.ts';
import { downloadEntry } from '../repository/download-chart.ts';
import { fetchNewIndex } from '../repository/repository-client.ts';
import { readRepositories, readSavedIndex, type Repository } from '../repository/saved-repositories.ts';
import type { Call } from './command.ts';
import { registryFlags } from './find-chart.ts';
import { updateRepositories } from './repo.ts';

/** The flags for downloading dependencies. */
export const downloadFlags = { ...registryFlags, ...flag.readBy({ findInRepositories, openRepositories }) };

/** A command that gets dependencies. */
export type DependencyCall = Pick<Call, 'machine' | 'now' | 'print' | 'tell'>;

/** For each dependency that is in a repository or a registry, the function that downloads it. */
export type Downloads = ReadonlyMap<Dependency, () => Promise<Uint8Array>>;

const isInRepository = ({ repository }: Dependency): boolean => !/^(file:\/\/|oci:\/\/|$)/.test(repository);
const withoutSlash = (url: string): string => url.replace(/\/$/, '');

function failForMissing(names: string, what: string): never {
  return fail(`no repository definition for ${names}. Please add ${what} via 'helm repo add'`);
}

/** Replaces `@name` and `alias:name` with the address of that repository, which is what Chart.lock has. */
export async function withAddresses(machine: Machine, chart: Chart): Promise<Chart> {
  const { dependencies: all = [] } = chart.metadata;
  if (!all.some(isInRepository)) return chart;
  const saved = await readRepositories(machine);
  const dependencies = all.map((dependency) => {
    const alias = /^(?:@|alias:)(.*)/.exec(dependency.repository)?.[1];
    if (alias === undefined) return dependency;
    const { url } = saved.find(({ name }) => name === alias) ?? failForMissing(dependency.repository, 'them');
    return { ...dependency, repository: url };
  });
  return { ...chart, metadata: { ...chart.metadata, dependencies } };
}

/**
 * Gets the indexes that the dependencies need, and finds a version of each. `mustBeAdded`: rejects for a repository that
 * the user has not added.
 */
async function findInRepositories(
  { 'plain-http': plainHttp, openRepositories, repositoryOfFlags }: FlagValues<typeof downloadFlags>,
  call: DependencyCall,
  all: readonly Dependency[],
  mustBeAdded: boolean,
): Promise<Downloads> {
  const { machine } = call;
  const wanted = all.filter(isInRepository);
  const sources = await openRepositories(call, [...new Set(wanted.map(({ repository }) => repository))], mustBeAdded);
  const downloads = new Map<Dependency, () => Promise<Uint8Array>>();
  for (const [url, { repository, index }] of sources)
    for (const dependency of wanted.filter((each) => each.repository === url)) {
      const entry = entryOf(index, dependency);
      const problem = failWith(`could not download ${entry.name} ${entry.version}`);
      downloads.set(dependency, () => downloadEntry(machine, repository, entry, plainHttp).catch(problem));
    }
  for (const dependency of all.filter(({ repository }) => repository.startsWith('oci://')))
    downloads.set(dependency, async () => {
      const address = `${withoutSlash(dependency.repository)}/${dependency.name}`;
      const access = { repository: repositoryOfFlags(machine, address), isPlainHttp: plainHttp };
      const problem = failWith(`could not download ${address}`);
      const { archive, report } = await pullFromLabOrServer(machine, dependency.version ?? '', access).catch(problem);
      await call.tell(report);
      return archive;
    });
  return downloads;
}

async function openRepositories(
  {
    'skip-refresh': skipRefresh,
    repositoryOfFlags,
  }: FlagValues<typeof downloadFlags> & { readonly 'skip-refresh'?: boolean },
  call: DependencyCall,
  urls: readonly string[],
  mustBeAdded: boolean,
) {
  const { machine, print } = call;
  const sources = new Map<string, { readonly repository: Repository; readonly index: ChartIndex }>();
  const saved = urls.length === 0 ? [] : await readRepositories(machine);
  const savedAt = (url: string) => saved.find((each) => withoutSlash(each.url) === withoutSlash(url));
  const unmanaged = urls.filter((url) => savedAt(url) === undefined);
  if (unmanaged.length > 0 && mustBeAdded) failForMissing(unmanaged.join(', '), 'the missing repos');
  if (unmanaged.length > 0) await print('Getting updates for unmanaged Helm repositories...');
  for (const url of unmanaged) {
    const repository = repositoryOfFlags(machine, url);
    sources.set(url, { repository, index: await fetchNewIndex(machine, repository) });
    await print(`...Successfully got an update from the "${url}" chart repository`);
  }
  const used = saved.filter((each) => urls.some((url) => savedAt(url) === each));
  // A failure has been printed, and the saved index may still do.
  if (used.length > 0 && skipRefresh !== true) await updateRepositories(call, used).catch(() => undefined);
  for (const url of urls) {
    const known = savedAt(url);
    if (known === undefined) continue;
    const repository = repositoryOfFlags(machine, url, known);
    sources.set(url, { repository, index: await readSavedIndex(machine, known.name) });
  }
  return sources;
}

function entryOf(index: ChartIndex, { name, repository, version = '' }: Dependency): IndexEntry {
  if (!index.has(name)) fail(`${name} chart not found in repo ${repository}`);
  try {
    return findVersion(index, name, version);
  } catch (error) {
    return failForVersion({ name, repository, version }, hintOf(error));
  }
}

/** Throws Helm's error for a dependency that has no version in its range. */
export function failForVersion({ name, repository, version = '' }: Dependency, hint?: Message): never {
  return fail(
    `can't get a valid version for 1 subchart(s): "${name}" (repository "${repository}", version "${version}"). Make sure a matching chart version exists in the repo, or change the version constraint in Chart.yaml`,
    hint,
  );
}
