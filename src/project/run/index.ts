export { runCommand } from './command/run-command.ts';
export { describeForward } from './describe-forward.ts';
export { type RepeatedRuns, repeatRuns } from './repeat-runs.ts';
export type { RunOptions } from './run.ts';
export { createHostFor, type RunHost } from './run-host.ts';
export { runProject } from './run-project.ts';
