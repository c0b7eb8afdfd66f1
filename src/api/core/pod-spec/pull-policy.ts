import { needed, oneOf } from '../../field-checks.ts';

/** Kubernetes: core validation, validatePullPolicy. */
export const validatePullPolicy = needed(oneOf(['Always', 'IfNotPresent', 'Never']));
