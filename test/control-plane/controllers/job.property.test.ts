// @module-tag cpu-bound
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import {
  type CronJob,
  formatTime,
  hasJobCondition,
  isJobFinished,
  isPodTerminal,
  type Job,
  jobs,
  type JobSpec,
  parseCronSchedule,
  type Pod,
  pods,
} from '../../../src/kubernetes/api/index.ts';
import type { Transport } from '../../../src/kubernetes/client/index.ts';
import { startsOf } from '../../../src/control-plane/controllers/cronjob/schedule-times.ts';
import { startControllers } from '../../../src/control-plane/controllers/index.ts';
import { completionIndexKey } from '../../../src/control-plane/controllers/job/indexes.ts';
import { planJob } from '../../../src/control-plane/controllers/job/plan.ts';
import { startControlPlane } from './control-plane.ts';

const template = { spec: { nodeName: 'n', restartPolicy: 'Never', containers: [{ name: 'c', image: 'i' }] } };
const runs = Number(process.env['RUNS'] ?? 40);

/** A Job controller that can end between any two of its requests, and then starts anew. */
function mortalController({ server, world }: Awaited<ReturnType<typeof startControlPlane>>) {
  let life = { requestsLeft: Number.POSITIVE_INFINITY };
  const start = (own: typeof life) =>
    startControllers({
      transportFor(user): Transport {
        const transport = server.transportFor(user);
        return {
          request: (request) => (own.requestsLeft-- > 0 ? transport.request(request) : new Promise(() => undefined)),
          watch: (request, sink) => transport.watch(request, sink),
        };
      },
      world,
      rootCertificatePem: '',
      resources: server.resources,
      only: ['job'],
    });
  let running = start(life);
  return {
    dieAfter(requests: number) {
      life.requestsLeft = Math.min(life.requestsLeft, requests);
    },
    revive() {
      if (life.requestsLeft === Number.POSITIVE_INFINITY) return;
      life.requestsLeft = 0;
      running.dispose();
      life = { requestsLeft: Number.POSITIVE_INFINITY };
      running = start(life);
    },
    dispose: () => running.dispose(),
  };
}

const specs = fc
  .record({
    completions: fc.integer({ min: 1, max: 7 }),
    parallelism: fc.integer({ min: 1, max: 4 }),
    podReplacementPolicy: fc.constantFrom('Failed', 'TerminatingOrFailed'),
    more: fc.constantFrom<Partial<JobSpec>>(
      { backoffLimit: 100 },
      { backoffLimit: 2 },
      { completionMode: 'Indexed', backoffLimit: 100 },
      { completionMode: 'Indexed', backoffLimitPerIndex: 1 },
    ),
  })
  .map(({ more, ...spec }) => ({ ...spec, ...more, template }));
const steps = fc.array(
  fc.record({
    action: fc.constantFrom('Succeeded', 'Failed', 'delete', 'delete ended', 'crash', 'crash', 'revive'),
    choice: fc.nat(5),
    waitMs: fc.constantFrom(0, 0, 1100, 1100, 45_000),
  }),
  { minLength: 10, maxLength: 30 },
);

it('counts each pod once and keeps to parallelism, whenever pods fail and the controller ends', async () => {
  await fc.assert(
    fc.property(specs, steps, async (spec, story) => {
      const plane = await startControlPlane();
      const controller = mortalController(plane);
      const client = plane.admin.resource(pods);
      const job = await plane.admin.resource(jobs).create({ metadata: { namespace: 'default', name: 'j' }, spec });

      // What really happened. The first end of a pod is its result.
      const results = new Map<string, { readonly hasSucceeded: boolean; readonly index: string }>();
      const busy = new Map<string, string>();
      const problems: string[] = [];
      const watch = client.watch(
        {},
        {
          onEvents(events) {
            for (const pod of events.map(({ object }) => object as Pod)) {
              const { uid, annotations, deletionTimestamp } = pod.metadata;
              const index = annotations?.[completionIndexKey] ?? uid;
              const isOver =
                isPodTerminal(pod) || (deletionTimestamp !== undefined && spec.podReplacementPolicy !== 'Failed');
              if (isOver && !results.has(uid))
                results.set(uid, { hasSucceeded: pod.status?.phase === 'Succeeded', index });
              if (isOver) busy.delete(uid);
              else busy.set(uid, index);
              if (busy.size > spec.parallelism) problems.push(`${busy.size} pods at once`);
              if (new Set(busy.values()).size < busy.size) problems.push(`two pods for index ${index}`);
            }
          },
          onClose: () => undefined,
        },
      );
      /** As a kubelet would. A pod that is being deleted fails, and then goes. */
      const end = async ({ metadata }: Pod, wanted: string) => {
        const isDeleted = metadata.deletionTimestamp !== undefined;
        await client.patch(metadata, { status: { phase: isDeleted ? 'Failed' : wanted } }, { subresource: 'status' });
        if (isDeleted) await client.delete(metadata, { gracePeriodSeconds: 0 });
      };

      /** The pods that still run when a Job fails count as failed, whatever they do afterwards. */
      const pass = async (ms: number) => {
        await plane.settle(ms);
        if (!hasJobCondition(await plane.admin.resource(jobs).get(job.metadata), 'FailureTarget')) return;
        for (const [uid, index] of busy) results.set(uid, { hasSucceeded: false, index });
      };

      await plane.settle(200);
      for (const { action, choice, waitMs } of story) {
        const candidates = (await plane.pods()).filter((pod) => isPodTerminal(pod) === (action === 'delete ended'));
        const pod = candidates[choice % candidates.length];
        if (action === 'crash') controller.dieAfter(choice);
        else if (action === 'revive') controller.revive();
        else if (pod !== undefined)
          await (action.startsWith('delete') ? client.delete(pod.metadata) : end(pod, action));
        await pass(waitMs);
      }
      controller.revive();
      let last = job;
      for (let round = 0; round < 30 && !isJobFinished(last); round++) {
        await pass(600_000);
        for (const pod of await plane.pods()) if (!isPodTerminal(pod)) await end(pod, 'Succeeded');
        last = await plane.admin.resource(jobs).get(job.metadata);
      }

      const successes = [...results.values()].filter(({ hasSucceeded }) => hasSucceeded);
      const { succeeded = 0, failed = 0, conditions = [], failedIndexes } = last.status ?? {};
      expect({
        problems,
        succeeded,
        failed,
        indexes: new Set(successes.map(({ index }) => index)).size,
        end: conditions.at(-1)?.type,
        finalizers: (await plane.pods()).flatMap(({ metadata }) => metadata.finalizers ?? []),
      }).toEqual({
        problems: [],
        succeeded: successes.length,
        failed: results.size - successes.length,
        indexes: successes.length,
        end: failed > (spec.backoffLimit ?? 100) || failedIndexes ? 'Failed' : 'Complete',
        finalizers: [],
      });
      if (conditions.at(-1)?.type === 'Complete') expect(succeeded).toBe(spec.completions);
      watch.dispose();
      controller.dispose();
      plane.controllers.dispose();
    }),
    { numRuns: runs },
  );
}, 600_000);

