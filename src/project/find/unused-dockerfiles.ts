import { listOf } from '../../base/index.ts';
import { guessPairs } from '../images/index.ts';
import { isInFolder, isSamePath, nameOfPath, relativePath } from '../files/paths.ts';
import type { ProjectFile, ProjectFiles } from '../files/project-files.ts';
import type { Candidates } from './candidates.ts';
import type { Choosing } from './choosing.ts';
import { purposeOf } from './project-folders.ts';
import { readSourceFacts } from './source-facts.ts';

const usedTopic = 'used-dockerfiles';

/** The Dockerfiles that a path may stand for: itself, or a folder's own, or else all below it. */
export function dockerfilesAt(listed: ProjectFiles, path: string): readonly ProjectFile[] {
  const below = listed.files.filter(
    ({ type, file }) =>
      type === 'dockerfile' && isInFolder(listed.paths, path, file) && purposeOf(listed, path, file) !== 'test',
  );
  const own = below.filter(({ folder }) => isSamePath(folder, path));
  const plain = own.filter(({ file }) => nameOfPath(file) === 'Dockerfile');
  return [plain, own].find(({ length }) => length > 0) ?? below;
}

/** The Dockerfiles whose image no candidate can have. Finding out takes a rendering of each, so a use is remembered. */
export async function unusedAmong(
  { machine, files, memory, listed }: Choosing,
  { folder, all }: Candidates,
  dockerfiles: readonly ProjectFile[],
): Promise<readonly ProjectFile[]> {
  const nameOf = ({ file }: ProjectFile): string => relativePath(files, folder, file);
  const used = dockerfiles.length === 0 ? [] : listOf(await memory.read(folder, usedTopic));
  const open = dockerfiles.filter((each) => !used.includes(nameOf(each)));
  if (open.length === 0) return [];
  const facts = await Promise.all(all.map((source) => readSourceFacts(files, source)));
  if (facts.some(({ hasFailed }) => hasFailed)) return [];

  const images = facts.flatMap((each) => each.allImages);
  const { pairs, offered } = await guessPairs(machine, {
    project: listed,
    images,
    near: all.map((each) => each.folder),
  });
  const built = [...pairs.map(({ recipe }) => recipe), ...offered].map(({ dockerfile }) => dockerfile);
  const unused = open.filter(({ file }) => !built.includes(file));
  await memory.write(folder, usedTopic, [...used, ...open.filter((each) => !unused.includes(each)).map(nameOf)]);
  return unused;
}
