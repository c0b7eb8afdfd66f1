export { type SampleValue, type Samples, stale } from './chunk.ts';
export * from './labels.ts';
export * from './matcher.ts';
export { type DataFolder, SampleFiles } from './sample-files.ts';
export * from './storage.ts';
export * from './work.ts';
