/** Tells whether a stored release came from the chart that would upgrade it. Two projects often use one name. */
import { message } from '../../base/index.ts';
import { type AppliedSource, isRecordOf } from '../../formats/messages/index.ts';
import { isOtherFolder } from '../files/paths.ts';
import type { PreparedRelease } from './prepare-release.ts';
import type { ReleaseConcern } from './release-concerns.ts';

/** `own` is also an install, and a chart whose earlier folder is gone, as after a move. */
export type ReleaseOrigin = { readonly type: 'own' | 'unknown' } | { readonly type: 'other'; readonly folder: string };

/** Looks the release's objects up in the lab's record of applied sources. */
export async function findReleaseOrigin(
  files: Parameters<typeof isOtherFolder>[0],
  { draft: { base }, deleted, objects, source: own }: PreparedRelease,
  records: readonly AppliedSource[],
): Promise<ReleaseOrigin> {
  if (base === undefined) return { type: 'own' };
  const ofRelease = records.filter(
    ({ source }) =>
      source.type === 'chart' && source.release === base.name && (source.namespace ?? 'default') === base.namespace,
  );

  // The record also has objects of earlier revisions, which are gone. Those that the upgrade deletes surely exist.
  for (const ref of [...deleted, ...objects.map((object) => object.ref)]) {
    const folder = ofRelease.find((record) => record.objects.some((each) => isRecordOf(each, ref)))?.source.folder;
    if (folder !== undefined)
      return (await isOtherFolder(files, folder, own.folder)) ? { type: 'other', folder } : { type: 'own' };
  }
  return { type: 'unknown' };
}

/** A release of unknown origin is a concern only if it would lose objects. `show` shortens a path. */
export function concernOfOrigin(
  { draft, deleted }: PreparedRelease,
  origin: ReleaseOrigin,
  show: (folder: string) => string,
): ReleaseConcern | undefined {
  if (origin.type === 'own' || (origin.type === 'unknown' && deleted.length === 0)) return undefined;
  const line =
    origin.type === 'other'
      ? message('It was made from {0}.', show(origin.folder))
      : message('The lab does not know from which folder it was made, and this chart lacks some of its objects.');
  return {
    type: 'origin',
    headline: message('The release {0} may be another project’s.', draft.release.name),
    lines: [line],
  };
}
