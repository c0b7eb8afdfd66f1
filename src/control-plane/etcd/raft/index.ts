export { openMembers } from './members.ts';
export type { MembersOptions, Testing } from './timeouts-and-options.ts';
export { readSurvivor } from './start.ts';
