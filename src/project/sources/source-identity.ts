/** When two sources are the same. A source is identified by where it lies, never by its name alone. */
import { type ProjectSource, valuesFilesOf } from '../../formats/messages/index.ts';
import { type Files, mountedSource } from '../../tools/shared/index.ts';
import { isSameFile, isSamePath } from '../files/paths.ts';

/** True for the same kustomization, the same chart with the same values files, and sets that share a manifest. */
export function isSameSource(one: ProjectSource, other: ProjectSource): boolean {
  if (one.type === 'manifests' && other.type === 'manifests')
    return one.files.some((file) => other.files.some((each) => isSamePath(each, file)));
  return isSameFolder(one, other) && isSamePath(valuesFilesOf(one).join('\n'), valuesFilesOf(other).join('\n'));
}

/** True for the same chart with any values files, and else for the same source. */
export const isVariantOf = (one: ProjectSource, other: ProjectSource): boolean =>
  one.type === 'chart' ? isSameFolder(one, other) : isSameSource(one, other);

/** True if `known` is that source, or the same chart with further values files. */
export const includesSource = (known: ProjectSource, source: ProjectSource): boolean =>
  isVariantOf(known, source) && valuesFilesOf(source).every((file) => valuesFilesOf(known).includes(file));

/** The path that tells a source from its neighbours: a values file, a lone manifest, or else its folder. */
export function placeOfSource(source: ProjectSource): string {
  const [file, other] = source.type === 'manifests' ? source.files : valuesFilesOf(source).slice(-1);
  return file !== undefined && other === undefined ? file : source.folder;
}

/** The paths that only this source and its alternatives have. Sets of manifests may share a folder. */
export const ownPathsOf = (source: ProjectSource): readonly string[] =>
  source.type === 'manifests' ? source.files : [source.folder];

/**
 * True if a cluster's record of a source, which has the computer's paths, means this one as it was then. Another
 * overlay, namespace or file is another project. Never true for a chart, whose release knows its objects.
 */
export async function isEarlierForm(files: Files, recorded: ProjectSource, source: ProjectSource): Promise<boolean> {
  if (recorded.type === 'chart' || recorded.type !== source.type) return false;
  const old = source.namespace === (recorded.namespace ?? 'default') ? await mountedSource(files, recorded) : undefined;
  if (old === undefined) return false;
  if (source.type !== 'manifests' || old.type !== 'manifests') return isSameFile(files, source.folder, old.folder);

  const others = old.files.filter((file) => !source.files.some((own) => isSamePath(own, file)));
  const remaining = await Promise.all(others.map((file) => files.stat(file)));
  if (remaining.some((facts) => facts !== undefined)) return false;
  return others.length < old.files.length || isSameFile(files, source.folder, old.folder);
}

const isSameFolder = (one: ProjectSource, other: ProjectSource): boolean =>
  one.type === other.type && isSamePath(one.folder, other.folder);
