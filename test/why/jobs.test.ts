// @module-tag cpu-bound
import { afterEach, beforeEach, expect, it } from 'vitest';
import { jobs } from '../../src/kubernetes/api/index.ts';
import { asNew, needsNewObject, withChanges } from '../../src/why/index.ts';
import { type Clinic, openClinic } from './clinic.ts';
import { awaitCause } from './expect-cause.ts';

let clinic: Clinic;
beforeEach(async () => {
  clinic = await openClinic();
});
afterEach(() => clinic.close());

const template = (script: string, { policy = 'Never', image = 'busybox' } = {}) =>
  `template: {spec: {restartPolicy: ${policy}, containers: [{name: main, image: ${image}, command: [sh, -c, "${script}"]}]}}`;
const batch = (kind: string, spec: string) =>
  `{apiVersion: batch/v1, kind: ${kind}, metadata: {name: backup}, spec: {${spec}}}`;
const job = (spec: string) => batch('Job', spec);
const cronJob = (spec: string, jobSpec: string, schedule = '* * * * *') =>
  batch('CronJob', `schedule: "${schedule}", ${spec} jobTemplate: {spec: {${jobSpec}}}`);
const quota = (hard: string) =>
  `{apiVersion: v1, kind: ResourceQuota, metadata: {name: small}, spec: {hard: {${hard}}}}\n---\n`;
const problems = () => clinic.keeper.current.filter(({ cause }) => cause === undefined).map(({ id }) => id);

it('a Job that has used up its retries is one problem, with the log line of its last pod', async () => {
  await clinic.apply(job(`backoffLimit: 1, ${template('echo no space left; exit 1')}`));
  await awaitCause(
    clinic,
    { id: 'job-failed', health: 'error', object: 'Job backup', field: 'spec.template.spec.containers.0.command' },
    200_000,
  );
  expect(problems()).toEqual(['job-failed']);
});

it('a Job whose pod was deleted with its log', async () => {
  await clinic.apply(job(`backoffLimit: 1, ${template('exit 1', { policy: 'OnFailure' })}`));
  await awaitCause(
    clinic,
    { id: 'job-failed', health: 'error', object: 'Job backup', field: 'spec.template.spec.containers.0.command' },
    200_000,
  );
});

it('a Job with failed indexes', async () => {
  const spec = 'completionMode: Indexed, completions: 3, backoffLimitPerIndex: 0';
  await clinic.apply(job(`${spec}, ${template('exit $JOB_COMPLETION_INDEX')}`));
  await awaitCause(
    clinic,
    { id: 'job-failed', health: 'error', object: 'Job backup', field: 'spec.template.spec.containers.0.command' },
    200_000,
  );
});

it('a Job that takes too long', async () => {
  await clinic.apply(job(`activeDeadlineSeconds: 5, ${template('sleep 60')}`));
  await awaitCause(
    clinic,
    { id: 'job-deadline', health: 'error', object: 'Job backup', field: 'spec.activeDeadlineSeconds' },
    200_000,
  );
});

it('a pod that a quota refuses is a problem only while the Job wants it', async () => {
  const spec = `completions: 2, parallelism: 2, ${template('sleep 20')}`;
  await clinic.apply(quota('pods: "1"') + job(spec));
  await awaitCause(
    clinic,
    {
      id: 'refused-quota',
      health: 'warning',
      object: 'Job backup',
      field: 'ResourceQuota small: spec.hard.pods',
      fixes: [{ change: 'ResourceQuota small', set: { 'spec.hard.pods': '2' } }],
    },
    200_000,
  );
  await clinic.lab.advance(35_000);
  expect(problems()).toEqual([]);
});

it('the fix for a wrong image makes a new Job, which completes', async () => {
  await clinic.apply(job(template('true', { image: 'busybxo' })));
  const [fix] = (await clinic.reason('image-name')).fixes;
  if (fix?.kind !== 'change') throw new Error('no change is offered');
  expect(needsNewObject(fix.object, fix.changes)).toBe(true);
  const client = clinic.client.resource(jobs);
  const changed = withChanges(await client.get(fix.object), fix.changes);
  await clinic.remove('Job', 'default', 'backup');
  await clinic.lab.passUntil(client.create(asNew(changed) as typeof changed));
  await clinic.lab.advance(10_000);
  expect([(await client.get(fix.object)).status?.succeeded, problems()]).toEqual([1, []]);
});

it('a failed Job of a CronJob is history once a later one has succeeded', async () => {
  await clinic.apply(cronJob('', `backoffLimit: 0, ${template('[ `date +%M` != 01 ]')}`));
  await clinic.reason('job-failed', 200_000);
  await clinic.lab.advance(70_000);
  expect(clinic.keeper.current).toEqual([]);
});

it('a CronJob that waits for its last Job', async () => {
  await clinic.apply(cronJob('concurrencyPolicy: Forbid,', template('sleep 999')));
  await awaitCause(
    clinic,
    { id: 'cron-missed', health: 'warning', object: 'CronJob backup', field: 'spec.schedule' },
    200_000,
  );
});

it('a stuck Job has to be deleted once its CronJob is corrected', async () => {
  await clinic.apply(cronJob('concurrencyPolicy: Forbid,', template('true', { image: 'busybxo' })));
  await clinic.reason('cron-missed', 200_000);
  const commands = () => clinic.keeper.current.flatMap(({ next }) => next?.values ?? []);
  expect(commands()).toEqual([]);
  const spec = { containers: [{ name: 'main', image: 'busybox' }] };
  await clinic.patch('CronJob', 'backup', { spec: { jobTemplate: { spec: { template: { spec } } } } });
  await clinic.lab.advance(3_000);
  expect(commands()).toEqual(Array(2).fill('kubectl delete job backup-29453761 -n default'));
  expect(clinic.keeper.current.flatMap(({ fixes }) => fixes).filter(({ kind }) => kind === 'change')).toEqual([]);
});

it('a CronJob that is too late', async () => {
  await clinic.apply(cronJob('startingDeadlineSeconds: 0,', template('true')));
  await awaitCause(
    clinic,
    { id: 'cron-missed', health: 'warning', object: 'CronJob backup', field: 'spec.schedule' },
    200_000,
  );
});

it('a CronJob whose Job is refused', async () => {
  await clinic.apply(quota('count/jobs.batch: "0"') + cronJob('', template('true')));
  await awaitCause(
    clinic,
    { id: 'cron-missed', health: 'warning', object: 'CronJob backup', field: 'spec.schedule' },
    200_000,
  );
});

it('a CronJob for 30 February', async () => {
  await clinic.apply(cronJob('', template('true'), '0 0 30 2 *'));
  await awaitCause(
    clinic,
    { id: 'cron-never', health: 'warning', object: 'CronJob backup', field: 'spec.schedule' },
    200_000,
  );
});
