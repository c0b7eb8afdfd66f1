export * from './applied-files.ts';
export * from './applied-sources.ts';
export * from './cluster-host.ts';
export * from './lab-terminal.ts';
export type * from './lesson-task.ts';
export * from './log-entry.ts';
export * from './parse.ts';
export * from './recent-commands.ts';
export * from './remote-edit.ts';
export type * from './tool-calls.ts';
export * from './workflow-agent.ts';
export * from './workflow.ts';
export * from './project-source.ts';
export type * from './run.ts';
export * from './run-answers.ts';
export type {
  Finding,
  FindingCause,
  FindingFix,
  ScenarioResult,
  TrialEvent,
  TrialRequest,
  TrialResult,
} from './trial.ts';
export type {
  PodEvent,
  PodEventType,
  PodRecord,
  RequestFailure,
  RequestRecord,
  ScenarioKey,
  ScenarioRecord,
  TrialTarget,
  Weakness,
} from './trial-record.ts';
