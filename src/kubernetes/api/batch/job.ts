import { workloadNameWarnings } from '../core/pod-spec/warnings.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import { formatAge } from '../../../formats/index.ts';
import { validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { formatLabelSelector } from '../selectors/index.ts';
import {
  hasNewGeneration,
  withGeneration,
  withoutStatus,
  withSpecOf,
  withStatusAndGenerationOf,
} from '../strategy-parts.ts';
import { parseTime } from '../time.ts';
import type { Job } from '../types.ts';
import { hasJobCondition } from './job-conditions.ts';
import { defaultJob } from './job-defaults.ts';
import { hasDomainLabels, withGeneratedSelector } from './job-selector.ts';
import { jobSpecWarnings, validateJob, validateJobSpec } from './job-validation.ts';
import { validateJobStatus } from './job-status-validation.ts';
import { validateJobSpecUpdate } from './job-update-validation.ts';

/** Kubernetes: pkg/registry/batch/job. */
export const jobs = defineResource<Job>({
  group: 'batch',
  resource: 'jobs',
  kind: 'Job',
  namespaced: true,
  categories: ['all'],
  subresources: [statusSubresource('Job')],
  selectableFields: { 'status.successful': (job) => String(job.status?.succeeded ?? 0) },
  columns: [
    nameColumn,
    column('Status', 'string', 'Current state of the job.', statusText),
    column('Completions', 'string', 'Succeeded and wanted pods.', completionsText),
    column('Duration', 'string', 'How long the job has taken, or takes.', durationText),
    ageColumn,
    ...workloadWideColumns<Job>(
      ({ spec }) => spec.template?.spec?.containers,
      ({ spec }) => formatLabelSelector(spec.selector),
    ),
  ],
  strategy: {
    defaults: defaultJob,
    prepareForCreate: (job) => withGeneration({ ...withoutStatus(withGeneratedSelector(job)), status: {} }, 1),
    prepareForUpdate: withStatusAndGenerationOf,
    validateCreate: (job) => validateJob(job, true),
    validateUpdate(next, old) {
      if (next.spec === old.spec) return validateObjectMetaUpdate(next.metadata, old.metadata);
      const errors = validateJob(next, hasDomainLabels(old));
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateJobSpec(next.spec, errors); // upstream checks twice, so each error appears twice
      validateJobSpecUpdate(next, old, errors);
      return errors;
    },
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateJobStatus(next, old, errors);
      return errors;
    },
    warnings(job, old) {
      const warnings = old === undefined ? workloadNameWarnings(job.metadata.name) : [];
      if (hasNewGeneration(job, old)) jobSpecWarnings(job.spec, 'spec', warnings);
      return warnings;
    },
  },
});

/** Kubernetes: printers, printJob. */
function statusText(job: Job): string {
  if (hasJobCondition(job, 'Complete')) return 'Complete';
  if (hasJobCondition(job, 'Failed')) return 'Failed';
  if (job.metadata.deletionTimestamp !== undefined) return 'Terminating';
  if (hasJobCondition(job, 'Suspended')) return 'Suspended';
  if (hasJobCondition(job, 'FailureTarget')) return 'FailureTarget';
  return hasJobCondition(job, 'SuccessCriteriaMet') ? 'SuccessCriteriaMet' : 'Running';
}

/** The column COMPLETIONS: `1/3`, or `2/1 of 2` for a work queue. */
export function completionsText({ spec, status }: Job): string {
  const succeeded = status?.succeeded ?? 0;
  if (spec.completions !== undefined) return `${succeeded}/${spec.completions}`;
  const parallelism = spec.parallelism ?? 0;
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`;
}

function durationText({ status }: Job, nowMs: number): string {
  if (status?.startTime === undefined) return '';
  const end = status.completionTime === undefined ? nowMs : parseTime(status.completionTime);
  return formatAge(end - parseTime(status.startTime));
}
