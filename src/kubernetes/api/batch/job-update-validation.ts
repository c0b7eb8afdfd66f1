import { validateImmutable, validateImmutableFields } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import type { Job, JobSpec, PodSpec } from '../types.ts';
import { withFields, withFieldsOf } from '../with-fields.ts';
import { hasJobCondition } from './job-conditions.ts';

/** Reports changes of fields that must stay the same. Kubernetes: batch validation, ValidateJobSpecUpdate. */
export function validateJobSpecUpdate(next: Job, old: Job, errors: FieldError[]): void {
  const spec = next.spec;
  const before = old.spec;
  validateCompletions(spec, before, errors);
  validateImmutable(spec.selector, before.selector, 'spec.selector', errors);
  validateTemplate(next, old, errors);
  const fixed = ['completionMode', 'podFailurePolicy', 'backoffLimitPerIndex', 'managedBy', 'successPolicy'] as const;
  validateImmutableFields(spec, before, 'spec', errors, fixed);
}

function validateCompletions(spec: JobSpec, before: JobSpec, errors: FieldError[]): void {
  const path = 'spec.completions';
  if (spec.completionMode !== 'Indexed') {
    validateImmutable(spec.completions, before.completions, path, errors);
    return;
  }
  if (
    spec.completions === before.completions ||
    spec.completions === undefined ||
    spec.completions === spec.parallelism
  )
    return;
  errors.push(invalid(path, spec.completions, 'can only be modified in tandem with spec.parallelism'));
}

/**
 * The template can't change. Only for a suspended job, resources and fields for scheduling may change.
 * Kubernetes: validatePodTemplateUpdate.
 */
function validateTemplate(next: Job, old: Job, errors: FieldError[]): void {
  const template = next.spec.template;
  const before = old.spec.template;
  if (template === before) return;
  const isSuspended = old.spec.suspend === true;
  const isAtRest = isSuspended && hasJobCondition(old, 'Suspended') && (old.status?.active ?? 0) === 0;
  if (isAtRest)
    validateImmutable(template.spec, withMutableOf(before.spec, template.spec), 'spec.template.spec', errors);
  else validateImmutable(template, before, 'spec.template', errors);
}

/**
 * Takes from `next` where the pods may run, and the resources of containers that match.
 * Kubernetes: validatePodResourceUpdatesOnly.
 */
function withMutableOf(spec: PodSpec = { containers: [] }, next: PodSpec | undefined): PodSpec {
  const withResources = (list: 'containers' | 'initContainers') =>
    spec[list]?.map((container, index, { length }) => {
      const other = next?.[list]?.[index];
      const matches = next?.[list]?.length === length && other?.name === container.name;
      return matches ? withFieldsOf(container, other, ['resources']) : container;
    });
  return withFields(withFieldsOf(spec, next, ['nodeSelector', 'tolerations', 'schedulingGates']), {
    affinity: withFieldsOf(spec.affinity ?? {}, next?.affinity, ['nodeAffinity']),
    containers: withResources('containers'),
    initContainers: withResources('initContainers'),
  });
}
