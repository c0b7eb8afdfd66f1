import { validatePodTemplateSpec, validateRunsForever } from '../core/pod-spec/template.ts';
import { validateLabelSelector } from '../core/object-meta.ts';
import { invalid, required, sortedMap, type FieldError } from '../field-error.ts';
import { selectorOf } from '../selectors/index.ts';
import type { LabelSelector, PodTemplateSpec } from '../types.ts';

/**
 * Checks a workload's selector, its template, and that they fit together.
 * Kubernetes: apps validation, ValidatePodTemplateSpecForReplicaSet and its callers.
 */
export function validateSelectorAndTemplate(
  selector: LabelSelector | undefined,
  template: PodTemplateSpec | undefined,
  errors: FieldError[],
): void {
  if (!selector) {
    errors.push(required('spec.selector'), mismatch(template)); // without a selector, nothing matches
  } else {
    const countBefore = errors.length;
    validateLabelSelector(selector, 'spec.selector', errors);
    const isValid = errors.length === countBefore;
    const isEmpty = isEmptySelector(selector);
    if (isEmpty) errors.push(invalid('spec.selector', selector, 'empty selector is invalid for deployment'));
    if (!isValid && !canCompile(selector)) {
      errors.push(invalid('spec.selector', selector, 'invalid label selector'));
      return;
    }
    if (!isEmpty && !selectorOf(selector).matches(template?.metadata?.labels)) errors.push(mismatch(template));
  }
  validateTemplate(template ?? {}, errors);
}

function mismatch(template: PodTemplateSpec | undefined): FieldError {
  return invalid(
    'spec.template.metadata.labels',
    sortedMap(template?.metadata?.labels),
    '`selector` does not match template `labels`',
  );
}

/** True for a selector without requirements, which selects everything. */
export function isEmptySelector(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length + (selector.matchExpressions ?? []).length === 0;
}

/** True if the selector selects the template. Without a selector: false. With an invalid one: undefined. */
export function selectsTemplate(
  selector: LabelSelector | undefined,
  template: PodTemplateSpec | undefined,
): boolean | undefined {
  if (selector && !canCompile(selector)) return undefined;
  return selectorOf(selector).matches(template?.metadata?.labels);
}

function canCompile(selector: LabelSelector): boolean {
  try {
    selectorOf(selector);
    return true;
  } catch {
    return false;
  }
}

function validateTemplate(template: PodTemplateSpec, errors: FieldError[]): void {
  validatePodTemplateSpec(template, 'spec.template', errors);
  validateRunsForever(template, 'ReplicaSet', errors);
}
