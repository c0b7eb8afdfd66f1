/** Reads the files of an archive from the folders of work, and lists each one that it leaves out. */
import { existsSync } from 'node:fs';
import { lstat, readdir } from 'node:fs/promises';
import path from 'node:path';
import { message, MessageError } from '../../../../base/index.ts';
import { checkpointFile } from '../scene/lesson-files.ts';
import { holdsCredentials, isCredentialPath } from './credentials.ts';
import type { LeftOut } from './left-out.ts';
import { isSafePath, type WorkFile, workBytesMax, workFilesMax, workMegabytesMax } from './work-archive.ts';
import { isUntouched, readSamples, readWorkFile, type WorkFolder } from './work-folders.ts';

/** Programs make these again. */
const installed = /^(?:node_modules|\.?venv|__pycache__|\.cache)$/;

/** A file, or a folder that has nothing in it. */
interface Entry {
  readonly folder: WorkFolder;
  readonly name: string;
  readonly isFolder: boolean;
  readonly sizeBytes: number;
  readonly mode: number;
}

/** Rejects before it reads any file if the work is beyond a limit. */
export async function collectFiles(
  folders: readonly WorkFolder[],
): Promise<{ readonly files: readonly WorkFile[]; readonly leftOut: readonly LeftOut[] }> {
  const leftOut: LeftOut[] = [];
  const entries = await listEntries(folders, leftOut);
  requireRoom(entries);

  const files = new Map<string, WorkFile>();
  for (const { folder, name, isFolder, mode } of entries) {
    const leave = (reason: LeftOut['reason']) => leftOut.push({ reason, path: `${folder.label}/${name}` });
    const key = `${folder.name}/${name}`;
    const content = isFolder ? Buffer.alloc(0) : await readWorkFile(folder, name).catch(() => undefined);
    if (content === undefined) {
      leave('unreadable');
      continue;
    }

    const samples = await readSamples(folder, name);
    const isSample = isUntouched(content, samples) || isInNewRepository(folder, name, entries);
    const comesWithLesson = folder.kind === 'lesson' && isSample && samples.length > 0;
    if (comesWithLesson) continue;
    if (files.has(key)) leave('name');
    else if (mayHoldCredentials(folder) && holdsCredentials(name, content)) leave('credentials');
    else files.set(key, { folder: folder.name, path: name, content, mode, isFolder, isSample });
  }
  return { files: [...files.values()], leftOut };
}

/** A teacher's lesson is meant for others, and may teach with a key. */
const mayHoldCredentials = ({ kind }: WorkFolder): boolean => kind !== 'ownLessons';

/** True for a file of the repository that a lesson has made, until the first `git add`. */
const isInNewRepository = (folder: WorkFolder, name: string, entries: readonly Entry[]): boolean =>
  name.startsWith('files/.git/') && entries.some((one) => one.folder === folder && one.name === 'files/.git/objects');

/** A lesson's kubeconfig and checkpoint, which Drydock writes anew. */
const isDrydocks = ({ kind }: WorkFolder, name: string): boolean =>
  (kind === 'lesson' || kind === 'project') && (name.startsWith('.kubeconfig-') || name.startsWith(checkpointFile));

/** Stops just beyond the limit of files. */
async function listEntries(folders: readonly WorkFolder[], leftOut: LeftOut[]): Promise<readonly Entry[]> {
  const entries: Entry[] = [];
  const roots = new Set(folders.map((folder) => folder.path));

  const visit = async (folder: WorkFolder, name: string): Promise<unknown> => {
    const leave = (reason: LeftOut['reason']) => leftOut.push({ reason, path: `${folder.label}/${name}` });
    const place = path.join(folder.path, name);
    if (entries.length > workFilesMax || roots.has(place) || isDrydocks(folder, name)) return;
    if (!isSafePath(name)) return leave('name');
    if (isCredentialPath(name) && mayHoldCredentials(folder)) return leave('credentials');

    const stats = await lstat(place).catch(() => undefined);
    if (stats === undefined) return leave('unreadable');
    if (stats.isFile()) return entries.push({ folder, name, isFolder: false, sizeBytes: stats.size, mode: stats.mode });
    if (!stats.isDirectory()) return leave('link');
    if (installed.test(path.basename(place)) && !name.includes('.git/')) return leave('installed');

    const names = await readdir(place).catch(() => undefined);
    if (names === undefined) return leave('unreadable');
    if (names.length === 0) entries.push({ folder, name, isFolder: true, sizeBytes: 0, mode: stats.mode });
    for (const below of names.sort()) await visit(folder, `${name}/${below}`);
    return undefined;
  };

  for (const folder of folders.filter((one) => existsSync(one.path)))
    for (const name of (await readdir(folder.path)).sort()) await visit(folder, name);
  return entries;
}

function requireRoom(entries: readonly Entry[]): void {
  const hasTooMany = entries.length > workFilesMax;
  if (!hasTooMany && entries.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) <= workBytesMax) return;

  const weights = new Map<string, number>();
  for (const { folder, name, sizeBytes } of entries) {
    const top = [folder.label, ...name.split('/').slice(0, name.startsWith('files/') ? 2 : 1)].join('/');
    weights.set(top, (weights.get(top) ?? 0) + (hasTooMany ? 1 : sizeBytes));
  }
  const [heaviest = ''] = [...weights].sort((one, other) => other[1] - one[1]).map(([top]) => top);
  throw new MessageError(
    message(
      'Nothing was exported, because your work has over {0} files or {1} MB. The largest part is {2}. Move it away or delete it, and export again.',
      workFilesMax,
      workMegabytesMax,
      heaviest,
    ),
  );
}
