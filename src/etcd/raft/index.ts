export { openMembers } from './members.ts';
export type { MembersOptions, Testing } from './options.ts';
export { readSurvivor } from './start.ts';
