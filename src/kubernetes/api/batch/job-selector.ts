import { type FieldError, invalid, required, sortedMap } from '../field-error.ts';
import { selectsLabels } from '../selectors/validation.ts';
import { withLabels } from '../strategy-parts.ts';
import type { Job, LabelSelector } from '../types.ts';

const nameLabel = 'batch.kubernetes.io/job-name';
const uidLabel = 'batch.kubernetes.io/controller-uid';
/** The older names of the two labels, without a domain. */
const oldNameLabel = 'job-name';
const oldUidLabel = 'controller-uid';

/** Adds a label with the job's uid to its pods, and selects pods by it. Kubernetes: jobStrategy, generateSelector. */
export function withGeneratedSelector(job: Job): Job {
  if (job.spec.manualSelector === true) return job;
  const { name, uid = '' } = job.metadata;
  const { template, selector } = job.spec;
  const labels = {
    [oldNameLabel]: name,
    [nameLabel]: name,
    [oldUidLabel]: uid,
    [uidLabel]: uid,
    ...template?.metadata?.labels,
  };
  // A job without its own labels gets those of its template. Upstream uses the same map for both, so the job gets these
  // labels too.
  const takesOver =
    Object.keys(job.metadata.labels ?? {}).length === 0 || job.metadata.labels === template?.metadata?.labels;
  const matching: LabelSelector = { ...selector, matchLabels: { [uidLabel]: uid, ...selector?.matchLabels } };
  const result = {
    ...job,
    spec: { ...job.spec, selector: matching, template: { ...template, metadata: { ...template?.metadata, labels } } },
  };
  return takesOver ? withLabels(result, labels) : result;
}

/** True if the job's pods get the two labels with a domain. Old jobs lack them. */
export function hasDomainLabels(job: Job): boolean {
  const labels = job.spec.template?.metadata?.labels;
  return labels?.[nameLabel] !== undefined && labels[uidLabel] !== undefined;
}

/** Kubernetes: batch validation, validateGeneratedSelector. */
export function validateGeneratedSelector(job: Job, needsDomainLabels: boolean, errors: FieldError[]): void {
  if (job.spec.manualSelector === true || !job.spec.selector) return;
  const { name = '', uid = '' } = job.metadata;
  if (uid === '') errors.push(required('metadata.uid'));
  const expected: Record<string, string> = { [oldUidLabel]: uid, [oldNameLabel]: name };
  if (needsDomainLabels) {
    expected[uidLabel] = uid;
    expected[nameLabel] = name;
  }
  const labels = job.spec.template?.metadata?.labels;
  for (const [key, value] of Object.entries(expected)) {
    const path = `spec.template.metadata.labels[${key}]`;
    if (labels?.[key] === undefined) errors.push(required(path, `must be '${value}'`));
    else if (labels[key] !== value) errors.push(invalid(path, sortedMap(labels), `must be '${value}'`));
  }
  if (selectsLabels(job.spec.selector, expected) === false)
    errors.push(invalid('spec.selector', job.spec.selector, '`selector` not auto-generated'));
}
