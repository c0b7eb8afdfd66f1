export * from './cluster-role.ts';
export * from './cluster-role-binding.ts';
export * from './role.ts';
export * from './role-binding.ts';
export { rbacGroup } from './policy-rule-validation.ts';
export { missingRules } from './missing-rules.ts';
