import { encodeText, type TarEntry } from '../../../base/index.ts';
import type { Files } from '../../shared/index.ts';
import { fileEntry, folderEntry, type JobContainer } from './job-container.ts';
import { pathInside, resolveIn } from './paths.ts';

const linksMax = 16;

/** The files of a job's container, for one docker command. What it has read once does not change meanwhile. */
export function containerFiles(container: JobContainer, workingFolder: string): Files {
  const entries = new Map<string, TarEntry>();
  const children = new Map<string, Set<string>>();
  const loaded: string[] = [];
  const resolve = (...parts: readonly string[]) => resolveIn(workingFolder, ...parts);
  const entryAt = async (path: string) => {
    if (!loaded.some((folder) => pathInside(folder, path) !== undefined)) {
      loaded.push(path);
      for (const entry of await container.get(path)) {
        const parent = resolveIn(entry.name, '..');
        entries.set(entry.name, entry);
        children.set(parent, (children.get(parent) ?? new Set<string>()).add(pathInside(parent, entry.name) ?? ''));
      }
    }
    return entries.get(path);
  };
  const follow = async (path: string) => {
    let entry = await entryAt(resolve(path));
    for (let count = 0; entry?.type === 'link'; count++)
      entry = count < linksMax ? await entryAt(resolveIn(entry.name, '..', entry.target ?? '')) : undefined;
    return entry;
  };
  const existing = async (verb: string, path: string) => {
    const entry = await follow(path);
    if (entry === undefined) throw new Error(`${verb} ${path}: no such file or directory`);
    return entry;
  };
  const put = async (entry: TarEntry) => {
    await container.put([entry]);
    entries.set(entry.name, entry);
  };
  return {
    resolve,
    join: (...parts) => parts.join('/').replace(/\/+/g, '/'),
    isAbsolute: (path) => path.startsWith('/'),
    read: async (path) => (await existing('open', path)).data,
    realPath: async (path) => (await existing('lstat', path)).name,
    list: async (folder) => [...(children.get((await existing('open', folder)).name) ?? [])].sort(),
    async stat(path) {
      const entry = await follow(path);
      return entry && { ...entry, isFolder: entry.type === 'folder', sizeBytes: entry.data.length };
    },
    async linkTarget(path) {
      const entry = await entryAt(resolve(path));
      return entry?.type === 'link' ? entry.target : undefined;
    },
    write: (path, data, mode) =>
      put({ ...fileEntry(resolve(path), '', mode), data: typeof data === 'string' ? encodeText(data) : data }),
    makeFolder: (folder) => put(folderEntry(resolve(folder))),
    remove: (path) => container.delete([resolve(path)]),
    makeTemporaryFolder: () => Promise.reject(new Error('this command does not work in a workflow')),
  };
}
