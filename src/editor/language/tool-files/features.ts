/** What the language server loads for the first kustomization or Compose file. */
export { findTextProblems } from './check-text.ts';
export { completeFields } from './complete-fields.ts';
export { dialects } from './dialects.ts';
export { placeFailure } from './place-failure.ts';
export { findRepeatedMerges } from './repeated-merges.ts';
