// @module-tag cpu-bound
import { afterAll, afterEach, beforeAll, beforeEach, expect, it } from 'vitest';
import { type SimulatedLab, startSimulatedLab } from '../support/simulated-lab.ts';
import { type Loose, namesOf, type Resource } from '../support/resource.ts';

let cluster: SimulatedLab;
let jobs: Resource;
let cronJobs: Resource;
let pods: Resource;

beforeAll(async () => {
  cluster = await startSimulatedLab({ nodes: 2 });
});
afterAll(() => cluster.stop());
beforeEach(async () => {
  const namespace = await cluster.namespace();
  jobs = cluster.resource('batch/v1', 'jobs', namespace);
  cronJobs = cluster.resource('batch/v1', 'cronjobs', namespace);
  pods = cluster.resource('v1', 'pods', namespace);
});
afterEach(() => cronJobs.deleteCollection());

const forever = 'sleep 1000000';
const jobSpec = (script: string, more: object = {}, restartPolicy = 'Never') => ({
  template: {
    metadata: { labels: { job: 'work' } },
    spec: {
      restartPolicy,
      volumes: [{ name: 'data', emptyDir: {} }],
      containers: [
        {
          name: 'c',
          image: 'busybox',
          command: ['sh', '-c', script],
          volumeMounts: [{ name: 'data', mountPath: '/data' }],
        },
      ],
    },
  },
  ...more,
});
const createJob = (...args: Parameters<typeof jobSpec>) =>
  jobs.create({ metadata: { name: 'work' }, spec: jobSpec(...args) });
const createCronJob = (more: object) =>
  cronJobs.create({
    metadata: { name: 'tick' },
    spec: { schedule: '*/1 * * * ?', jobTemplate: { spec: jobSpec(forever) }, ...more },
  });
const indexed = (completions: number, parallelism: number) => ({ completionMode: 'Indexed', completions, parallelism });
const running = (count: number) =>
  cluster.eventually(`${count} running pods`, async () => {
    const { items } = await pods.list({ fieldSelector: 'status.phase=Running' });
    return items.length === count && (items as [Loose, ...Loose[]]);
  });

/** Waits for the end of the Job. Returns its counters, and its conditions as `type reason`. */
async function ended() {
  const isEnd = ({ type }: { type: string }) => type === 'Complete' || type === 'Failed';
  const status = await cluster.eventually(
    'the end of the Job',
    async () => {
      const job = await jobs.get('work');
      return job['status'].conditions?.some(isEnd) && job['status'];
    },
    300_000,
  );
  const {
    startTime: _start,
    completionTime: _end,
    conditions,
    ready,
    terminating,
    uncountedTerminatedPods,
    ...rest
  } = status;
  expect([ready, terminating, uncountedTerminatedPods]).toEqual([0, 0, {}]);
  expect((await pods.list()).items.flatMap(({ metadata }) => metadata.finalizers ?? [])).toEqual([]);
  return { ...rest, conditions: conditions.map(({ type, reason }: Loose) => `${type} ${reason}`) };
}
const complete = (reason = 'CompletionsReached') => [`SuccessCriteriaMet ${reason}`, `Complete ${reason}`];
const failed = (reason: string) => [`FailureTarget ${reason}`, `Failed ${reason}`];

it('[sig-apps] Job should adopt matching orphans and release non-matching pods [Conformance]', async () => {
  const job = await createJob(forever, { parallelism: 2, completions: 4 });
  const [{ metadata }] = await running(2);
  const now = async () => (await pods.get(metadata.name)).metadata;
  await pods.patch(metadata.name, { metadata: { ownerReferences: null } });
  await cluster.advance(3000);
  expect(await now()).toMatchObject({
    ownerReferences: [{ uid: job.metadata.uid, controller: true }],
    finalizers: ['batch.kubernetes.io/job-tracking'],
  });
  await pods.patch(metadata.name, { metadata: { labels: null } });
  await running(3);
  const { ownerReferences = [], finalizers = [] } = await now();
  expect([ownerReferences, finalizers]).toEqual([[], []]);
});

