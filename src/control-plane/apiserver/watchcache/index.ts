export type { Entry } from './object-table.ts';
export type { CacheShape, ChangeListener, RunningWatch, WatchOptions } from './cache-types.ts';
export type { ResourceCache } from './resource-cache.ts';
export type { IndexedField, Selection } from './selection.ts';
export { keysWithoutPast, reviveStoredValue, toStoredValue } from './stored-object.ts';
export { withRevision } from './cache-event.ts';
export { fromKeyText, prefixOf, registryPrefix, toKeyText } from './keys.ts';
export { isProtobuf, Unreadable, type ValueCipher, valueReader } from './read-value.ts';
export { WatchCache } from './watch-cache.ts';
