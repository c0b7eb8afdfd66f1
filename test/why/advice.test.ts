// @module-tag cpu-bound
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Pod } from '../../src/kubernetes/api/index.ts';
import { type HealthView, reasonOf, repeatedErrorAdvice } from '../../src/why/index.ts';
import { type Clinic, openClinic } from './clinic.ts';
import { awaitCause, expectCause } from './expect-cause.ts';

describe('in a cluster', () => {
  let clinic: Clinic;
  beforeEach(async () => {
    clinic = await openClinic();
  });
  afterEach(() => clinic.close());

  const deployment = (name: string, spec: string, container = '') =>
    clinic.apply(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: ${name}}, spec: {${spec}, selector: {matchLabels: {id: ${name}}},
      template: {metadata: {labels: {app: web, id: ${name}}}, spec: {containers: [{name: main, image: nginx, ${container}}]}}}}`);
  const idsAfter = async (ms: number) => {
    await clinic.lab.advance(ms);
    return clinic.keeper.current.map(({ id }) => id);
  };

  it('a Service whose workload is scaled to 0, unless another one serves it', async () => {
    await deployment('blue', 'replicas: 0');
    await clinic.apply(
      '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}',
    );
    await awaitCause(clinic, {
      id: 'service-scaled-down',
      health: 'none',
      object: 'Service web',
      field: 'Deployment blue: spec.replicas',
      fixes: [{ change: 'Deployment blue', set: { 'spec.replicas': 1 } }],
    });
    await deployment('green', 'replicas: 1');
    expect(await idsAfter(500)).toEqual([]);
  });

  it('a paused Deployment, once it holds a change back', async () => {
    await deployment('web', 'replicas: 2');
    await clinic.lab.advance(5_000);
    await clinic.patch('Deployment', 'web', { spec: { paused: true } });
    expect(await idsAfter(5_000)).toEqual([]);
    await clinic.patch('Deployment', 'web', { spec: { template: { metadata: { labels: { version: '2' } } } } });
    await awaitCause(clinic, {
      id: 'rollout-paused',
      health: 'none',
      object: 'Deployment web',
      field: 'spec.paused',
      fixes: [{ change: 'Deployment web', set: { 'spec.paused': false } }],
    });
  });

  it('a Job that may start no pod', async () => {
    await clinic.apply(`{apiVersion: batch/v1, kind: Job, metadata: {name: sum}, spec: {suspend: true, parallelism: 0, completions: 1,
      template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ["true"]}]}}}}`);
    await awaitCause(clinic, {
      id: 'job-suspended',
      health: 'none',
      object: 'Job sum',
      field: 'spec.suspend',
      fixes: [{ change: 'Job sum', set: { 'spec.suspend': false } }],
    });
    await clinic.patch('Job', 'sum', { spec: { suspend: false } });
    await awaitCause(clinic, {
      id: 'job-no-parallelism',
      health: 'none',
      object: 'Job sum',
      field: 'spec.parallelism',
      fixes: [{ change: 'Job sum', set: { 'spec.parallelism': 1 } }],
    });
    await clinic.patch('Job', 'sum', { spec: { parallelism: 1 } });
    await clinic.lab.advance(10_000);
    await clinic.patch('Job', 'sum', { spec: { parallelism: 0 } });
    expect(await idsAfter(1_000)).toEqual([]);
  });

  it('a budget that allows no eviction, but not while it protects pods that are not ready', async () => {
    await clinic.apply(
      '{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 2, selector: {matchLabels: {app: web}}}}',
    );
    expect(await idsAfter(2_000)).toEqual([]);
    await deployment('web', 'replicas: 2', 'readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 15}');
    expect(await idsAfter(10_000)).toEqual([]);
    await awaitCause(clinic, {
      id: 'budget-blocks',
      health: 'none',
      object: 'PodDisruptionBudget web',
      field: 'spec.minAvailable',
    });
    await clinic.patch('Deployment', 'web', { spec: { replicas: 3 } });
    expect(await idsAfter(40_000)).toEqual([]);
  });

  it('a first readiness check that is far away', async () => {
    await deployment('web', 'replicas: 1', 'readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 3000}');
    await deployment('slow', 'replicas: 1', 'readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 120}');
    await awaitCause(clinic, {
      id: 'probe-delay',
      health: 'warning',
      object: 'Pod web-…',
      field: 'Deployment web: spec.template.spec.containers.0',
    });
    expect(await idsAfter(5_000)).toEqual(['probe-delay']);
  });
});

const view = { list: () => [], isPast: () => false } as unknown as HealthView;
const podWith = (container: object, volumes: readonly object[] = [{ name: 'data', emptyDir: {} }]) =>
  ({ metadata: { name: 'db' }, spec: { containers: [{ name: 'main', ...container }], volumes } }) as unknown as Pod;

describe('data on an emptyDir', () => {
  const at = (mountPath: string) => ({ image: 'postgres:17', volumeMounts: [{ name: 'data', mountPath }] });
  const postgres = at('/var/lib/postgresql/data');
  const claim = { name: 'kept', persistentVolumeClaim: { claimName: 'db' } };
  const adviceFor = ({ spec }: Pod) =>
    reasonOf({ metadata: { name: 'db' }, spec: { template: { spec } } } as never, 'Deployment', view);

  it('is told for a database', () => {
    const reason = adviceFor(podWith(postgres));
    expectCause(reason, {
      id: 'data-ephemeral',
      health: 'none',
      object: 'Deployment db',
      field: 'spec.template.spec.volumes.0.emptyDir',
    });
    expect(adviceFor(podWith({ ...at('/pg/'), env: [{ name: 'PGDATA', value: '/pg/data' }] }))).toBeDefined();
    expect(adviceFor(podWith({ ...at('/var/lib/mysql'), image: 'docker.io/library/mysql' }))).toBeDefined();
  });

  it.each([
    ['a cache in Redis', podWith({ ...at('/data'), image: 'redis' })],
    ['the folder of the socket', podWith(at('/var/run/postgresql'))],
    ['a folder whose name begins alike', podWith(at('/var/lib/postgres'))],
    ['a client', podWith({ ...postgres, args: ['psql'] })],
    ['another command', podWith({ ...postgres, command: ['sleep', '1'] })],
    ['data that PGDATA has moved', podWith({ ...postgres, env: [{ name: 'PGDATA', value: '/kept' }] })],
    ['a database in memory', podWith(postgres, [{ name: 'data', emptyDir: { medium: 'Memory' } }])],
    [
      'a claim inside the emptyDir',
      podWith(
        {
          ...postgres,
          volumeMounts: [
            { name: 'data', mountPath: '/var/lib' },
            { name: 'kept', mountPath: '/var/lib/postgresql' },
          ],
        },
        [{ name: 'data', emptyDir: {} }, claim],
      ),
    ],
  ])('is not told for %s', (_, pod) => expect(adviceFor(pod)).toBeUndefined());
});

describe('an error in the log of a ready pod', () => {
  const adviceFor = (line: string, times = 3) => {
    const log = Array.from({ length: times }, (_, second) => `12:00:0${second} ${line}\nok\n`).join('');
    return repeatedErrorAdvice(podWith({}), 'main', log, { ...view, get: () => undefined });
  };

  it('is shown as it is, if it comes again and again', () => {
    const reason = adviceFor('cannot read from db:6379: WRONGPASS');
    expectCause(reason, { id: 'log-repeats', health: 'none', object: 'Pod db' });
    expect(adviceFor('cannot read from db:6379: WRONGPASS', 2)).toBeUndefined();
  });

  it.each([
    'GET /error 200',
    '5 done, 0 failed',
    '{"error":null}',
    'failed=0',
    'INFO retried what failed',
    '[error] no /favicon.ico',
  ])('is not seen in: %s', (line) => expect(adviceFor(line)).toBeUndefined());
});
