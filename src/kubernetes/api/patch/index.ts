export * from './exact-lists.ts';
export { applyJsonPatch, type JsonPatchOperation } from './json-patch.ts';
export * from './merge-diff.ts';
export { applyMergePatch } from './merge-patch.ts';
export * from './strategic-merge-conflicts.ts';
export * from './strategic-merge-diff.ts';
export { applyStrategicMergePatch, formatMap } from './strategic-merge-patch.ts';
export * from './apply/index.ts';
