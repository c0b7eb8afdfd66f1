export { type DiskStoreOptions, openDiskStore } from './disk-store.ts';
export { reviveAsBytes } from './machine/machine.ts';
export { type MemoryStoreOptions, openMemoryStore } from './memory-store.ts';
export { etcdMetrics } from './metrics.ts';
export * from './store.ts';
export type * from './commands.ts';
export type * from './members.ts';
export { onlyMember } from './only-member.ts';
export { writeStoreFiles } from './wal/salvage.ts';
