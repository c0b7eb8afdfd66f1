export { readFlags } from './read-flags.ts';
export { nameLabel, readSampleLine, readSeries } from './exposition.ts';
export { createGet, type GetRequest, type GetResponse } from './go-client.ts';
export { readLines } from './read-lines.ts';
