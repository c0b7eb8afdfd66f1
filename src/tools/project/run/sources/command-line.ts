import { message, MessageError } from '../../../../base/index.ts';
import type { GivenSources, ProjectSource, RunRequest } from '../../../../formats/messages/index.ts';
import { dns1123LabelErrors } from '../../../../kubernetes/api/index.ts';
import { releaseNameProblem } from '../../../helm/index.ts';
import { type Files, flag, type FlagValues, type Machine } from '../../../shared/index.ts';
import { choicesOfFlags, imageFlags } from '../../images/image-choices.ts';
import { rootAround } from '../../nearby-files.ts';
import { commonFolder, isInFolder, isSamePath, relativePath } from '../../paths.ts';
import { listProjectFiles } from '../../project-files.ts';
import { candidatesIn } from './candidates.ts';
import { hasDockerfile, isDeploymentFolder } from './project-folders.ts';

/** The flags with which a command names a project's sources. */
export const sourceFlags = {
  namespace: flag.text('The namespace of charts, and of objects that name none.', {
    short: 'n',
    completes: 'namespace',
  }),
  values: flag.list('A values file for the charts. Can be repeated.', { short: 'f', completes: 'file' }),
  ...imageFlags,
  choose: flag.boolean('Ask for the sources and images again, although an answer is remembered.'),
};

type Place = Pick<Machine, 'files' | 'workingFolder' | 'homeFolder'>;

/** Reads `[[RELEASE=]PATH…]` and `sourceFlags`, and finds the project's folder. Rejects with a MessageError. */
export async function requestOfArguments(
  place: Place,
  positional: readonly string[],
  { namespace, values, choose, build, pull }: FlagValues<typeof sourceFlags>,
): Promise<RunRequest> {
  const { files } = place;
  const [problem] = namespace === '' ? [] : dns1123LabelErrors(namespace);
  if (problem !== undefined) throw new MessageError(message('“{0}” is no valid namespace: {1}', namespace, problem));
  const paths = await Promise.all(positional.map((word) => parsePath(files, word)));
  const valuesFiles = await Promise.all(values.map((file) => existingPath(files, file)));

  const folders = await Promise.all(
    paths.map(async ({ path }) => ((await files.stat(path))?.isFolder ? path : files.resolve(path, '..'))),
  );
  const [first = files.resolve('.'), ...others] = folders;
  return {
    root: await findRoot(place, commonFolder(files, first, ...others)),
    start: paths.length === 0 ? first : undefined,
    choosesAgain: choose,
    images: await choicesOfFlags(files, { build, pull }),
    given: { paths, namespace: namespace || undefined, valuesFiles },
  };
}

/** Gives the sources the namespace and the values files. A file inside one of the charts is only for that chart. */
export function withGivenFlags(
  files: Files,
  sources: readonly ProjectSource[],
  { namespace, valuesFiles }: GivenSources,
): readonly ProjectSource[] {
  const charts = sources.filter((source) => source.type === 'chart');
  if (valuesFiles.length > 0 && charts.length === 0)
    throw new MessageError(message('--values is for a chart, and none of the sources is one.'));
  const isFor = (folder: string, file: string): boolean =>
    isInFolder(files, folder, file) || !charts.some((chart) => isInFolder(files, chart.folder, file));
  return sources.map((source) => {
    const placed = { ...source, namespace: namespace ?? source.namespace };
    if (placed.type !== 'chart') return placed;
    const added = valuesFiles.filter((file) => isFor(placed.folder, file));
    return { ...placed, valuesFiles: [...placed.valuesFiles.filter((file) => !added.includes(file)), ...added] };
  });
}

/** A path may have a `=` of its own. */
async function parsePath(files: Files, word: string): Promise<GivenSources['paths'][number]> {
  const [, release, path] = /^([^=/\\]*)=(.+)$/s.exec(word) ?? [];
  if (release === undefined || path === undefined || (await files.stat(word)) !== undefined)
    return { path: await existingPath(files, word) };
  const problem = releaseNameProblem(release);
  if (problem !== undefined) throw new MessageError(message('“{0}” is no valid release name: {1}', release, problem));
  return { release, path: await existingPath(files, path) };
}

async function existingPath(files: Files, path: string): Promise<string> {
  if (path === '' || (await files.stat(path)) === undefined)
    throw new MessageError(message('{0} does not exist.', path || '""'));
  return files.resolve(path);
}

/** The nearest folder that has both sources and Dockerfiles, or else the last one that is clearly of this project. */
async function findRoot(place: Place, start: string): Promise<string> {
  const { files } = place;
  const top = await findTop(place, start);
  let root = start;
  for (let folder = start; ; folder = files.resolve(folder, '..')) {
    // Such a folder is too large to be one project.
    const listed = await listProjectFiles(files, folder, { wanted: start }).catch(() => undefined);
    if (listed === undefined) return root;
    root = folder;
    const isWhole = hasDockerfile(listed, folder) && candidatesIn(listed, folder).length > 0;
    if (isSamePath(folder, top) || (isWhole && !isDeploymentFolder(folder))) return root;
  }
}

/** So many levels are searched above a folder that is in no repository. `k8s/overlays/dev/patches` needs four. */
const levelsMax = 4;

/** The repository, or else the working folder, or a folder that has a Dockerfile or one like `k8s` in it. */
async function findTop({ files, workingFolder, homeFolder }: Place, start: string): Promise<string> {
  const limit = await rootAround(files, start, homeFolder);
  if ((await files.stat(files.join(limit, '.git'))) !== undefined) return limit;

  let top = start;
  const levels = relativePath(files, limit, start)
    .split('/')
    .filter((name) => name !== '.').length;
  for (let up = 1; up <= levels; up++) {
    const folder = files.resolve(start, ...Array<string>(up).fill('..'));
    const names = up > levelsMax ? [] : await files.list(folder).catch((): readonly string[] => []);
    const isProject = names.some((name) => isDeploymentFolder(name) || /^dockerfile$/i.test(name));
    if (isProject || isSamePath(folder, files.resolve(workingFolder))) top = folder;
  }
  return top;
}
