import {
  type CronJob,
  cronJobs,
  cronJobSchedule,
  type CronJobStatus,
  formatMailTime,
  formatTime,
  formatZonedTime,
  hasJobCondition,
  hasReason,
  isJobFinished,
  type Job,
  jobs,
  type NewObject,
  type ObjectReference,
  sameValue,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { objectReference, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { isNamespaceTerminating } from '../shared/errors.ts';
import { isControlledBy, newControllerReference } from '../shared/owners.ts';
import { isFromFuture, startsOf } from './schedule-times.ts';
import { observe } from '../shared/metrics.ts';

/** One pass over a CronJob. It collects the changes of the status and writes them once. Kubernetes: syncCronJob. */
export class CronJobPass {
  private readonly context: ControllerContext;
  private readonly cronJob: CronJob;
  private readonly controllerStartMs: number;
  private active: readonly ObjectReference[];
  private times: Omit<CronJobStatus, 'active'>;

  constructor(context: ControllerContext, cronJob: CronJob, controllerStartMs: number) {
    this.controllerStartMs = controllerStartMs;
    this.context = context;
    this.cronJob = cronJob;
    const { active = [], ...times } = cronJob.status ?? {};
    this.active = active;
    this.times = times;
  }

  /** Does what is due. Returns the time of the next start, if there is one. */
  async run(children: readonly Job[]): Promise<number | undefined> {
    try {
      for (const job of children) this.observe(job);
      await this.forgetMissing(children);
      await this.trimHistory(children, 'Complete', this.cronJob.spec.successfulJobsHistoryLimit);
      await this.trimHistory(children, 'Failed', this.cronJob.spec.failedJobsHistoryLimit);
      return await this.followSchedule();
    } finally {
      const status = { ...this.times, ...(this.active.length === 0 ? {} : { active: this.active }) };
      if (!sameValue(status, this.cronJob.status))
        await unlessGone(this.context.client.resource(cronJobs).updateStatus({ ...this.cronJob, status }));
    }
  }

  private observe(job: Job): void {
    const { name, uid, deletionTimestamp } = job.metadata;
    const isActive = this.active.some((reference) => reference.uid === uid);
    if (!isJobFinished(job)) {
      if (!isActive && deletionTimestamp === undefined)
        this.warn('UnexpectedJob', `Saw a job that the controller did not create or forgot: ${name}`);
      return;
    }
    const condition = hasJobCondition(job, 'Complete') ? 'Complete' : 'Failed';
    if (isActive) this.tell('SawCompletedJob', `Saw completed job: ${name}, condition: ${condition}`);
    this.forget(uid);
    const completionTime = job.status?.completionTime ?? '';
    if (this.unlessFuture(completionTime) > this.unlessFuture(this.times.lastSuccessfulTime))
      this.times = { ...this.times, lastSuccessfulTime: completionTime };
  }

  /** For comparisons: a time from before the date was set back counts as the oldest. */
  private unlessFuture(time: string | undefined): string {
    return !time || isFromFuture(time, this.context.clock.nowMs()) ? '' : time;
  }

  private async forgetMissing(children: readonly Job[]): Promise<void> {
    const known = new Set(children.map((job) => job.metadata.uid));
    for (const { name = '', uid = '' } of this.active) {
      // The cache may only be late, so the API server decides.
      if (known.has(uid) || (await unlessGone(this.jobClient.get(this.named(name))))?.metadata.uid === uid) continue;
      this.tell('MissingJob', `Active job went missing: ${name}`);
      this.forget(uid);
    }
  }

  private async trimHistory(children: readonly Job[], condition: string, limit = Number.POSITIVE_INFINITY) {
    const order = (job: Job) => `${this.unlessFuture(job.status?.startTime)} ${job.metadata.name}`;
    const newestFirst = children
      .filter((job) => hasJobCondition(job, condition) && job.metadata.deletionTimestamp === undefined)
      .sort((a, b) => (order(a) < order(b) ? 1 : -1));
    for (const job of newestFirst.slice(limit).reverse()) await this.deleteJob(job.metadata);
  }

  private async followSchedule(): Promise<number | undefined> {
    const { metadata, spec } = this.cronJob;
    if (metadata.deletionTimestamp !== undefined || spec.suspend === true) return undefined;
    const parsed = cronJobSchedule(spec);
    if ('error' in parsed)
      return this.warn(
        'UnparseableSchedule',
        `unparseable schedule: ${JSON.stringify(spec.schedule)} : ${parsed.error}`,
      );
    const nowMs = this.context.clock.nowMs();
    const { dueMs, nextMs, isTooLate, hasMissedMany } = startsOf(
      this.cronJob,
      parsed.schedule,
      nowMs,
      this.controllerStartMs,
    );
    if (dueMs === undefined && nextMs === undefined) {
      const problem = 'time difference between two schedules is less than 1 second';
      return this.warn('InvalidSchedule', `invalid schedule: ${spec.schedule} : ${problem}`);
    }
    if (hasMissedMany) {
      const advice = 'Set or decrease .spec.startingDeadlineSeconds or check clock skew';
      this.warn('TooManyMissedTimes', `too many missed start times. ${advice}`);
    }
    if (dueMs === undefined) return nextMs;
    if (isTooLate) this.warn('MissSchedule', `Missed scheduled time to start a job: ${formatMailTime(dueMs)}`);
    else await this.start(dueMs);
    return nextMs;
  }

  private async start(dueMs: number): Promise<void> {
    const { concurrencyPolicy } = this.cronJob.spec;
    const wanted = jobFor(this.cronJob, dueMs);
    if (this.active.some(({ name }) => name === wanted.metadata.name)) return;
    if (concurrencyPolicy === 'Forbid' && this.active.length > 0) {
      const message = 'Not starting job because prior execution is running and concurrency policy is Forbid';
      return this.tell('JobAlreadyActive', message);
    }
    if (concurrencyPolicy === 'Replace') for (const reference of this.active) await this.deleteJob(reference);
    const job = await this.createJob(wanted);
    if (job === undefined || !isControlledBy(job, this.cronJob)) return;
    observe(this.context, 'cronjob_controller_job_creation_skew_duration_seconds', this.context.clock.nowMs() - dueMs);
    if (!isJobFinished(job)) this.active = [...this.active, objectReference(jobs, job)];
    this.times = { ...this.times, lastScheduleTime: formatTime(dueMs) };
  }

  /** The name holds the time, so no start is made twice: if the Job exists already, that one is returned. */
  private async createJob(wanted: NewObject<Job>): Promise<Job | undefined> {
    try {
      const job = await this.jobClient.create(wanted);
      this.tell('SuccessfulCreate', `Created job ${job.metadata.name}`);
      return job;
    } catch (error) {
      if (hasReason(error, 'AlreadyExists')) return this.jobClient.get(this.named(wanted.metadata.name ?? ''));
      if (isNamespaceTerminating(error)) return undefined;
      this.warn('FailedCreate', `Error creating job: ${messageOf(error)}`);
      throw error;
    }
  }

  private async deleteJob({ name = '', uid = '' }: ObjectReference): Promise<void> {
    try {
      await this.jobClient.delete(this.named(name), { propagationPolicy: 'Background' });
      this.tell('SuccessfulDelete', `Deleted job ${name}`);
    } catch (error) {
      if (!hasReason(error, 'NotFound')) {
        this.warn('FailedDelete', `Deleted job: ${messageOf(error)}`);
        throw error;
      }
    }
    this.forget(uid);
  }

  private get jobClient() {
    return this.context.client.resource(jobs);
  }

  private named(name: string) {
    return { namespace: this.cronJob.metadata.namespace ?? '', name };
  }

  private forget(uid: string): void {
    this.active = this.active.filter((reference) => reference.uid !== uid);
  }

  private tell(reason: string, message: string): void {
    this.context.recorder.event(objectReference(cronJobs, this.cronJob), 'Normal', reason, message);
  }

  private warn(reason: string, message: string): undefined {
    this.context.recorder.event(objectReference(cronJobs, this.cronJob), 'Warning', reason, message);
  }
}

/** Kubernetes: cronjob, getJobFromTemplate2. */
function jobFor(cronJob: CronJob, dueMs: number): NewObject<Job> {
  const { name, namespace = '' } = cronJob.metadata;
  const { jobTemplate, timeZone } = cronJob.spec;
  const { labels, annotations } = jobTemplate.metadata ?? {};
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      namespace,
      name: `${name}-${Math.floor(dueMs / 60_000)}`,
      ...(labels === undefined ? {} : { labels }),
      annotations: {
        ...annotations,
        'batch.kubernetes.io/cronjob-scheduled-timestamp': formatZonedTime(dueMs, timeZone),
      },
      ownerReferences: [newControllerReference(cronJobs, cronJob)],
    },
    spec: jobTemplate.spec ?? { template: {} },
  };
}
