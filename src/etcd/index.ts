export { type DiskStoreOptions, openDiskStore } from './disk-store.ts';
export { openMemoryStore } from './memory-store.ts';
export * from './store.ts';
export type * from './commands.ts';
export type * from './members.ts';
