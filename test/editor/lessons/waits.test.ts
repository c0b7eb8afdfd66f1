// @module-tag cpu-bound
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { DisposableStore } from '../../../src/base/index.ts';
import { createObjectStore } from '../../../src/editor/extension/cluster/connection/object-store.ts';
import {
  type Lesson,
  type LessonReach,
  type LessonSession,
  noProgress,
  parseLesson,
  parseProgress,
  startLessonSession,
} from '../../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { admin } from '../../support/simulated-lab.ts';
import { type NodeLab, startNodeLab } from '../../lab/cluster/node-config/harness.ts';

const minuteMs = 60_000;
const namespace = 'default';
let lab: NodeLab;
let store: DisposableStore;

beforeEach(async () => {
  store = new DisposableStore();
  lab = await startNodeLab({ nodes: 1 });
});
afterEach(() => {
  store.dispose();
  return lab.stop();
});

/** Opens a lesson of one step with one check. */
async function open(check: object, step = {}, progress = noProgress, reach = {}): Promise<LessonSession> {
  const steps = [{ id: 'a', type: 'do', checks: [{ id: 'a', ...check }], ...step }];
  const lesson = parseLesson(
    JSON.stringify({ id: 'a', minutes: 5, namespace, needsSuccess: true, steps }),
    '# A\n\nA.\n\n## a: A\n\nA.\n\n- check a: A\n',
  );
  return openLesson(lesson, progress, reach);
}

async function openLesson(
  lesson: Lesson,
  progress = noProgress,
  reach = {},
  set = async () => 'scene',
): Promise<LessonSession> {
  const [{ client }, { clock }] = [lab, lab.world];
  const objects = store.add(createObjectStore(client, clock, () => undefined));
  const scene = {
    set,
    clear: async () => undefined,
    informerOf: () => objects.informer(resourceRefs.Pod),
  };
  const session = store.add(
    startLessonSession({ lesson, progress, client, clock, scene, reach: reach as LessonReach }),
  );
  await lab.advance(1000);
  return session;
}

const isDone = ({ state }: LessonSession): boolean => state.progress.doneSteps.length > 0;

async function createPod(readinessProbe: object = { tcpSocket: { port: 80 } }): Promise<void> {
  const spec = { containers: [{ name: 'web', image: 'nginx', readinessProbe }] };
  await lab.passUntil(lab.client.resource(resourceRefs.Pod).create({ metadata: { namespace, name: 'web' }, spec }));
  await lab.advance(2 * minuteMs);
}

/** Sends a request as this command of kubectl does. */
async function getService(command: string, name: string): Promise<void> {
  const transport = lab.cluster.apiServer.transportFor(admin);
  const client = createClient({ ...transport, request: (request) => transport.request({ ...request, command }) });
  await lab.passUntil(Promise.allSettled([client.resource(resourceRefs.Service).get({ namespace, name })]));
}

describe('a command', () => {
  /** Starts a command line that reads a Service, and lets it run for a minute. */
  async function start(line: string, subcommand: string, name = 'kubernetes', step = {}): Promise<LessonSession> {
    const command = `kubectl ${subcommand}`;
    const session = await open({ request: { command } }, step);
    session.commandStarted(line);
    await getService(command, name);
    await lab.advance(minuteMs);
    return session;
  }

  it.each([0, 1])('is awaited until it ends with %d, and the check names it', async (exitCode) => {
    const line = 'kubectl exec web -- sh -c "sleep 60"';
    const session = await start(line, 'exec');
    expect(session.state.results.get('a')).toMatchObject({ passed: false, missing: { values: [line] } });
    await lab.passUntil(session.commandEnded(line, exitCode).then(session.evaluated));
    expect(isDone(session)).toBe(exitCode === 0);
  });

  it.each([
    ['kubernetes', true],
    ['missing', false],
  ])('that watches %s counts while it runs: %s', async (name, counts) => {
    expect(isDone(await start(`kubectl get service ${name} -w`, 'get', name))).toBe(counts);
  });

  it('does not count if it was refused, although no shell reports it', async () => {
    const session = await open({ request: { command: 'kubectl get' } });
    await getService('kubectl get', 'missing');
    await lab.advance(minuteMs);
    expect(session.state.results.get('a')?.missing?.text).toMatch(/^The command has failed/);
  });

  it.each([
    [1, false],
    [0, true],
    [undefined, true],
  ])('whose report with the exit code %s comes after its request counts: %s', async (exitCode, counts) => {
    const session = await open({ request: { command: 'kubectl get' } });
    session.commandStarted('ls');
    await lab.passUntil(session.commandEnded('ls', 0));
    await getService('kubectl get', 'kubernetes');
    await lab.advance(1500);
    if (exitCode !== undefined) {
      session.commandStarted('kubectl get services');
      await lab.passUntil(session.commandEnded('kubectl get services', exitCode));
    }
    await lab.advance(minuteMs);
    expect(isDone(session)).toBe(counts);
  });

  it('counts while it runs if the lesson says that it keeps running', async () => {
    const run = 'kubectl exec web -- tail -f log';
    expect(isDone(await start(run, 'exec', 'kubernetes', { commands: [{ run, keepsRunning: true }] }))).toBe(true);
  });
});

