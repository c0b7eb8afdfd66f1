import { listOf } from '../../base/index.ts';
import {
  parseProjectSource,
  type ProjectSource,
  ProtocolError,
  valuesFilesOf,
  withoutValues,
  withPaths,
} from '../../formats/messages/index.ts';
import type { Files } from '../../tools/shared/index.ts';
import { isSamePath, relativePath } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import type { RunMemory } from '../clusters/run-memory.ts';
import { isSameSource } from '../sources/source-identity.ts';
import { type Candidates, setsBeside } from './candidates.ts';

const topic = 'sources';

/** Stores the answer for a folder. */
export function rememberSources(
  { files, memory }: { readonly files: Files; readonly memory: RunMemory },
  folder: string,
  sources: readonly ProjectSource[],
): Promise<void> {
  const stored = sources.map((source) => withPaths(withoutValues(source), (path) => relativePath(files, folder, path)));
  return memory.write(folder, topic, stored);
}

/** The answer for a folder as it was given. Empty if there is none, or if it has an unknown form. */
export async function recallSources(
  { files, memory }: { readonly files: Files; readonly memory: RunMemory },
  folder: string,
): Promise<readonly ProjectSource[]> {
  const stored = listOf(await memory.read(folder, topic));
  try {
    return stored.map((source) => withPaths(parseProjectSource(source), (path) => files.resolve(folder, path)));
  } catch (error) {
    if (error instanceof ProtocolError) return [];
    throw error;
  }
}

/** A remembered source as it is today: a set of manifests has its present files. Undefined if it is gone. */
export async function refreshSource(
  files: Files,
  listed: ProjectFiles,
  candidates: Candidates,
  source: ProjectSource,
): Promise<ProjectSource | undefined> {
  const existing = async (paths: readonly string[]): Promise<readonly string[]> => {
    const facts = await Promise.all(paths.map((path) => files.stat(path)));
    return paths.filter((_, at) => facts[at] !== undefined);
  };
  if (source.type === 'manifests') {
    const left = await existing(source.files);
    const isIt = (each: ProjectSource): boolean => isSameSource(each, { ...source, files: left });
    const [today, other] = (candidates.all.some(isIt) ? candidates.all : setsBeside(listed, candidates)).filter(isIt);
    // Two sets: alternatives have appeared among its files.
    return today === undefined || other !== undefined ? undefined : { ...today, namespace: source.namespace };
  }
  const wanted = source.type === 'chart' ? 'chart' : 'kustomize';
  const valuesFiles = valuesFilesOf(source);
  const isThere = listed.files.some(({ type, folder }) => type === wanted && isSamePath(folder, source.folder));
  return isThere && (await existing(valuesFiles)).length === valuesFiles.length ? source : undefined;
}
