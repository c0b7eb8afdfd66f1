import { formatAge } from '../../../formats/index.ts';
import { type CronJob, type Job, type JobSpec, parseTime, selectorOf } from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { orNone, trueOrFalse } from './go-values.ts';
import { writeController, writeHead, writeLabelsAndAnnotations, writeNames } from './metadata.ts';
import { writePodTemplate } from './pod-template.ts';

/** A longer list of indexes is cut at the next comma after this length. */
const indexesLength = 50;

/** Kubernetes: describeJob. */
export function describeJob(out: Description, job: Job): void {
  const { metadata, spec, status } = job;
  const when = (title: string, value: string | number | boolean | undefined) => {
    if (value !== undefined) out.field(0, title, value);
  };
  writeNames(out, metadata);
  out.field(0, 'Selector', selectorOf(spec?.selector).toString());
  writeLabelsAndAnnotations(out, metadata);
  writeController(out, job);
  when('Parallelism', spec?.parallelism);
  out.field(0, 'Completions', spec?.completions ?? '<unset>');
  when('Completion Mode', spec?.completionMode);
  when('Suspend', spec?.suspend);
  when('Backoff Limit', spec?.backoffLimit);
  when('TTL Seconds After Finished', spec?.ttlSecondsAfterFinished);
  const { startTime, completionTime, active = 0, ready, succeeded = 0, failed = 0 } = status ?? {};
  if (startTime) out.field(0, 'Start Time', out.times.long(startTime));
  if (completionTime) out.field(0, 'Completed At', out.times.long(completionTime));
  if (startTime && completionTime)
    out.field(0, 'Duration', formatAge(parseTime(completionTime) - parseTime(startTime)));
  if (spec?.activeDeadlineSeconds !== undefined)
    out.field(0, 'Active Deadline Seconds', `${spec.activeDeadlineSeconds}s`);
  const readyText = ready === undefined ? '' : ` (${ready} Ready)`;
  out.field(0, 'Pods Statuses', `${active} Active${readyText} / ${succeeded} Succeeded / ${failed} Failed`);
  if (spec?.completionMode === 'Indexed')
    out.field(0, 'Completed Indexes', orNone(shortIndexes(status?.completedIndexes ?? '')));
  writePodTemplate(out, spec?.template);
}

/** Kubernetes: capIndexesListOrNone. */
function shortIndexes(indexes: string): string {
  const comma = indexes.indexOf(',', indexesLength);
  return comma < 0 ? indexes : `${indexes.slice(0, comma + 1)}...`;
}

/** Kubernetes: describeCronJob. */
export function describeCronJob(out: Description, cronJob: CronJob): void {
  const { spec, status } = cronJob;
  writeHead(out, cronJob);
  out.field(0, 'Schedule', spec?.schedule);
  out.field(0, 'Concurrency Policy', spec?.concurrencyPolicy);
  out.field(0, 'Suspend', trueOrFalse(spec?.suspend));
  out.field(0, 'Successful Job History Limit', spec?.successfulJobsHistoryLimit ?? '<unset>');
  out.field(0, 'Failed Job History Limit', spec?.failedJobsHistoryLimit ?? '<unset>');
  const deadline = spec?.startingDeadlineSeconds;
  out.field(0, 'Starting Deadline Seconds', deadline === undefined ? '<unset>' : `${deadline}s`);
  if (spec?.jobTemplate.spec) writeJobTemplate(out, spec.jobTemplate.spec);
  out.field(0, 'Last Schedule Time', status?.lastScheduleTime ? out.times.long(status.lastScheduleTime) : '<unset>');
  out.field(0, 'Active Jobs', orNone(status?.active?.map(({ name }) => name).join(', ')));
}

/** Kubernetes: describeJobTemplate. */
function writeJobTemplate(out: Description, spec: JobSpec): void {
  out.field(0, 'Selector', spec.selector ? selectorOf(spec.selector).toString() : '<unset>');
  out.field(0, 'Parallelism', spec.parallelism ?? '<unset>');
  out.field(0, 'Completions', spec.completions ?? '<unset>');
  if (spec.activeDeadlineSeconds !== undefined)
    out.field(0, 'Active Deadline Seconds', `${spec.activeDeadlineSeconds}s`);
  writePodTemplate(out, spec.template);
}
