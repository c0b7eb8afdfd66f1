export { readRuleFile } from './rule-file.ts';
export { createRules } from './rules.ts';
export type * from './types.ts';
