import { absent, oneOf, validateFields } from '../../field-checks.ts';
import { type FieldError, forbidden, invalid } from '../../field-error.ts';
import { annotationPodDeletionCost } from '../../well-known-labels.ts';
import { validateAnnotations, validateLabels } from '../../object-meta-validation.ts';
import type { Labels } from '../../selectors/requirement.ts';
import type { PodSpec, PodTemplateSpec } from '../../types.ts';
import { validatePodSpec } from './pod-spec-validation.ts';

const emptySpec = {} as PodSpec;

/** Kubernetes: core validation, ValidatePodTemplateSpec. */
export function validatePodTemplateSpec(template: PodTemplateSpec, path: string, errors: FieldError[]): void {
  const { labels, annotations } = template.metadata ?? {};
  if (labels) validateLabels(labels, `${path}.labels`, errors);
  if (annotations) {
    validateAnnotations(annotations, `${path}.annotations`, errors);
    validatePodAnnotations(annotations, template.spec, `${path}.annotations`, errors);
  }
  validatePodSpec(template.spec ?? emptySpec, `${path}.spec`, errors, false);
  if (template.spec?.ephemeralContainers?.length)
    errors.push(forbidden(`${path}.spec.ephemeralContainers`, 'ephemeral containers not allowed in pod template'));
}

/** The pods of a controller that keeps them running always restart, and have no deadline. */
export function validateRunsForever({ spec }: PodTemplateSpec, kind: string, errors: FieldError[]): void {
  validateFields<Partial<PodSpec>>(spec ?? {}, 'spec.template.spec', errors, {
    restartPolicy: oneOf(['Always']),
    activeDeadlineSeconds: absent(`activeDeadlineSeconds in ${kind} is not Supported`),
  });
}

/** The error for a workload whose selector does not select its own pods. */
export function selectorMismatch(labels: Labels | null): FieldError {
  return invalid('spec.template.metadata.labels', labels, '`selector` does not match template `labels`');
}

/** Marks the copy of a static pod, which a kubelet runs from a file. */
export const mirrorAnnotation = 'kubernetes.io/config.mirror';

/** Checks the annotations that have a meaning for pods. Kubernetes: core validation, ValidatePodSpecificAnnotations. */
export function validatePodAnnotations(
  annotations: Readonly<Record<string, string>>,
  spec: PodSpec | undefined,
  path: string,
  errors: FieldError[],
): void {
  const mirror = annotations[mirrorAnnotation];
  if (mirror !== undefined && !spec?.nodeName) {
    errors.push(
      invalid(`${path}[${mirrorAnnotation}]`, mirror, 'must set spec.nodeName if mirror pod annotation is set'),
    );
  }
  const cost = annotations[annotationPodDeletionCost];
  if (cost !== undefined && !isInt32(cost))
    errors.push(invalid(`${path}[${annotationPodDeletionCost}]`, cost, 'must be a 32bit integer'));
}

function isInt32(text: string): boolean {
  if (!/^-?(0|[1-9][0-9]*)$/.test(text)) return false;
  const value = Number(text);
  return value === (value | 0);
}
