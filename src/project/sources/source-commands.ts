/** How a person names a source on a command line. */
import { type ProjectSource, valuesFilesOf } from '../../formats/messages/index.ts';

/** Gives a path as it is typed. */
type ShowPath = (path: string) => string;

/** The command of the source's own tool that writes it to a cluster. */
export function toolCommandOf(
  source: ProjectSource,
  shown: ShowPath,
  namespaceFlag: readonly string[],
): readonly string[] {
  const asFlags = (files: readonly string[]): readonly string[] => files.flatMap((file) => ['-f', shown(file)]);
  const folder = shown(source.folder);
  if (source.type === 'chart')
    return ['helm', 'upgrade', '--install', source.release, folder, ...namespaceFlag, ...asFlags(source.valuesFiles)];
  return [
    'kubectl',
    'apply',
    ...(source.type === 'manifests' ? asFlags(source.files) : ['-k', folder]),
    ...namespaceFlag,
  ];
}

/** The arguments of `drydock run`. `holdsOthers`: its folder would stand for other sources too. */
export function runArgumentsOf(source: ProjectSource, shown: ShowPath, holdsOthers: boolean): readonly string[] {
  const namespace = source.namespace === undefined ? [] : ['-n', source.namespace];
  if (source.type === 'manifests' && (source.files.length === 1 || holdsOthers))
    return [...source.files.map(shown), ...namespace];
  return [
    source.type === 'chart' ? `${source.release}=${shown(source.folder)}` : shown(source.folder),
    ...valuesFilesOf(source).flatMap((file) => ['--values', shown(file)]),
    ...namespace,
  ];
}
