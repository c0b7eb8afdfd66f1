import { validateIntOrPercent, validateNotMoreThan100Percent } from '../apps/int-or-percent.ts';
import { validateConditions } from '../conditions-validation.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import { allOf, oneOf, optional, validateCounts, validateFields } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { IntOrString } from '../int-or-string.ts';
import { nameIsPathSegment, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import { specAndStatus, withSpec } from '../strategy-parts.ts';
import type { PodDisruptionBudget, PodDisruptionBudgetSpec, PodDisruptionBudgetStatus } from '../types.ts';

const initialStatus: PodDisruptionBudgetStatus = Object.freeze({
  disruptionsAllowed: 0,
  currentHealthy: 0,
  desiredHealthy: 0,
  expectedPods: 0,
});

/** Kubernetes: pkg/registry/policy/poddisruptionbudget. */
export const podDisruptionBudgets = defineResource<PodDisruptionBudget>({
  group: 'policy',
  resource: 'poddisruptionbudgets',
  kind: 'PodDisruptionBudget',
  namespaced: true,
  shortNames: ['pdb'],
  subresources: [statusSubresource('PodDisruptionBudget')],
  columns: [
    nameColumn,
    column('Min Available', 'string', 'How many pods must stay available.', ({ spec }) =>
      amountText(spec?.minAvailable),
    ),
    column('Max Unavailable', 'string', 'How many pods may be unavailable.', ({ spec }) =>
      amountText(spec?.maxUnavailable),
    ),
    column(
      'Allowed Disruptions',
      'integer',
      'How many pods may be evicted now.',
      ({ status }) => status?.disruptionsAllowed ?? 0,
    ),
    ageColumn,
  ],
  strategy: {
    defaults: withSpec,
    ...specAndStatus<PodDisruptionBudget>(initialStatus),
    validateCreate(budget) {
      const errors: FieldError[] = [];
      validateSpec(budget.spec, errors);
      // As upstream, the metadata is only checked if the spec is valid.
      return errors.length > 0 ? errors : validateObjectMeta(budget.metadata, true, nameIsPathSegment);
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec !== old.spec) validateSpec(next.spec, errors);
      return errors;
    },
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.status) validateStatus(next.status, errors);
      return errors;
    },
    allowUnconditionalUpdate: false,
  },
});

function amountText(amount: IntOrString | undefined): string {
  return amount === undefined ? 'N/A' : String(amount);
}

/** Kubernetes: policy validation, ValidatePodDisruptionBudgetSpec. */
function validateSpec(spec: PodDisruptionBudgetSpec, errors: FieldError[]): void {
  if (spec.minAvailable !== undefined && spec.maxUnavailable !== undefined) {
    errors.push(invalid('spec', spec, 'minAvailable and maxUnavailable cannot be both set'));
  }
  const validateAmount = optional(allOf<IntOrString>(validateIntOrPercent, validateNotMoreThan100Percent));
  validateFields(spec, 'spec', errors, {
    minAvailable: validateAmount,
    maxUnavailable: validateAmount,
    selector: optional(validateLabelSelector),
    unhealthyPodEvictionPolicy: optional(oneOf(['AlwaysAllow', 'IfHealthyBudget'])),
  });
}

/** Kubernetes: policy validation, ValidatePodDisruptionBudgetStatusUpdate. */
function validateStatus(status: PodDisruptionBudgetStatus, errors: FieldError[]): void {
  validateConditions(status.conditions, 'status.conditions', errors);
  validateCounts(status, 'status', errors, ['disruptionsAllowed', 'currentHealthy', 'desiredHealthy', 'expectedPods']);
}
