export { followLogs, type LogFollower, type LogOptions } from './follow-logs.ts';
export type { LogTransport } from './log-stream.ts';
export { isWorkloadKind, type LogTarget } from './watch-pods.ts';
