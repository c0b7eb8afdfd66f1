export { addOnOfKind, installAddOn } from './add-ons.ts';
export { dryRunAll } from './dry-run-all.ts';
export { claimsLostByScaling, describeDeleteLosses } from './delete-losses.ts';
export { createMaskNumbering, createSecretHider, type SecretHider } from './hide-secret-data.ts';
export {
  type AddOn,
  type ApplyPlan,
  inWriteOrder,
  isChange,
  type Outage,
  type PlanItem,
  refOfItem,
  type RefusedStep,
  type Step,
  type TemplateChange,
} from './plan.ts';
export { readLabOpenPorts } from './outages.ts';
export { planApply } from './plan-apply.ts';
export { listConcerns } from './plan-concerns.ts';
export * from './plan-wording.ts';
export { awaitKind, provideMissing, type WriteOptions, writePlan, type Written } from './write-plan.ts';
