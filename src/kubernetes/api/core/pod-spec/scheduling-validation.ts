import {
  allOf,
  byRuleJoined,
  distinct,
  each,
  fields,
  needed,
  oneOf,
  optional,
  validateFields,
  validatePositive,
  validateQualifiedName,
} from '../../field-checks.ts';
import { duplicate, type FieldError, invalid, notSupported } from '../../field-error.ts';
import { labelValueErrors } from '../../names.ts';
import { validateLabelSelector } from '../../selectors/validation.ts';
import type { PodReadinessGate, PodSchedulingGate, Toleration, TopologySpreadConstraint } from '../../types.ts';
import { validateLabelKeys } from './affinity-validation.ts';

/** Kubernetes: core validation, validateTaintEffect. */
export const validateTaintEffect = needed(oneOf(['NoSchedule', 'PreferNoSchedule', 'NoExecute']));
export const validateTaintValue = byRuleJoined(labelValueErrors, ';');

/** Kubernetes: core validation, ValidateTolerations. */
export function validateTolerations(tolerations: readonly Toleration[], path: string, errors: FieldError[]): void {
  tolerations.forEach((toleration, index) => {
    const at = `${path}[${index}]`;
    const { key = '', operator = '', value = '', effect = '' } = toleration;
    if (key !== '') validateQualifiedName(key, `${at}.key`, errors);
    else if (operator !== 'Exists') {
      const text = 'operator must be Exists when `key` is empty, which means "match all values and all keys"';
      errors.push(invalid(`${at}.operator`, operator, text));
    }
    if (toleration.tolerationSeconds !== undefined && effect !== 'NoExecute') {
      errors.push(invalid(`${at}.effect`, effect, "effect must be 'NoExecute' when `tolerationSeconds` is set"));
    }
    if (operator === '' || operator === 'Equal') {
      validateTaintValue(value, `${at}.operator`, errors);
    } else if (operator === 'Exists') {
      if (value !== '')
        errors.push(invalid(`${at}.operator`, value, "value must be empty when `operator` is 'Exists'"));
    } else {
      errors.push(notSupported(`${at}.operator`, operator, ['Equal', 'Exists']));
    }
    if (effect !== '') validateTaintEffect(effect, `${at}.effect`, errors);
  });
}

/** Kubernetes: core validation, validateTopologySpreadConstraints. */
export function validateTopologySpread(
  constraints: readonly TopologySpreadConstraint[],
  path: string,
  errors: FieldError[],
): void {
  constraints.forEach((constraint, index) => {
    const at = `${path}[${index}]`;
    const { topologyKey = '', whenUnsatisfiable = '', minDomains, labelSelector } = constraint;
    validateFields(constraint, at, errors, {
      maxSkew: validatePositive,
      topologyKey: needed(undefined, 'can not be empty'),
      whenUnsatisfiable: oneOf(['DoNotSchedule', 'ScheduleAnyway']),
    });
    const isRepeated = constraints
      .slice(index + 1)
      .some((other) => other.topologyKey === topologyKey && other.whenUnsatisfiable === whenUnsatisfiable);
    if (isRepeated)
      errors.push(duplicate(`${at}.{topologyKey, whenUnsatisfiable}`, `{${topologyKey}, ${whenUnsatisfiable}}`));
    if (minDomains !== undefined) {
      validatePositive(minDomains, `${at}.minDomains`, errors);
      if (whenUnsatisfiable !== 'DoNotSchedule') {
        const text = `can only use minDomains if whenUnsatisfiable=DoNotSchedule, not ${whenUnsatisfiable}`;
        errors.push(invalid(`${at}.minDomains`, minDomains, text));
      }
    }
    const policy = optional(oneOf(['Honor', 'Ignore']));
    validateFields(constraint, at, errors, { nodeAffinityPolicy: policy, nodeTaintsPolicy: policy });
    validateMatchLabelKeys(constraint, at, errors);
    if (labelSelector) validateLabelSelector(labelSelector, `${at}.labelSelector`, errors);
  });
}

/**
 * Reports keys that are in both matchLabelKeys and the user's selector. The server has already added one requirement
 * for each key to the selector, so a second one comes from the user.
 * Kubernetes: ValidateMatchLabelKeysAndMismatchLabelKeys.
 */
function validateMatchLabelKeys(
  { matchLabelKeys = [], labelSelector }: TopologySpreadConstraint,
  path: string,
  errors: FieldError[],
): void {
  validateLabelKeys(matchLabelKeys, labelSelector, `${path}.matchLabelKeys`, errors);
  if (matchLabelKeys.length === 0 || !labelSelector) return;
  const seen = new Set(Object.keys(labelSelector.matchLabels ?? {}));
  for (const { key } of labelSelector.matchExpressions ?? []) {
    const index = matchLabelKeys.lastIndexOf(key);
    if (index >= 0 && seen.has(key))
      errors.push(invalid(`${path}[${index}]`, key, 'exists in both matchLabelKeys and labelSelector'));
    seen.add(key);
  }
}

/** Kubernetes: core validation, validateReadinessGates. */
export const validateReadinessGates = each(fields<PodReadinessGate>({ conditionType: validateQualifiedName }));

/** Kubernetes: core validation, validateSchedulingGates. */
export function validateSchedulingGates(gates: readonly PodSchedulingGate[], path: string, errors: FieldError[]): void {
  const names = gates.map(({ name }) => name);
  each(allOf<string>(validateQualifiedName, distinct()))(names, path, errors);
}

/** Kubernetes: core validation, ValidatePreemptionPolicy. */
export const validatePreemptionPolicy = needed(oneOf(['PreemptLowerPriority', 'Never']));
