// @module-tag cpu-bound
import { afterEach, expect, it, vi } from 'vitest';
import { chooseCause } from '../../../../../src/editor/extension/course/project/trial-cause.ts';
import type { Reason } from '../../../../../src/why/index.ts';
import { runTrial } from '../../../../../src/editor/extension/course/project/trials.ts';
import { TrialRun } from '../../../../../src/editor/extension/course/project/trial-run.ts';
import { Visitor } from '../../../../../src/editor/extension/course/project/visitor.ts';
import type { TrialReport } from '../../../../../src/editor/lessons/index.ts';
import { type Container, resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { TrafficSender } from '../../../../../src/lab/controllers/traffic-sender.ts';
import type { Clock } from '../../../../../src/platform/index.ts';
import { startNodeLab } from '../../../../lab/cluster/node-config/harness.ts';
import { simulatedSession } from '../../simulated-session.ts';

const namespace = 'default';
const allApps = ['web', 'db', 'api'];
afterEach(() => void vi.restoreAllMocks());

type Answer = { result: number; body: string };

/** Answers each request that the lab sends. `answer` gets the name of the sending pod. */
function fakeResponses(answer: (sender: string) => Answer | Promise<Answer>): void {
  type Sender = { spec: { pod: string }; request(): Promise<unknown> };
  vi.spyOn(TrafficSender.prototype as unknown as Sender, 'request').mockImplementation(async function (this: Sender) {
    return answer(this.spec.pod);
  });
}

/** Node.js can't run on the simulated clock, so the API's responses are faked. */
async function tryApp(apps: readonly string[], startMs: number, status: number): Promise<TrialReport> {
  const lab = await startNodeLab({ nodes: 1 });
  const { clock } = lab.world;
  for (const app of apps) {
    const pod = {
      metadata: { namespace, name: app, labels: { app } },
      spec: { containers: [{ name: app, image: 'nginx' }] },
    };
    await lab.passUntil(lab.client.resource(resourceRefs.Pod).create(pod));
  }
  const startedAtMs = clock.elapsedMs() + startMs;
  fakeResponses((sender) => {
    const result = clock.elapsedMs() < startedAtMs ? 503 : sender === 'api' ? 200 : status;
    return { result, body: JSON.stringify({ pod: 'api', title: 'Hi', author: sender }) };
  });
  const session = simulatedSession(lab);
  const options = { session, namespace, signal: new AbortController().signal, onReport: () => undefined };
  return lab.passUntil(runTrial('entry', options)).finally(() => lab.stop());
}

it.each([
  ['passes an app that needs a minute to start', allApps, 60_000, 200, 'passed', 'Pods that answered: {0}.'],
  ['fails an app that has started and gives errors', allApps, 0, 500, 'failed', 'The request for {0} failed ({1}).'],
  ['fails an app that was not applied', [], 0, 200, 'failed', 'No pod has the label app={0}. Apply its Deployment.'],
  [
    'gives no verdict on an app that is still starting',
    allApps,
    Infinity,
    200,
    'stopped',
    'No result after {0} seconds of waiting. If your computer is busy, run the trial again.',
  ],
])('a trial %s', async (_, apps, startMs, status, phase, text) => {
  const report = await tryApp(apps, startMs, status);
  expect([report.phase, report.sentences[0]?.text]).toEqual([phase, text]);
});

/** Tries a front end beside a broken pod that is no part of the app. */
async function tryPage(
  container: Partial<Container>,
  selected = 'web',
  status = async (_: Clock) => 200,
  lateSecret = '',
) {
  const lab = await startNodeLab({ nodes: 1 });
  const { client, world } = lab;
  for (const [name, fields] of [
    ['stray', { image: 'ngnix' }],
    ['web', container],
  ] as const) {
    const spec = { containers: [{ name, image: 'nginx', ...fields }] };
    await lab.passUntil(
      client.resource(resourceRefs.Pod).create({ metadata: { namespace, name, labels: { app: name } }, spec }),
    );
  }
  if (lateSecret !== '') {
    await lab.advance(3000);
    await lab.passUntil(client.resource(resourceRefs.Secret).create({ metadata: { namespace, name: lateSecret } }));
  }
  const spec = { selector: { app: selected }, ports: [{ port: 80 }] };
  await lab.passUntil(client.resource(resourceRefs.Service).create({ metadata: { namespace, name: 'web' }, spec }));
  fakeResponses(async () => ({ result: await status(world.clock), body: '{"pod":"web"}' }));
  const startMs = world.clock.elapsedMs();
  const options = {
    session: simulatedSession(lab),
    namespace,
    signal: new AbortController().signal,
    onReport: () => undefined,
  };
  const report = await lab.passUntil(runTrial('page', options));
  const seconds = (world.clock.elapsedMs() - startMs) / 1000;
  await lab.stop();
  return { ...report, seconds };
}

it.each<[string, Partial<Container>, string]>([
  ['a wrong probe port', { readinessProbe: { httpGet: { port: 81 } } }, 'probe-port'],
  ['a wrong probe path', { readinessProbe: { httpGet: { port: 80, path: '/none' } } }, 'not-ready'],
  ['a missing Secret', { envFrom: [{ secretRef: { name: 'none' } }] }, 'config-missing'],
  ['a request that fits no node', { resources: { requests: { cpu: '500' } } }, 'pending-cpu'],
])('a trial fails early for %s, and names it', async (_, container, id) => {
  const { phase, cause, seconds } = await tryPage(container);
  expect([phase, cause?.id, cause?.object.name]).toEqual(['failed', id, 'web']);
  expect(seconds).toBeLessThan(30);
});

it('a trial passes an app that fails its probe for a minute while it starts', async () => {
  const command = ['sh', '-c', 'sleep 60; nginx -g "daemon off;"'];
  expect((await tryPage({ command, readinessProbe: { httpGet: { port: 80 } } })).phase).toBe('passed');
});

it('a trial passes an app that was applied before its Secret', async () => {
  expect((await tryPage({ envFrom: [{ secretRef: { name: 'late' } }] }, 'web', undefined, 'late')).phase).toBe(
    'passed',
  );
});

it('a failed trial lists what to check only if the app has no known cause', async () => {
  const [known, unknown] = [await tryPage({}, 'wbe', async () => 502), await tryPage({}, 'web', async () => 502)];
  expect([known.cause?.object.kind, known.sentences.length]).toEqual(['Service', 1]);
  expect([unknown.cause, unknown.sentences.length]).toEqual([undefined, 2]);
});

it.each([
  ['failed', 0],
  ['stopped', 12_000],
])('a trial has %s if one request fails after %i ms, since a busy computer may cause a timeout', async (phase, ms) => {
  let count = 0;
  const status = async (clock: Clock) => (++count === 5 ? clock.sleep(ms).then(() => 500) : 200);
  expect((await tryPage({}, 'web', status)).phase).toBe(phase);
});

/** Deletes one of two pods under traffic, in a lab so busy that its Service follows only 6 s later. */
async function loseRequests(preStopSeconds: number) {
  const lab = await startNodeLab({ nodes: 1, scheduleEndpointRemoval: (remove) => clock.schedule(6000, remove) });
  const clock: Clock = lab.world.clock;
  const pods = lab.client.resource(resourceRefs.Pod);
  const container = {
    name: 'web',
    image: 'nginx',
    command: ['sh', '-c', 'echo "$SITE" >/etc/nginx/conf.d/default.conf; exec nginx -g "daemon off;"'],
    env: [{ name: 'SITE', value: `server { return 200 '{"pod":"web"}'; }` }],
    lifecycle: { preStop: { sleep: { seconds: preStopSeconds } } },
  };
  const { signal } = new AbortController();
  const run = new TrialRun({ session: simulatedSession(lab), namespace, signal, onReport: () => undefined });
  const browse = async (): Promise<Visitor> => {
    for (const name of ['old', 'other'])
      await pods.create({ metadata: { namespace, name, labels: { app: 'web' } }, spec: { containers: [container] } });
    const spec = { selector: { app: 'web' }, ports: [{ port: 80 }] };
    await lab.client.resource(resourceRefs.Service).create({ metadata: { namespace, name: 'web' }, spec });
    await run.settle('web');
    const visitor = new Visitor(run, await run.startVisitor());
    await visitor.browseDuring(['http://web/'], () =>
      pods.delete({ namespace, name: 'old' }).then(() => clock.sleep(10_000)),
    );
    return visitor;
  };
  const { replies } = await lab.passUntil(browse()).finally(() => lab.stop());
  expect(replies.length).toBeGreaterThan(20);
  return { isCounted: replies.some(({ problem }) => problem !== undefined), tally: run.tally };
}

it('a trial reports what a late Service loses after a preStop hook, and does not count it', async () => {
  const { isCounted, tally } = await loseRequests(3);
  const [failedCount, excusedCount] = [tally[0]?.values?.[1], tally[1]?.values?.[0]];
  expect(isCounted).toBe(false);
  expect(Number(failedCount)).toBeGreaterThan(0);
  expect(excusedCount).toBe(failedCount);
});

it('a trial counts what a late Service loses without a preStop hook', async () =>
  expect((await loseRequests(0)).isCounted).toBe(true));

it('a trial does not blame a server’s log for a request that fails only through the Ingress', () => {
  const log = {
    id: 'log-repeats',
    advice: 'observation',
    object: { apiVersion: 'v1', kind: 'Deployment', name: 'web' },
  } as Reason;
  expect([chooseCause([log], ['web']), chooseCause([log], ['Ingress', 'web'])]).toEqual([log, undefined]);
});
