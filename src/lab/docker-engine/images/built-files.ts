import type { FileNode, FolderNode } from '../../../linux/kernel/index.ts';

/** The search stops after so many entries of folders. */
const entriesMax = 2_000;
/** What package managers and tools write. */
const toolFolder =
  /^\/(s?bin|lib|tmp|var\/(lib|cache|log)|usr\/(s?bin|lib|local\/lib))$|\/(node_modules|site-packages|__pycache__|\.(git|npm|cache)|\.?venv)$/;

/** Lists the files that a build has added to its base image, the shallowest first. */
export function listBuiltFiles(root: FolderNode, isBuilt: (node: FileNode | FolderNode) => boolean): readonly string[] {
  const files: string[] = [];
  const folders = new Map<string, FolderNode>([['', root]]);
  let entryCount = 0;
  for (const [folder, { entries }] of folders)
    for (const name of entries.keys()) {
      if (++entryCount > entriesMax) return files;
      const node = entries.get(name);
      const path = `${folder}/${name}`;
      if (node?.kind === 'file' && isBuilt(node)) files.push(path);
      else if (node?.kind === 'folder' && isBuilt(node) && !toolFolder.test(path)) folders.set(path, node);
    }
  return files;
}
