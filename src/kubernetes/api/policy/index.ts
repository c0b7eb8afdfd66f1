export * from './eviction-validation.ts';
export * from './pod-disruption-budget.ts';
export {
  disruptionAllowedCondition,
  withCurrentDisruptionAllowed,
  withDisruptionAllowed,
} from './disruption-allowed.ts';