describe('when its pod is deleted, a tick', () => {
  const pod = { id: 'a', object: 'pods/web' };

  async function openAndDelete(checks: readonly Record<string, unknown>[]): Promise<LessonSession> {
    const step = { id: 'a', type: 'do', ask: [{ id: 'word', pattern: '.+' }], options: ['x', 'y'], right: 'x', checks };
    const lines = ['ask word', 'option x', 'option y', 'reply y', ...checks.map(({ id }) => `check ${id}`)].map(
      (name) => `- ${name}: A`,
    );
    const words = ['# A', '## a: A', ...lines].join('\n');
    const lesson = parseLesson(JSON.stringify({ id: 'a', namespace, steps: [step] }), words);
    const session = await openLesson(lesson, { ...noProgress, values: { word: 'one' } });
    await createPod();
    await lab.passUntil(lab.client.resource(resourceRefs.Pod).delete({ namespace, name: 'web' }));
    await lab.advance(minuteMs);
    return session;
  }

  it('goes while other goals are open', async () => {
    expect((await openAndDelete([pod, { ...pod, id: 'b', object: 'pods/other' }])).state.results.get('a')?.passed).toBe(
      false,
    );
  });

  it('stays for an observation that was made in its turn', async () => {
    const session = await openAndDelete([
      pod,
      { id: 'b', after: 'a', request: { verb: 'create', resource: 'pods' } },
      { id: 'c', object: 'pods/other' },
    ]);
    expect([...session.state.results.values()].map(({ passed }) => passed)).toEqual([false, true, false]);
  });

  it('stays if only the question was left, until a value changes', async () => {
    const session = await openAndDelete([pod, { ...pod, id: 'b' }]);
    expect(session.state.results.get('a')?.passed).toBe(true);
    session.write('word', 'two');
    await lab.advance(1000);
    expect(session.state.results.get('a')?.passed).toBe(false);
  });
});

