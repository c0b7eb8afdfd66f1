import {
  allOf,
  atLeast,
  atMost,
  each,
  fields,
  must,
  needed,
  notNegativeText,
  oneOf,
  optional,
  validatePositive,
} from '../field-checks.ts';
import { isNegativeQuantity } from '../quantity.ts';
import type { HorizontalPodAutoscalerBehavior, HPAScalingPolicy, HPAScalingRules } from '../types.ts';
import { withFields } from '../with-fields.ts';

const periodSecondsMax = 1800;
const stabilizationSecondsMax = 3600;

/** Scaling up: at once, by four pods or to twice as many, whichever is more. */
const scaleUpRules: HPAScalingRules = Object.freeze({
  stabilizationWindowSeconds: 0,
  selectPolicy: 'Max',
  policies: [
    { type: 'Pods', value: 4, periodSeconds: 15 },
    { type: 'Percent', value: 100, periodSeconds: 15 },
  ],
});
/** Scaling down: to any number. The controller's settings define the stabilization window. */
const scaleDownRules: HPAScalingRules = Object.freeze({
  selectPolicy: 'Max',
  policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }],
});

/** Fills in the rules for both directions. Kubernetes: SetDefaults_HorizontalPodAutoscalerBehavior. */
export function defaultBehavior(behavior: HorizontalPodAutoscalerBehavior): HorizontalPodAutoscalerBehavior {
  return withFields(behavior, {
    scaleUp: defaultRules(behavior.scaleUp, scaleUpRules),
    scaleDown: defaultRules(behavior.scaleDown, scaleDownRules),
  });
}

function defaultRules(rules: HPAScalingRules | undefined, defaults: HPAScalingRules): HPAScalingRules {
  if (!rules) return defaults;
  const names = Object.keys(defaults) as (keyof HPAScalingRules)[];
  return names.every((name) => rules[name] !== undefined) ? rules : { ...defaults, ...rules };
}

const validatePolicy = fields<HPAScalingPolicy>({
  type: oneOf(['Percent', 'Pods']),
  value: validatePositive,
  periodSeconds: allOf(validatePositive, atMost(periodSecondsMax)),
});
const validateRules = fields<HPAScalingRules>({
  stabilizationWindowSeconds: allOf(
    atLeast(0, 'must be greater than or equal to zero'),
    atMost(stabilizationSecondsMax),
  ),
  selectPolicy: optional(oneOf(['Disabled', 'Max', 'Min'])),
  policies: needed(each(validatePolicy), 'must specify at least one Policy'),
  tolerance: must((text) => !isNegativeQuantity(text), notNegativeText),
});

/** Kubernetes: autoscaling validation, validateBehavior. */
export const validateBehavior = fields<HorizontalPodAutoscalerBehavior>({
  scaleUp: validateRules,
  scaleDown: validateRules,
});
