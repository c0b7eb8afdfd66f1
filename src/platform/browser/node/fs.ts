/* node:fs on the tab's file system. Nothing on the site uses its callbacks or `glob`. */
export { constants } from '../files/constants.ts';
export { copyFileSync } from '../files/copy.ts';
export {
  appendFileSync,
  closeSync,
  fchmodSync,
  fstatSync,
  ftruncateSync,
  futimesSync,
  openSync,
  readFileSync,
  readSync,
  truncateSync,
  writeFileSync,
  writeSync,
} from '../files/descriptor-calls.ts';
export { createReadStream, createWriteStream } from '../files/file-streams.ts';
export * from '../files/path-calls.ts';
export { Dirent, Stats } from '../files/stats.ts';
export { watch } from '../files/watch-folder.ts';
export * as promises from './fs-promises.ts';
