export {
  type CountedObjects,
  inScope,
  type QuotaEvaluator,
  scopeSelectorsOf,
  usageOf,
} from './object-counts-and-scopes.ts';
export { quotaEvaluatorOf } from './evaluators.ts';
export { podLimits, podRequests, specAmounts } from './pod-requests-and-limits.ts';
export {
  addAmounts,
  type Amounts,
  amountsList,
  amountsOf,
  amountsText,
  maskAmounts,
  sameAmounts,
  subtractAmounts,
  withoutZeros,
} from './resource-list.ts';
