import { message, MessageError } from '../../base/index.ts';
import type { GivenSources, ProjectSource, RunRequest } from '../../formats/messages/index.ts';
import { dns1123LabelErrors } from '../../kubernetes/api/index.ts';
import { releaseNameProblem } from '../../tools/helm/index.ts';
import { type Files, flag, type FlagValues } from '../../tools/shared/index.ts';
import { contextsOfFlag } from '../images/choose-contexts.ts';
import { choicesOfFlags, imageFlags } from '../images/image-choices.ts';
import { commonFolder, isInFolder } from '../files/paths.ts';
import { isPort } from './exposed-ports.ts';
import { findRoot, type Place } from './find-root.ts';

/** The flags with which a command names a project's sources. */
export const sourceFlags = {
  namespace: flag.text('The namespace of charts, and of objects that name none.', {
    short: 'n',
    completes: 'namespace',
  }),
  values: flag.list('A values file for the charts. Can be repeated.', { short: 'f', completes: 'file' }),
  skip: flag.texts('KIND/NAME: leave this object out. Can be repeated.'),
  ...imageFlags,
  'build-context': flag.texts('IMAGE=FOLDER: the build context of this image. Is remembered. Can be repeated.'),
  choose: flag.boolean('Ask for the sources and images again, although an answer is remembered.'),
  'write-manifests': flag.boolean('Write a Deployment and a Service for a Dockerfile that no manifest runs.'),
  port: flag.text('The port for --write-manifests. Default: that of EXPOSE.'),
};

/** Reads `[[RELEASE=]PATH…]` and `sourceFlags`, and finds the project's folder. Rejects with a MessageError. */
export async function requestOfArguments(
  place: Place,
  positional: readonly string[],
  {
    namespace,
    values,
    skip,
    choose,
    build,
    pull,
    port,
    'build-context': contexts,
    'write-manifests': writesManifests,
  }: FlagValues<typeof sourceFlags>,
): Promise<RunRequest> {
  const { files } = place;
  const [problem] = namespace === '' ? [] : dns1123LabelErrors(namespace);
  if (problem !== undefined) throw new MessageError(message('“{0}” is no valid namespace: {1}', namespace, problem));
  if (port !== '' && !writesManifests) throw new MessageError(message('{0} needs {1}', '--port', '--write-manifests'));
  if (port !== '' && !isPort(Number(port))) throw new MessageError(message('A port is a number from 1 to 65535.'));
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
    skipped: skip,
    images: await choicesOfFlags(files, { build, pull }),
    contexts: await contextsOfFlag(files, contexts),
    given: { paths, namespace: namespace || undefined, valuesFiles, writesManifests, port: Number(port) || undefined },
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
