import { type FolderNode, unlessFileError } from '../../../linux/kernel/index.ts';

/** The search stops after so many entries of folders. */
const entriesMax = 1_000;
const pathLengthMax = 200;
/** Folders with many files that tools have written. */
const toolFolder = /^(node_modules|__pycache__|\.git|\.?venv)$/;

/** Lists relative paths of files, the shallowest first. A folder that is not searched ends with a slash. */
export function listFiles(root: FolderNode): readonly string[] {
  const files: string[] = [];
  const folders = new Map<string, FolderNode>([['', root]]);
  let entryCount = 0;
  for (const [folder, { entries }] of folders)
    for (const name of unlessFileError(() => entries.keys()) ?? []) {
      if (++entryCount > entriesMax) return files;
      const node = unlessFileError(() => entries.get(name));
      const path = folder + name;
      if (path.length > pathLengthMax) continue;
      if (node?.kind !== 'folder') files.push(path);
      else if (toolFolder.test(name) || !unlessFileError(() => node.entries.size)) files.push(`${path}/`);
      else folders.set(`${path}/`, node);
    }
  return files;
}
