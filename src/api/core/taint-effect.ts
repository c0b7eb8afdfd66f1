import { needed, oneOf } from '../field-checks.ts';

/** Kubernetes: core validation, validateTaintEffect. */
export const validateTaintEffect = needed(oneOf(['NoSchedule', 'PreferNoSchedule', 'NoExecute']));
