import { expect, it, onTestFinished } from 'vitest';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';

const hourMs = 3_600_000;

/** A lab with a token and a CronJob, on a computer whose date is nine hours ahead. */
async function startAhead() {
  const right = createSimulatedWorld(1);
  const date = { aheadMs: 9 * hourMs };
  const world = { ...right, clock: { ...right.clock, nowMs: () => right.clock.nowMs() + date.aheadMs } };
  const home = { world, store: openMemoryStore() };
  const start = () => startSimulatedLab({ nodes: 1, clockDisk: world.disk }, home);
  let lab = await start();
  onTestFinished(() => lab.stop());
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'a', image: 'busybox' }] } };
  const spec = { schedule: '* * * * *', jobTemplate: { spec: { template } } };
  await lab.resource('batch/v1', 'cronjobs', 'default').create({ metadata: { name: 'tick' }, spec });
  const { status } = await lab
    .resource('v1', 'serviceaccounts', 'default')
    .sub('token')
    .createFor('default', { spec: {} });
  const labels = { app: 'web' };
  const web = { metadata: { labels }, spec: { containers: [{ name: 'a', image: 'nginx' }] } };
  const deployments = () => lab.resource('apps/v1', 'deployments', 'default');
  await deployments().create({
    metadata: { name: 'web' },
    spec: { minReadySeconds: 2, selector: { matchLabels: labels }, template: web },
  });
  await lab.advance(260_000);
  const jobs = async () =>
    (await lab.resource('batch/v1', 'jobs', 'default').list()).items.map((job) => job.metadata.name);
  return {
    date,
    async restart() {
      await lab.stop();
      lab = await start();
    },
    async afterTwoMinutes() {
      const before = await jobs();
      await lab.advance(120_000);
      expect((await deployments().get('web')).status.availableReplicas).toBe(1);
      const { time, realTime } = (await lab.resource('lab.drydock.dev/v1alpha1', 'clocks').get('cluster')).status;
      return {
        newJobs: (await jobs()).filter((name) => !before.includes(name)).length,
        tokenWorks: (await lab.apiServer.authenticateToken(status.token)).done,
        hoursAhead: (Date.parse(time) - Date.parse(realTime)) / hourMs,
      };
    },
  };
}

it('goes on when the date is set back, and meets the date again when it jumps forward', async () => {
  const lab = await startAhead();
  lab.date.aheadMs = 0;
  expect(await lab.afterTwoMinutes()).toEqual({ newJobs: 2, tokenWorks: true, hoursAhead: 9 });
  lab.date.aheadMs = 9 * hourMs;
  expect(await lab.afterTwoMinutes()).toEqual({ newJobs: 2, tokenWorks: true, hoursAhead: 0 });
});

it('takes the earlier date at a restart, and keeps its tokens and CronJobs working', async () => {
  const lab = await startAhead();
  lab.date.aheadMs = 0;
  await lab.restart();
  expect(await lab.afterTwoMinutes()).toEqual({ newJobs: 2, tokenWorks: true, hoursAhead: 0 });
});
