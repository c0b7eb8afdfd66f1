import type { PromiseFsClient } from 'isomorphic-git';

/** As much of a file system as a fetch needs. It is in memory, so no name from a server becomes a path on the disk. */
export function createMemoryFs(): PromiseFsClient {
  const files = new Map<string, Buffer>();
  const missing = (path: string): Promise<never> =>
    Promise.reject(Object.assign(new Error(`${path}: no such file or directory`), { code: 'ENOENT' }));
  const readdir = async (folder: string): Promise<string[]> => {
    const below = [...files.keys()].filter((path) => path.startsWith(`${folder}/`));
    return [...new Set(below.flatMap((path) => path.slice(folder.length + 1).split('/', 1)))];
  };
  const stat = async (path: string): Promise<object> =>
    files.has(path) || (await readdir(path)).length > 0
      ? { isFile: () => files.has(path), isDirectory: () => !files.has(path) }
      : missing(path);
  return {
    promises: {
      async readFile(path: string, options?: string | { readonly encoding?: string }) {
        const content = files.get(path) ?? (await missing(path));
        return typeof options === 'string' || options?.encoding ? content.toString() : content;
      },
      writeFile: async (path: string, content: Uint8Array | string) => void files.set(path, Buffer.from(content)),
      unlink: async (path: string) => void files.delete(path),
      mkdir: async () => undefined,
      rmdir: async () => undefined,
      readdir,
      stat,
      lstat: stat,
      readlink: missing,
      symlink: missing,
    },
  };
}
