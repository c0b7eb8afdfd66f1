export { type AdjustableClock, createAdjustableClock } from './adjustable-clock.ts';
export * from './real/hashes.ts';
export { subDisk } from './sub-disk.ts';
export * from './proxy.ts';
export * from './tls.ts';
export * from './world.ts';
export type * from './packages.ts';
export type * from './repo-server.ts';
export type * from './direct-folder.ts';