it('frees the pods of a Job that was deleted while no controller ran', async () => {
  const plane = await startControlPlane();
  const controller = mortalController(plane);
  const job = await plane.admin
    .resource(jobs)
    .create({ metadata: { namespace: 'default', name: 'j' }, spec: { template } });
  const finalizers = async () => (await plane.pods()).map(({ metadata }) => metadata.finalizers ?? []);
  await plane.settle(1000);
  controller.dieAfter(0);
  await plane.admin.resource(jobs).delete(job.metadata);
  await plane.settle(1000);
  expect(await finalizers()).toEqual([['batch.kubernetes.io/job-tracking']]);
  controller.revive();
  await plane.settle(1000);
  expect(await finalizers()).toEqual([[]]);
});

it('creates at most 1,000 pods that find no node, however many a Job wants', () => {
  const spec = { parallelism: 2 ** 31 - 1, completions: 2 ** 31 - 1, template: { spec: { containers: [] } } };
  const plan = (count: number) =>
    planJob(
      { metadata: { name: 'j' }, spec } as unknown as Job,
      new Array(count).fill({ metadata: {}, spec: {} }),
      [],
      0,
    );
  expect([0, 700, 1000].map((count) => plan(count).create.length)).toEqual([500, 300, 0]);
  expect(plan(1000).events.map(([, reason]) => reason)).toEqual(['TooManyPendingPods']);
});

const scheduleOf = (text: string) => {
  const parsed = parseCronSchedule(text);
  if ('error' in parsed) throw new Error(parsed.error);
  return parsed.schedule;
};
const createdAt = (ms: number) => ({ metadata: { creationTimestamp: formatTime(ms) }, spec: {} }) as CronJob;
const marchMs = Date.UTC(2026, 2, 27);

it('finds the same missed start as a walk through all of them', async () => {
  const texts = ['*/17 * * * *', '30 6-16/4 * * 1-5', '0,1,2 0 * * *', '@every 47m', 'TZ=Europe/Berlin 30 2 * * *'];
  const seconds = fc.nat(4 * 86_400);
  await fc.assert(
    fc.property(fc.constantFrom(...texts), seconds, seconds, (text, start, length) => {
      const schedule = scheduleOf(text);
      const sinceMs = marchMs + start * 1000;
      const nowMs = sinceMs + length * 1000;
      let dueMs: number | undefined;
      let nextMs = schedule.next(sinceMs) as number;
      for (; nextMs <= nowMs; nextMs = schedule.next(nextMs) as number) dueMs = nextMs;
      expect(startsOf(createdAt(sinceMs), schedule, nowMs)).toMatchObject({ dueMs, nextMs });
    }),
  );
});

it('looks at a schedule only a few times, even if it was missed for fifty years', () => {
  const schedule = scheduleOf('* * * 1 *');
  let looks = 0;
  const next = (ms: number) => {
    looks++;
    return schedule.next(ms);
  };
  expect(startsOf(createdAt(0), { next }, marchMs)).toMatchObject({
    dueMs: Date.UTC(2026, 0, 31, 23, 59),
    hasMissedMany: true,
  });
  expect(looks).toBeLessThan(30);
});
