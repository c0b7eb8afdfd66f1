import { each, needed, notNegativeText, oneOf, optional, validateFields, validatePositive } from '../field-checks.ts';
import { invalid, type FieldError } from '../field-error.ts';
import { isQuantity, parseQuantity } from '../quantity.ts';
import type { HorizontalPodAutoscalerBehavior, HPAScalingPolicy, HPAScalingRules } from '../types.ts';

const periodSecondsMax = 1800;
const stabilizationSecondsMax = 3600;
const selectPolicies = ['Disabled', 'Max', 'Min'];
const policyTypes = ['Percent', 'Pods'];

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
  const scaleUp = defaultRules(behavior.scaleUp, scaleUpRules);
  const scaleDown = defaultRules(behavior.scaleDown, scaleDownRules);
  return scaleUp === behavior.scaleUp && scaleDown === behavior.scaleDown
    ? behavior
    : { ...behavior, scaleUp, scaleDown };
}

function defaultRules(rules: HPAScalingRules | undefined, defaults: HPAScalingRules): HPAScalingRules {
  if (!rules) return defaults;
  const names = Object.keys(defaults) as (keyof HPAScalingRules)[];
  return names.every((name) => rules[name] !== undefined) ? rules : { ...defaults, ...rules };
}

/** Kubernetes: autoscaling validation, validateBehavior. */
export function validateBehavior(behavior: HorizontalPodAutoscalerBehavior, path: string, errors: FieldError[]): void {
  if (behavior.scaleUp) validateRules(behavior.scaleUp, `${path}.scaleUp`, errors);
  if (behavior.scaleDown) validateRules(behavior.scaleDown, `${path}.scaleDown`, errors);
}

function validateRules(rules: HPAScalingRules, path: string, errors: FieldError[]): void {
  const { stabilizationWindowSeconds: seconds, tolerance } = rules;
  if (seconds !== undefined && seconds < 0)
    errors.push(invalid(`${path}.stabilizationWindowSeconds`, seconds, 'must be greater than or equal to zero'));
  if (seconds !== undefined && seconds > stabilizationSecondsMax) {
    errors.push(
      invalid(
        `${path}.stabilizationWindowSeconds`,
        seconds,
        `must be less than or equal to ${stabilizationSecondsMax}`,
      ),
    );
  }
  validateFields(rules, path, errors, {
    selectPolicy: optional(oneOf(selectPolicies)),
    policies: needed(each(validatePolicy), 'must specify at least one Policy'),
  });
  if (tolerance !== undefined && isQuantity(tolerance) && parseQuantity(tolerance).nanos < 0n)
    errors.push(invalid(`${path}.tolerance`, tolerance, notNegativeText));
}

function validatePolicy(policy: HPAScalingPolicy, path: string, errors: FieldError[]): void {
  validateFields(policy, path, errors, {
    type: oneOf(policyTypes),
    value: validatePositive,
    periodSeconds: validatePositive,
  });
  const { periodSeconds } = policy;
  if (periodSeconds > periodSecondsMax)
    errors.push(invalid(`${path}.periodSeconds`, periodSeconds, `must be less than or equal to ${periodSecondsMax}`));
}