it('[sig-apps] Job should apply changes to a job status [Conformance]', async () => {
  await createJob(forever, { parallelism: 2, completions: 4 });
  await running(2);
  const condition = (type: string) => ({ type, status: 'True', lastTransitionTime: '2026-01-01T00:00:00Z' });
  const patch = {
    metadata: { annotations: { patchedstatus: 'true' } },
    status: { conditions: [condition('Patched')] },
  };
  const patched = await jobs.sub('status').patch('work', patch);
  expect(patched).toMatchObject(patch);
  await jobs.sub('status').update({ ...patched, status: { ...patched['status'], conditions: [condition('Updated')] } });
  await cluster.advance(3000);
  expect((await jobs.sub('status').get('work'))['status']).toMatchObject({
    active: 2,
    conditions: [condition('Updated')],
  });
});

it('[sig-apps] Job should delete a job [Conformance]', async () => {
  await createJob(forever, { parallelism: 2, completions: 4 });
  await running(2);
  await jobs.delete('work', { propagationPolicy: 'Background' });
  await cluster.advance(3000);
  expect([namesOf(await jobs.list()), namesOf(await pods.list())]).toEqual([[], []]);
});

it('[sig-apps] Job should manage the lifecycle of a job [Conformance]', async () => {
  await createJob('true', { parallelism: 2, completions: 4, suspend: true });
  await cluster.advance(5000);
  expect(namesOf(await pods.list())).toEqual([]);
  const patched = await jobs.patch('work', { metadata: { labels: { work: 'patched' } } });
  await jobs.update({ ...patched, spec: { ...patched['spec'], suspend: false } });
  expect(namesOf(await jobs.in(undefined).list({ labelSelector: 'work=patched' }))).toEqual(['work']);
  expect(await ended()).toEqual({ succeeded: 4, conditions: ['Suspended JobResumed', ...complete()] });
  await jobs.deleteCollection({ labelSelector: 'work=patched' });
  await cluster.eventually('no Job', async () => (await jobs.list()).items.length === 0);
});

it('[sig-apps] Job should run a job to completion when tasks sometimes fail and are locally restarted [Conformance]', async () => {
  await createJob(
    '[ -r /data/tried ] || { touch /data/tried; exit 1; }',
    { parallelism: 2, completions: 4 },
    'OnFailure',
  );
  expect(await ended()).toEqual({ succeeded: 4, conditions: complete() });
  expect((await pods.list()).items.map((pod) => pod['status'].containerStatuses[0].restartCount)).toEqual([1, 1, 1, 1]);
});

it('[sig-apps] Job should create pods for an Indexed job with completion indexes and specified hostname [Conformance]', async () => {
  await createJob('[ $(hostname) = work-$JOB_COMPLETION_INDEX ]', indexed(4, 2));
  expect(await ended()).toEqual({ succeeded: 4, completedIndexes: '0-3', conditions: complete() });
  const key = 'batch.kubernetes.io/job-completion-index';
  expect(
    (await pods.list()).items.map(({ metadata, spec }) => [
      metadata.labels?.[key],
      metadata.annotations?.[key],
      spec.hostname,
    ]),
  ).toEqual(['0', '1', '2', '3'].map((index) => [index, index, `work-${index}`]));
});

it('[sig-apps] Job should allow to use the pod failure policy on exit code to fail the job early [Conformance]', async () => {
  const rules = [{ action: 'FailJob', onExitCodes: { operator: 'In', values: [1] } }];
  await createJob('exit 1', { parallelism: 2, completions: 4, podFailurePolicy: { rules } });
  expect(await ended()).toEqual({ failed: 2, conditions: failed('PodFailurePolicy') });
});

it('[sig-apps] Job should allow to use a pod failure policy to ignore failure matching on DisruptionTarget condition [Conformance]', async () => {
  const rules = [{ action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] }];
  await createJob('sleep 20', { parallelism: 2, completions: 4, backoffLimit: 0, podFailurePolicy: { rules } });
  const [{ metadata }] = await running(2);
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: metadata.name } };
  await pods.sub('eviction').createFor(metadata.name, eviction);
  expect(await ended()).toEqual({ succeeded: 4, conditions: complete() });
  expect(namesOf(await pods.list())).not.toContain(metadata.name);
});

