export type { MembershipChange, MembershipRefusal } from './membership.ts';
export type * from './messages.ts';
export { Raft, type Ready, type Stored, type Write } from './raft.ts';
export type { Settings } from './state.ts';
export { isQuorum } from './quorum.ts';