describe('after a restart of the lab', () => {
  const unmet = { object: 'pods/other' };
  const afterRestart = ['kubectl exec web -- rm /ready'];

  async function reopen(check: object, step = {}, reach = {}, meanwhile?: () => Promise<void>): Promise<LessonSession> {
    const { progress } = (await open(check, step, noProgress, reach)).state;
    store.dispose();
    store = new DisposableStore();
    await meanwhile?.();
    await lab.restart();
    return open(check, step, progress, reach);
  }
  async function sceneAfter(ms: number, session: LessonSession): Promise<unknown> {
    await lab.advance(ms);
    return session.state.scene;
  }

  it('the step waits for a slow pod, and names it', async () => {
    await createPod({ tcpSocket: { port: 80 }, initialDelaySeconds: 90 });
    const session = await reopen(unmet);
    expect(await sceneAfter(minuteMs, session)).toBe('setting');
    expect(session.state.wait?.what.values).toEqual(['web']);
    expect(await sceneAfter(minuteMs, session)).toBe('set');
  });

  it('the step does not wait for a pod that was not ready before', async () => {
    await createPod({ tcpSocket: { port: 81 } });
    expect(await sceneAfter(5000, await reopen(unmet))).toBe('set');
  });

  it('only the learner ends the wait for results that stay different', async () => {
    const session = await reopen({ object: 'pods/web' }, {}, {}, createPod);
    expect(session.state.wait?.canSkip).toBe(false);
    await lab.advance(minuteMs);
    expect([isDone(session), session.state.wait?.canSkip]).toEqual([false, true]);
    session.resume();
    await lab.passUntil(session.evaluated());
    expect(isDone(session)).toBe(true);
  });

  it('the step does not wait for earlier results once the learner has typed in it', async () => {
    const check = { object: 'pods/web' };
    const first = await open(check);
    first.commandStarted('kubectl apply -f web.yaml');
    first.dispose();
    await createPod();
    await lab.restart();
    const session = await open(check, {}, parseProgress(JSON.parse(JSON.stringify(first.state.progress))));
    await lab.advance(10_000);
    expect(isDone(session)).toBe(true);
  });

  it('a command that is typed during a wait counts', async () => {
    await createPod({ tcpSocket: { port: 80 }, initialDelaySeconds: 90 });
    const command = 'kubectl get';
    const session = await reopen({ request: { command } });
    expect(session.state.wait?.what.values).toEqual(['web']);

    session.commandStarted('kubectl get service kubernetes');
    await getService(command, 'kubernetes');
    await lab.passUntil(session.commandEnded('kubectl get service kubernetes', 0));
    await lab.advance(2 * minuteMs);
    expect([isDone(session), session.state.wait]).toEqual([true, undefined]);
  });

  it('the step waits for the end of its commands, and then for a new scrape', async () => {
    let scrapes = 0;
    const countSeries = async (_: string, query: string) => (query === 'broken' ? 0 : scrapes);
    const session = await reopen({ promql: 'broken' }, { afterRestart }, { countSeries });
    expect(await sceneAfter(minuteMs, session)).toBe('restarted');
    session.resume();
    expect([await sceneAfter(minuteMs, session), session.state.wait?.what.values]).toEqual(['setting', afterRestart]);
    for (const command of afterRestart) await session.commandEnded(command, 0);
    expect(await sceneAfter(minuteMs, session)).toBe('setting');
    scrapes = 1;
    expect(await sceneAfter(1000, session)).toBe('set');
  });

  it('the learner may type those commands, in place of pressing the button', async () => {
    const session = await reopen({ object: 'pods/web' }, { afterRestart });
    session.commandStarted('kubectl get pods');
    expect(await sceneAfter(minuteMs, session)).toBe('restarted');
    for (const command of afterRestart) {
      session.commandStarted(command);
      await lab.passUntil(session.commandEnded(command, 0));
    }
    expect(await sceneAfter(minuteMs, session)).toBe('set');
  });
});

it('evaluated() uses no answer that was asked for before its call', async () => {
  let page = 'old';
  const readPage = () => Promise.all([page, lab.world.clock.sleep(5000)]).then(([read]) => read);
  const session = await open({ http: 'http://localhost', contains: 'new' }, {}, noProgress, { readPage });
  page = 'new';
  expect(await lab.passUntil(session.evaluated().then(() => isDone(session)))).toBe(true);
});

it('starting over forgets the progress, but keeps the note', async () => {
  const session = await open({ object: 'pods/web' }, {}, { ...noProgress, doneSteps: ['a'], note: 'mine' });
  await lab.passUntil(session.reset());
  expect(session.state.progress).toMatchObject({ doneSteps: [], note: 'mine' });
});

it('work on a step still counts after a look at the new reading before it', async () => {
  const steps = [
    { id: 'idea', type: 'read' },
    { id: 'a', type: 'do', checks: [{ id: 'a', pods: '!app', replaced: true }] },
  ];
  const texts = '# A\n## idea: Idea\nText\n## a: A\n- check a: A';
  const lesson = parseLesson(JSON.stringify({ id: 'a', minutes: 5, steps }), texts);
  await createPod();
  const session = await openLesson(lesson, { ...noProgress, shownStep: 'a' });
  session.open('idea');
  await lab.passUntil(lab.client.resource(resourceRefs.Pod).delete({ namespace, name: 'web' }));
  await lab.advance(minuteMs);
  session.next();
  await lab.passUntil(session.evaluated());
  expect(session.state.progress.doneSteps).toEqual(['idea', 'a']);
});

it('sets the scene again if a sleep of the computer has made it fail', async () => {
  let attempts = 0;
  const set = async (): Promise<string> => {
    if (++attempts > 1) return 'scene';
    lab.world.clock.jump(60 * minuteMs);
    throw new Error('timed out');
  };
  const steps = [{ id: 'a', type: 'do', checks: [{ id: 'a', request: { command: 'kubectl get' } }] }];
  const structure = JSON.stringify({ id: 'a', minutes: 5, namespace, steps });
  const lesson = parseLesson(structure, '# A\n\nA.\n\n## a: A\n\nA.\n\n- check a: A\n');
  expect((await openLesson(lesson, noProgress, {}, set)).state.scene).toBe('set');
});
