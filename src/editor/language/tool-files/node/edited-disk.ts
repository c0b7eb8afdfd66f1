import path from 'node:path';
import { withTexts } from '../../../../project/index.ts';
import { createNodeFiles, type Files } from '../../../../tools/shared/index.ts';

const fileMebibytesMax = 8;

/** What a tool reads for the editor. */
export interface EditedDisk {
  readonly files: Files;
  /** True once a file was refused that the tool would read in a terminal. */
  readonly hasRefused: boolean;
}

/** The disk with the texts of the open files, which are given by path. It refuses huge files and other drives. */
export async function openEditedDisk(folder: string, texts: ReadonlyMap<string, string>): Promise<EditedDisk> {
  const disk = createNodeFiles(folder);
  let hasRefused = false;
  const refuse = (message: string): never => {
    hasRefused = true;
    throw new Error(message);
  };
  const rootOf = (file: string): string => path.parse(disk.resolve(file)).root.toLowerCase();
  const roots = [rootOf(folder), rootOf(await disk.realPath(folder).catch(() => folder))];
  // On Windows, even looking at \\host\share opens a connection.
  const local = (file: string): string => (roots.includes(rootOf(file)) ? file : refuse(`${file} is on another drive`));
  const limited: Files = {
    ...disk,
    realPath: async (file) => disk.realPath(local(file)),
    stat: async (file) => disk.stat(local(file)),
    list: async (file) => disk.list(local(file)),
    async read(file) {
      const facts = await limited.stat(file);
      if (facts === undefined || facts.isFolder) return disk.read(file); // rejects with Go's words
      if (facts.sizeBytes > fileMebibytesMax * 2 ** 20) refuse(`${file} is larger than ${fileMebibytesMax} MiB`);
      // Pipes and devices have no size, and reading them may never end.
      return facts.sizeBytes === 0 ? new Uint8Array() : disk.read(file);
    },
  };
  return {
    files: withTexts(limited, new Map([...texts].filter(([file]) => roots.includes(rootOf(file))))),
    get hasRefused() {
      return hasRefused;
    },
  };
}
