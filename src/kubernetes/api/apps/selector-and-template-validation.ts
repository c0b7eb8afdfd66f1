import {
  selectorMismatch,
  validatePodTemplateSpec,
  validateRunsForever,
} from '../core/pod-spec/template-validation.ts';
import { allOf, type Check, must, present } from '../field-checks.ts';
import { type FieldError, invalid, sortedMap } from '../field-error.ts';
import { selectsLabels, validateLabelSelector } from '../selectors/validation.ts';
import type { LabelSelector, PodTemplateSpec } from '../types.ts';

/**
 * Checks a workload's selector, its template, and that they fit together.
 * Kubernetes: apps validation, ValidatePodTemplateSpecForReplicaSet and its callers.
 */
export function validateSelectorAndTemplate(
  selector: LabelSelector | undefined,
  template: PodTemplateSpec,
  errors: FieldError[],
): void {
  validateWorkloadSelector(selector, 'deployment', errors);
  const selects = selectsLabels(selector, template.metadata?.labels);
  if (selects === undefined) {
    errors.push(invalid('spec.selector', selector, 'invalid label selector'));
    return;
  }
  if (!selects) errors.push(selectorMismatch(sortedMap(template.metadata?.labels)));
  validatePodTemplateSpec(template, 'spec.template', errors);
  validateRunsForever(template, 'ReplicaSet', errors);
}

/** A workload needs a selector that does not select everything. */
export function validateWorkloadSelector(
  selector: LabelSelector | undefined,
  kind: string,
  errors: FieldError[],
): void {
  present(allOf<LabelSelector>(validateLabelSelector, notEmptySelector(kind)))(selector, 'spec.selector', errors);
}

/** Refuses a selector without requirements, which selects everything. */
export function notEmptySelector(kind: string): Check<LabelSelector | undefined> {
  return must(
    ({ matchLabels = {}, matchExpressions = [] }) => Object.keys(matchLabels).length + matchExpressions.length > 0,
    `empty selector is invalid for ${kind}`,
  );
}
