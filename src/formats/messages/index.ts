export * from './cluster-host.ts';
export * from './parse.ts';
export * from './workflow-agent.ts';
export * from './workflow.ts';
