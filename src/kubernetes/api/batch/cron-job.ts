import { workloadNameWarnings } from '../core/pod-spec/warnings.ts';
import { defineResource, noErrors, statusSubresource } from '../define-resource.ts';
import { must, needed, oneOf, validateCounts, validateFields, validateNonNegative } from '../field-checks.ts';
import { type FieldError, invalid, notSupported, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageText } from '../printers/age.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { formatLabelSelector } from '../selectors/index.ts';
import { hasNewGeneration, specAndStatus } from '../strategy-parts.ts';
import type { CronJob, CronJobSpec, JobSpec } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { parseCronSchedule } from './cron-schedule.ts';
import { defaultJobTemplateSpec } from './job-defaults.ts';
import { jobSpecWarnings, validateJobTemplateSpec } from './job-validation.ts';
import { loadTimeZone } from './time-zone.ts';

/** A job's name may have 63 characters. The controller adds eleven characters to the CronJob's name. */
const nameLengthMax = 52;
const concurrencyPolicies = ['Allow', 'Forbid', 'Replace'];

/** Kubernetes: pkg/registry/batch/cronjob. */
export const cronJobs = defineResource<CronJob>({
  group: 'batch',
  resource: 'cronjobs',
  kind: 'CronJob',
  namespaced: true,
  shortNames: ['cj'],
  categories: ['all'],
  subresources: [statusSubresource('CronJob')],
  columns: [
    nameColumn,
    column('Schedule', 'string', 'When jobs are started.', ({ spec }) => spec.schedule ?? ''),
    column('Timezone', 'string', 'The time zone of the schedule.', ({ spec }) => spec.timeZone ?? '<none>'),
    column('Suspend', 'boolean', 'Whether the schedule is suspended.', ({ spec }) =>
      spec.suspend === true ? 'True' : 'False',
    ),
    column('Active', 'integer', 'How many jobs run.', ({ status }) => (status?.active ?? []).length),
    column('Last Schedule', 'string', 'Time since the last scheduled job.', ({ status }, nowMs) =>
      status?.lastScheduleTime === undefined ? '<none>' : ageText(status.lastScheduleTime, nowMs),
    ),
    ageColumn,
    ...workloadWideColumns<CronJob>(
      ({ spec }) => spec.jobTemplate?.spec?.template?.spec?.containers,
      ({ spec }) => formatLabelSelector(spec.jobTemplate?.spec?.selector),
    ),
  ],
  strategy: {
    defaults: defaultCronJob,
    ...specAndStatus<CronJob>({}),
    validateCreate(cronJob) {
      const errors = validateObjectMeta(cronJob.metadata, true, nameIsDnsSubdomain);
      validateSpec(cronJob.spec, undefined, errors);
      const validateName = must(
        (name: string) => name.length <= nameLengthMax,
        `must be no more than ${nameLengthMax} characters`,
      );
      validateName(cronJob.metadata.name, 'metadata.name', errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec !== old.spec) validateSpec(next.spec, old.spec, errors);
      return errors;
    },
    validateStatusUpdate: () => noErrors,
    warnings: cronJobWarnings,
  },
});

/** Kubernetes: pkg/apis/batch/v1, SetDefaults_CronJob. */
function defaultCronJob(cronJob: CronJob): CronJob {
  const spec = cronJob.spec ?? ({} as CronJobSpec);
  return withFields(cronJob, {
    spec: withFields(spec, {
      jobTemplate: withFields(spec.jobTemplate ?? {}, { spec: defaultJobTemplateSpec(spec.jobTemplate?.spec) }),
      concurrencyPolicy: spec.concurrencyPolicy || 'Allow',
      suspend: spec.suspend ?? false,
      successfulJobsHistoryLimit: spec.successfulJobsHistoryLimit ?? 3,
      failedJobsHistoryLimit: spec.failedJobsHistoryLimit ?? 1,
    }),
  });
}

/** Kubernetes: batch validation, validateCronJobSpec. */
function validateSpec(spec: CronJobSpec, old: CronJobSpec | undefined, errors: FieldError[]): void {
  if (!spec.schedule) errors.push(required('spec.schedule'));
  else validateSchedule(spec, old?.schedule?.includes('TZ') === true, errors);
  validateNonNegative(spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds', errors);
  if (old === undefined || old.timeZone !== spec.timeZone) validateTimeZone(spec.timeZone, errors);
  validateFields(spec, 'spec', errors, { concurrencyPolicy: needed(oneOf(concurrencyPolicies)) });
  const template: Partial<JobSpec> = spec.jobTemplate?.spec ?? {};
  validateJobTemplateSpec(template as JobSpec, 'spec.jobTemplate.spec', errors);
  if (template.selector)
    errors.push(invalid('spec.jobTemplate.spec.selector', template.selector, '`selector` will be auto-generated'));
  if (template.manualSelector === true)
    errors.push(notSupported('spec.jobTemplate.spec.manualSelector', true, ['nil', 'false']));
  validateCounts(spec, 'spec', errors, ['successfulJobsHistoryLimit', 'failedJobsHistoryLimit']);
}

/** Checks the schedule. It may contain a time zone only if the old one does. Kubernetes: validateScheduleFormat. */
function validateSchedule({ schedule, timeZone }: CronJobSpec, mayHaveZone: boolean, errors: FieldError[]): void {
  const parsed = parseCronSchedule(schedule);
  if ('error' in parsed) errors.push(invalid('spec.schedule', schedule, parsed.error));
  if (!schedule.includes('TZ')) return;
  if (!mayHaveZone)
    errors.push(invalid('spec.schedule', schedule, 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead'));
  else if (timeZone !== undefined)
    errors.push(invalid('spec.schedule', schedule, 'cannot use both timeZone field and TZ or CRON_TZ in schedule'));
}

/** Kubernetes: validateTimeZone. */
/** The platform also knows abbreviations such as JST and PST, and aliases in lower case. Go does not. */
const nonIanaZone = /^(?!CET|EET|EST|GMT|HST|MET|MST|PRC|ROC|ROK|UCT|UTC|WET)[A-Z]{3}$|(^|\/)[a-z]/;

function validateTimeZone(timeZone: string | undefined, errors: FieldError[]): void {
  if (timeZone === undefined) return;
  const refuse = (text: string) => errors.push(invalid('spec.timeZone', timeZone, text));
  const isPart = (part: string) =>
    /^[A-Za-z._0-9+-]{1,14}$/.test(part) && part !== '.' && part !== '..' && !part.startsWith('-');
  if (timeZone.toLowerCase() === 'local')
    refuse('timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones');
  if (timeZone === '') refuse('timeZone must be nil or non-empty string');
  else if (
    timeZone !== 'Local' &&
    (!timeZone.split('/').every(isPart) || nonIanaZone.test(timeZone) || loadTimeZone(timeZone) === undefined)
  )
    refuse(`unknown time zone ${timeZone}`);
}

function cronJobWarnings(cronJob: CronJob, old?: CronJob): readonly string[] {
  const warnings = old === undefined ? workloadNameWarnings(cronJob.metadata.name) : [];
  const template = cronJob.spec.jobTemplate?.spec;
  if (template && hasNewGeneration(cronJob, old)) jobSpecWarnings(template, 'spec.jobTemplate.spec', warnings);
  if (old !== undefined && cronJob.spec.schedule?.includes('TZ')) {
    warnings.push(
      'cannot use TZ or CRON_TZ in spec.spec.schedule, use timeZone instead, see https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for more details',
    );
  }
  return warnings;
}
