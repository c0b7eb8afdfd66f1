export type { Config } from './config.ts';
export { configPath } from './invocation.ts';
export { createListeners, readConfig } from './master.ts';
