import { dns1123LabelErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { selectsLabels, validateLabelSelector } from '../selectors/validation.ts';
import { validateGeneratedSelector } from './job-selector.ts';
import { selectorMismatch, validatePodTemplateSpec } from '../core/pod-spec/template-validation.ts';
import { podTemplateWarnings } from '../core/pod-spec/warnings.ts';
import {
  allOf,
  atMost,
  atMostCharacters,
  oneOf,
  optional,
  present,
  unexpected,
  validateCounts,
  validateDomainPrefixedPath,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, invalid, notSupported, required, sortedMap } from '../field-error.ts';
import type { Job, JobSpec } from '../types.ts';
import { validatePodFailurePolicy } from './pod-failure-policy-validation.ts';
import { successPolicyCheck } from './success-policy-validation.ts';

const parallelismMax = 100_000;
const failedIndexesMax = 100_000;
/** With more completions, the lists of indexes could become too long for an object, so stricter limits apply. */
const highCompletions = 100_000;
const parallelismMaxAtHighCompletions = 10_000;
const failedIndexesMaxAtHighCompletions = 10_000;
const managedByLengthMax = 63;
const counts = [
  'parallelism',
  'completions',
  'activeDeadlineSeconds',
  'backoffLimit',
  'ttlSecondsAfterFinished',
  'backoffLimitPerIndex',
  'maxFailedIndexes',
] as const;

/** Kubernetes: batch validation, ValidateJob. */
export function validateJob(job: Job, needsDomainLabels: boolean): FieldError[] {
  const errors = validateObjectMeta(job.metadata, true, nameIsDnsSubdomain);
  validateGeneratedSelector(job, needsDomainLabels, errors);
  validateJobSpec(job.spec, errors);
  const { completionMode, completions } = job.spec;
  if (completionMode === 'Indexed' && completions !== undefined && completions > 0) {
    const hostname = `${job.metadata.name ?? ''}-${completions - 1}`;
    const text = `will not able to create pod with invalid DNS label: ${hostname}`;
    if (dns1123LabelErrors(hostname).length > 0) errors.push(invalid('metadata.name', job.metadata.name ?? '', text));
  }
  return errors;
}

/** Kubernetes: batch validation, ValidateJobSpec. */
export function validateJobSpec(spec: JobSpec, errors: FieldError[]): void {
  validateJobTemplateSpec(spec, 'spec', errors);
  validateFields(spec, 'spec', errors, { selector: present(validateLabelSelector) });
  const labels = spec.template?.metadata?.labels;
  if (selectsLabels(spec.selector, labels) === false) errors.push(selectorMismatch(sortedMap(labels)));
}

/** Kubernetes: batch validation, validateJobSpec. */
export function validateJobTemplateSpec(spec: JobSpec, path: string, errors: FieldError[]): void {
  validateCounts(spec, path, errors, counts);
  if (spec.maxFailedIndexes !== undefined && spec.backoffLimitPerIndex === undefined) {
    errors.push(required(`${path}.backoffLimitPerIndex`, 'when maxFailedIndexes is specified'));
  }
  validateFields(spec, path, errors, {
    managedBy: optional(allOf(validateDomainPrefixedPath, atMostCharacters(managedByLengthMax))),
    completionMode: optional(oneOf(['NonIndexed', 'Indexed'])),
  });
  const { completionMode = 'NonIndexed' } = spec;
  if (completionMode === 'Indexed') validateIndexed(spec, path, errors);
  if (completionMode === 'NonIndexed')
    validateFields(spec, path, errors, { backoffLimitPerIndex: onlyIndexed, maxFailedIndexes: onlyIndexed });
  validateFields(spec, path, errors, {
    podFailurePolicy: optional((policy, at) => validatePodFailurePolicy(policy, spec, at, errors)),
    successPolicy: completionMode === 'Indexed' ? successPolicyCheck(spec.completions ?? 0) : onlyIndexed,
    podReplacementPolicy: optional(oneOf(spec.podFailurePolicy ? ['Failed'] : ['Failed', 'TerminatingOrFailed'])),
  });
  validatePodTemplateSpec(spec.template ?? {}, `${path}.template`, errors);
  validateRestartPolicy(spec, `${path}.template.spec.restartPolicy`, errors);
}

const onlyIndexed = unexpected('requires indexed completion mode');

function validateIndexed(spec: JobSpec, path: string, errors: FieldError[]): void {
  const { completions, backoffLimitPerIndex } = spec;
  const atMostWhen = (max: number, when: string) => atMost(max, `must be less than or equal to ${max} when ${when}`);
  validateFields(spec, path, errors, {
    completions: present(undefined, 'when completion mode is Indexed'),
    parallelism: atMostWhen(parallelismMax, 'completion mode is Indexed'),
    maxFailedIndexes: optional(
      allOf(
        atMost(completions ?? Number.POSITIVE_INFINITY, 'must be less than or equal to completions'),
        atMost(failedIndexesMax),
      ),
    ),
  });
  if (completions === undefined || completions <= highCompletions || backoffLimitPerIndex === undefined) return;
  if (spec.maxFailedIndexes === undefined)
    errors.push(required(`${path}.maxFailedIndexes`, `must be specified when completions is above ${highCompletions}`));
  const whenHigh = `completions are above ${highCompletions} and used with backoff limit per index`;
  validateFields(spec, path, errors, {
    parallelism: atMostWhen(parallelismMaxAtHighCompletions, whenHigh),
    maxFailedIndexes: atMostWhen(failedIndexesMaxAtHighCompletions, whenHigh),
  });
}

function validateRestartPolicy(spec: JobSpec, path: string, errors: FieldError[]): void {
  const restartPolicy = spec.template?.spec?.restartPolicy ?? '';
  if (restartPolicy === 'Always' || restartPolicy === '')
    errors.push(required(path, 'valid values: "OnFailure", "Never"'));
  else if (restartPolicy !== 'OnFailure' && restartPolicy !== 'Never')
    errors.push(notSupported(path, restartPolicy, ['OnFailure', 'Never']));
  else if (spec.podFailurePolicy && restartPolicy !== 'Never')
    errors.push(invalid(path, restartPolicy, 'only "Never" is supported when podFailurePolicy is specified'));
}

/** Kubernetes: pkg/api/job, WarningsForJobSpec. */
export function jobSpecWarnings(spec: JobSpec, path: string, warnings: string[]): void {
  const isLarge =
    (spec.completions ?? 0) > highCompletions && (spec.parallelism ?? 0) > parallelismMaxAtHighCompletions;
  if (spec.completionMode === 'Indexed' && isLarge) {
    warnings.push(
      `${path}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail`,
    );
  }
  podTemplateWarnings(spec.template, `${path}.template`, warnings);
}
