export { withTexts } from './edited-files.ts';
export { foldersUpToRoot, manifestsAround, sourcesIn, sourcesOfFile } from './find-sources.ts';
export { findRoot } from './run/sources/find-root.ts';
export { ownObjects, releaseSelector, releasesOf } from './live-candidates.ts';
export { indexOfLive, type LiveOrigin, originOfLiveField } from './live-origin.ts';
export { listNearbyFiles, rootAround } from './nearby-files.ts';
export { canonicalPath, comparablePath, isInFolder, isSameFile, isSamePath, nameOfPath, namesBelow } from './paths.ts';
export { type BlamedObject, type JudgedInput, judgeInputs } from './judge-inputs.ts';
export {
  skippedFolderAround,
  type ListedDisk,
  listProjectFiles,
  parseProjectFile,
  type ProjectFile,
  type ProjectFiles,
} from './project-files.ts';
export type { ChangedObject, ProvenFix, WantedFix } from './prove-fix.ts';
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
export { renderSource } from './render-source.ts';
export type { RenderedObjects, RenderFailure, RenderHost, Rendering } from './rendering.ts';

/** Loads what makes a fix of *Why?* in a source. */
export const loadProveFix = (): Promise<typeof import('./prove-fix.ts')> => import('./prove-fix.ts');
