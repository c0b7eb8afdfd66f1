export { withTexts } from './files/edited-files.ts';
export { foldersUpToRoot, sourcesIn, sourcesOfFile } from './find/find-sources.ts';
export { findRoot } from './find/find-root.ts';
export { ownObjects, releaseSelector, releasesOf } from './find/live-candidates.ts';
export { indexOfLive, type LiveOrigin, originOfLiveField } from './origins/live-origin.ts';
export { listNearbyFiles, rootAround } from './files/nearby-files.ts';
export {
  canonicalPath,
  comparablePath,
  isInFolder,
  isSameFile,
  isSamePath,
  nameOfPath,
  namesBelow,
} from './files/paths.ts';
export { type BlamedObject, type JudgedInput, judgeInputs } from './origins/judge-inputs.ts';
export {
  skippedFolderAround,
  type ListedDisk,
  listProjectFiles,
  parseProjectFile,
  type ProjectFile,
  type ProjectFiles,
} from './files/project-files.ts';
export type { ChangedObject, ProvenFix, WantedFix } from './origins/prove-fix.ts';
export { lastRevisionsIn, type ReleaseName, releaseOwning, revisionInSecret } from './release/ownership.ts';
export type { RevisionSummary } from './release/stored-revisions.ts';
export type { PreparedRelease } from './release/prepare-release.ts';
export {
  concernsOfRelease,
  isUnchanged,
  listObjects,
  type ReleaseConcern,
  refusalOfRelease,
} from './release/release-concerns.ts';
export { concernOfOrigin, findReleaseOrigin } from './release/release-origin.ts';
export { setCordon, trialLabel } from './trial/disruptions/cordon.ts';
export type { ReleaseObject } from './release/release-objects.ts';
export { renderSource } from './sources/render-source.ts';
export type { RenderedObjects, RenderFailure, RenderHost, Rendering } from './sources/rendering.ts';

/** Loads what makes a fix of *Why?* in a source. */
export const loadProveFix = (): Promise<typeof import('./origins/prove-fix.ts')> => import('./origins/prove-fix.ts');
