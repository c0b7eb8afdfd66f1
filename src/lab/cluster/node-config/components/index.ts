export { type FlagTable, itemsOf, parseFlags } from './flags.ts';
export { componentsPart, manifestFile } from './part.ts';
export { changedFlags, relayLog } from './running.ts';
