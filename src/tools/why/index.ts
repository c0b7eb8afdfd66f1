export { checkedMessages } from './coverage.ts';
export { followUrl, isEntrance, type LabAccess, RequestRefusal, withScheme } from './follow-url.ts';
export * from './hidden-paths.ts';
export { blamedObjectOf, type InputSources, withInputNotes } from './input-notes.ts';
export * from './known-requests.ts';
export { describeProof, requestSummary } from './findings.ts';
export { findReasonsAbout } from './object-reasons.ts';
export { findOrigin, showPath } from './origins.ts';
export { createSnapshot, type Snapshot } from './snapshot.ts';
export { runWhy } from './run-why.ts';
export type { Report } from './report/part.ts';

/** Loads what turns a `Report` into Markdown. */
export const loadReportMarkdown = (): Promise<typeof import('./report/markdown.ts')> => import('./report/markdown.ts');
