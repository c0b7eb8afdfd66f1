import { afterEach, beforeEach, expect, it } from 'vitest';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { findBackingServices } from '../../../src/project/trial/backing/backing-services.ts';
import { recordPods } from '../../../src/project/trial/backing/record-pods.ts';
import { passUntil } from '../../support/pass-until.ts';
import { type SimulatedLab, startSimulatedLab } from '../../support/simulated-lab.ts';

let lab: SimulatedLab;
beforeEach(async () => {
  lab = await startSimulatedLab();
});
afterEach(() => lab.stop());

const workload = { kind: 'Deployment', name: 'web', namespace: 'default' };
const deployments = () => lab.resource('apps/v1', 'deployments', 'default');
const client = () => createClient(lab.cluster.adminTransport);

/** Starts one pod behind a Service, and then the record. */
async function start(container: object, service: object = {}) {
  const labels = { app: 'web' };
  const spec = { terminationGracePeriodSeconds: 10, containers: [{ name: 'main', ...container }] };
  await lab
    .resource('v1', 'services', 'default')
    .create({ metadata: { name: 'web' }, spec: { selector: labels, ports: [{ port: 80 }], ...service } });
  await deployments().create({
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
  });
  await lab.advance(10_000);
  const recorder = await passUntil(lab.world.clock, recordPods(client(), [workload]));
  await lab.advance(1);
  const sinceMs = lab.cluster.clock.nowMs();
  const lines = (fromMs = sinceMs) =>
    recorder
      .read(fromMs)
      .flatMap(({ events }) => events.map(({ atMs, type, exitCode }) => [atMs, type, exitCode].join(' ').trim()));
  return { recorder, lines };
}

const scale = (replicas: number) => deployments().patch('web', { spec: { replicas } });

it('begins with what holds, and times a stop to the millisecond', async () => {
  const { lines } = await start({ image: 'nginx:1.27', lifecycle: { preStop: { sleep: { seconds: 3 } } } });
  await lab.advance(123);
  await scale(0);
  await lab.advance(20_000);
  expect(lines()).toMatchInlineSnapshot(`
    [
      "0 created",
      "0 started",
      "0 listening",
      "0 ready",
      "0 routed",
      "123 deleting",
      "3123 signalled",
      "3123 closed",
      "3123 exited 0",
      "3123 unready",
      "3123 unrouted",
      "3123 gone",
    ]
  `);
  expect(lines(lab.cluster.clock.nowMs())).toEqual([]);
});

it('shows a pod that is routed before it listens, behind a headless Service with a named port', async () => {
  const { lines } = await start(
    {
      image: 'nginx:1.27',
      command: ['sh', '-c', 'sleep 12.5; exec nginx -g "daemon off;"'],
      ports: [{ name: 'http', containerPort: 80 }],
    },
    { clusterIP: 'None', ports: [{ port: 8080, targetPort: 'http' }] },
  );
  await lab.advance(10_000);
  expect(lines()).toMatchInlineSnapshot(`
    [
      "0 created",
      "0 started",
      "0 ready",
      "0 routed",
      "2499 listening",
    ]
  `);
});

const stubborn = { image: 'busybox', command: ['sh', '-c', 'trap "" TERM; while true; do sleep 1; done'] };
const endsOf = (lines: readonly string[]) => lines.filter((line) => /killed|exited|probe/.test(line));

it('calls a container killed at the end of its grace period', async () => {
  const { lines } = await start(stubborn);
  await scale(0);
  await lab.advance(20_000);
  expect(endsOf(lines())).toEqual(['10000 killed 137']);
});

it('does not call a container killed for its exit code', async () => {
  const { lines } = await start({ ...stubborn, command: ['sh', '-c', 'trap "exit 137" TERM; sleep 100 & wait'] });
  await scale(0);
  await lab.advance(20_000);
  expect(endsOf(lines())).toEqual(['0 exited 137']);
});

it("tells a probe's kill from both", async () => {
  const livenessProbe = { tcpSocket: { port: 80 }, initialDelaySeconds: 15, failureThreshold: 1 };
  const { lines } = await start({ ...stubborn, livenessProbe });
  await lab.advance(28_000);
  expect(endsOf(lines())).toEqual([expect.stringMatching(/^\d+ probe-restart$/)]);
  expect(lines().filter((line) => line.endsWith('started'))).toHaveLength(2);
});

it('keeps nothing while nobody watches', async () => {
  const { recorder } = await start({ image: 'nginx:1.27' });
  const changes = lab.resource('lab.drydock.dev/v1alpha1', 'podchanges');
  expect((await changes.list()).items).not.toEqual([]);
  recorder.dispose();
  await scale(2);
  await lab.advance(5_000);
  expect((await changes.list()).items).toEqual([]);
});

const redis = (folder: string, role: string) => ({ database: { engine: 'redis', container: 'main', folder, role } });

it.each([
  [{ image: 'redis:7' }, [redis('/data', 'cache')]],
  [{ image: 'redis:7', args: ['--save', ''] }, [redis('/data', 'cache')]],
  [{ image: 'redis:7', args: ['--save', '60', '1', '--dir', '/tmp'] }, [redis('/tmp', 'store')]],
  [{ image: 'redis:7', args: ['--replicaof', 'other', '6379'] }, [redis('/data', 'replica')]],
  [
    { image: 'redis:7', command: ['sh', '-c', 'cd /tmp; echo appendonly yes > my.conf; exec redis-server my.conf'] },
    [redis('/tmp', 'store')],
  ],
  [{ image: 'mysql:8' }, [{ placeholder: 'MySQL', isDatabase: true }]],
  [{ image: 'postgres:17', command: ['sh', '-c', 'psql -h postgres; sleep 1000'] }, []],
  [{ image: 'redis:7', command: ['sleep', '1000'] }, []],
  [{ image: 'nginx:1.27' }, []],
])('finds the backing services of %j', async (container, expected) => {
  const { recorder } = await start(container);
  expect(await passUntil(lab.world.clock, findBackingServices(client(), recorder.read(0)))).toMatchObject(expected);
});
