import {
  allOf,
  atMostItems,
  type Check,
  distinct,
  each,
  fields,
  must,
  needed,
  oneOf,
  validateFields,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, invalid, omittedValue } from '../field-error.ts';
import type {
  JobSpec,
  PodFailurePolicy,
  PodFailurePolicyOnExitCodesRequirement,
  PodFailurePolicyOnPodConditionsPattern,
  PodFailurePolicyRule,
} from '../types.ts';

const rulesMax = 20;
const exitCodesMax = 255;
const conditionsMax = 20;
const actions = ['Count', 'FailIndex', 'FailJob', 'Ignore'];
const operators = ['In', 'NotIn'];
const statuses = ['False', 'True', 'Unknown'];

/** Checks the policy that decides how pod failures count for the job. Kubernetes: validatePodFailurePolicy. */
export function validatePodFailurePolicy(
  policy: PodFailurePolicy,
  spec: JobSpec,
  path: string,
  errors: FieldError[],
): void {
  const rules = policy.rules ?? [];
  atMostItems(rulesMax)(rules, `${path}.rules`, errors);
  const template = spec.template?.spec;
  const containers = new Set(
    [...(template?.containers ?? []), ...(template?.initContainers ?? [])].map((container) => container.name),
  );
  rules.forEach((rule, index) => validateRule(rule, spec, containers, `${path}.rules[${index}]`, errors));
}

function validateRule(
  rule: PodFailurePolicyRule,
  spec: JobSpec,
  containers: ReadonlySet<string>,
  path: string,
  errors: FieldError[],
): void {
  validateFields(rule, path, errors, { action: neededOneOf(actions) });
  if (rule.action === 'FailIndex' && spec.backoffLimitPerIndex === undefined) {
    errors.push(invalid(`${path}.action`, rule.action, 'requires the backoffLimitPerIndex to be set'));
  }
  const conditions = rule.onPodConditions ?? [];
  if (rule.onExitCodes) validateExitCodes(rule.onExitCodes, containers, `${path}.onExitCodes`, errors);
  validatePatterns(conditions, `${path}.onPodConditions`, errors);
  if (rule.onExitCodes && conditions.length > 0)
    errors.push(invalid(path, omittedValue, 'specifying both OnExitCodes and OnPodConditions is not supported'));
  if (!rule.onExitCodes && conditions.length === 0)
    errors.push(invalid(path, omittedValue, 'specifying one of OnExitCodes and OnPodConditions is required'));
}

/** If the field is missing, the error lists the values like Go's %q. */
function neededOneOf(values: readonly string[]): Check<string | undefined> {
  return needed(oneOf(values), `valid values: [${values.map((value) => JSON.stringify(value)).join(' ')}]`);
}

const validatePatterns = allOf<readonly PodFailurePolicyOnPodConditionsPattern[]>(
  atMostItems(conditionsMax),
  each(fields({ type: validateQualifiedName, status: neededOneOf(statuses) })),
);

function validateExitCodes(
  requirement: PodFailurePolicyOnExitCodesRequirement,
  containers: ReadonlySet<string>,
  path: string,
  errors: FieldError[],
): void {
  const { operator, values = [] } = requirement;
  validateFields({ ...requirement, values }, path, errors, {
    operator: neededOneOf(operators),
    containerName: must(
      (name) => containers.has(name),
      'must be one of the container or initContainer names in the pod template',
    ),
    values: allOf(
      must((codes) => codes.length > 0, 'at least one value is required'),
      atMostItems(exitCodesMax),
      each(
        allOf(
          must((code) => operator !== 'In' || code !== 0, 'must not be 0 for the In operator'),
          distinct(),
        ),
      ),
      must((codes) => codes.every((code, index) => (codes[index - 1] ?? code) <= code), 'must be ordered'),
    ),
  });
}