it('[sig-apps] Job should execute all indexes despite some failing when using backoffLimitPerIndex [Conformance]', async () => {
  await createJob('exit $((JOB_COMPLETION_INDEX % 2))', { ...indexed(4, 2), backoffLimitPerIndex: 1 });
  expect(await ended()).toEqual({
    succeeded: 2,
    failed: 4,
    completedIndexes: '0,2',
    failedIndexes: '1,3',
    conditions: failed('FailedIndexes'),
  });
});

it('[sig-apps] Job should mark indexes as failed when the FailIndex action is matched in podFailurePolicy [Conformance]', async () => {
  const rules = [{ action: 'FailIndex', onExitCodes: { operator: 'In', values: [1] } }];
  await createJob('exit $JOB_COMPLETION_INDEX', {
    ...indexed(2, 2),
    backoffLimitPerIndex: 1,
    podFailurePolicy: { rules },
  });
  expect(await ended()).toEqual({
    succeeded: 1,
    failed: 1,
    completedIndexes: '0',
    failedIndexes: '1',
    conditions: failed('FailedIndexes'),
  });
});

it('[sig-apps] Job should terminate job execution when the number of failed indexes exceeds maxFailedIndexes [Conformance]', async () => {
  await createJob('exit 1', { ...indexed(4, 1), backoffLimitPerIndex: 0, maxFailedIndexes: 0 });
  expect(await ended()).toEqual({ failed: 1, failedIndexes: '0', conditions: failed('MaxFailedIndexesExceeded') });
});

it('[sig-apps] Job with successPolicy should succeeded when all indexes succeeded [Conformance]', async () => {
  await createJob('true', { ...indexed(2, 2), successPolicy: { rules: [{ succeededCount: 2 }] } });
  expect(await ended()).toEqual({ succeeded: 2, completedIndexes: '0,1', conditions: complete('SuccessPolicy') });
});

it('[sig-apps] Job with successPolicy succeededCount rule should succeeded even when some indexes remain pending [Conformance]', async () => {
  const successPolicy = { rules: [{ succeededCount: 1 }] };
  await createJob(`[ $JOB_COMPLETION_INDEX = 0 ] || ${forever}`, { ...indexed(5, 2), successPolicy });
  expect(await ended()).toEqual({ succeeded: 1, completedIndexes: '0', conditions: complete('SuccessPolicy') });
});

it('[sig-apps] Job with successPolicy succeededIndexes rule should succeeded even when some indexes remain pending [Conformance]', async () => {
  const successPolicy = { rules: [{ succeededIndexes: '2' }] };
  await createJob(`[ $((JOB_COMPLETION_INDEX % 2)) = 0 ] || ${forever}`, { ...indexed(5, 2), successPolicy });
  expect(await ended()).toEqual({ succeeded: 2, completedIndexes: '0,2', conditions: complete('SuccessPolicy') });
});

/** The Jobs that exist now. They must be those that the CronJob calls active. */
async function activeJobs() {
  const names = namesOf(await jobs.list());
  expect(((await cronJobs.get('tick'))['status'].active ?? []).map(({ name }: Loose) => name)).toEqual(names);
  return names;
}
const firstJob = () => cluster.eventually('a Job', async () => (await jobs.list()).items[0]?.metadata.name, 61_000);

it('[sig-apps] CronJob should schedule multiple jobs concurrently [Conformance]', async () => {
  await createCronJob({ concurrencyPolicy: 'Allow' });
  await firstJob();
  await cluster.advance(65_000);
  expect(await activeJobs()).toHaveLength(2);
  await running(2);
});

it('[sig-apps] CronJob should not schedule jobs when suspended [Slow] [Conformance]', async () => {
  await createCronJob({ suspend: true });
  await cluster.advance(300_000);
  expect(await activeJobs()).toEqual([]);
});

it('[sig-apps] CronJob should not schedule new jobs when ForbidConcurrent [Slow] [Conformance]', async () => {
  await createCronJob({ concurrencyPolicy: 'Forbid' });
  const first = await firstJob();
  await cluster.advance(300_000);
  expect(await activeJobs()).toEqual([first]);
});

it('[sig-apps] CronJob should replace jobs when ReplaceConcurrent [Conformance]', async () => {
  await createCronJob({ concurrencyPolicy: 'Replace' });
  const minute = Number((await firstJob()).slice('tick-'.length));
  await cluster.advance(65_000);
  expect(await activeJobs()).toEqual([`tick-${minute + 1}`]);
  await running(1);
});
