// @module-tag cpu-bound
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { lessonsFolder, readCourseFile, readLessons } from '../../../scripts/lesson/course.ts';
import { DisposableStore } from '../../../src/base/index.ts';
import { standInsFor } from '../../../src/editor/book/stand-ins.ts';
import { createObjectStore } from '../../../src/editor/extension/cluster/connection/object-store.ts';
import { createLessonReach } from '../../../src/editor/extension/course/scene/lesson-reach.ts';
import { parseLearnerScript, readLearnerScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import { mappingsOfLine, mappingsOfObjects } from '../../../src/editor/lessons/host-ports.ts';
import {
  hostPortsOf,
  type Lesson,
  type LessonProgress,
  noProgress,
  parseLesson,
  portsOf,
  startLessonSession,
} from '../../../src/editor/lessons/index.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { startNodeLab } from '../../lab/cluster/node-config/harness.ts';

const proxy = { id: 'port', default: 8001, kubectl: 'proxy' };
const balancer = { id: 'port', default: 8001, of: 'services/shop' };
const words = '# A\n\nA.\n\n## open: Open\n\nUse {{port}}.\n\n- check a: A\n\n## use: Use\n\nB.\n\n- check a: A\n';

function lessonWith(ports: readonly unknown[], check: object = { object: 'pods/none' }): Lesson {
  const step = { type: 'do', commands: ['curl localhost:{{port}}'], checks: [{ id: 'a', ...check }] };
  const steps = [
    { id: 'open', ports, ...step },
    { id: 'use', ...step },
  ];
  return parseLesson(JSON.stringify({ id: 'a', minutes: 5, steps }), words);
}

/** A lab on a simulated computer, where every port that is open answers `other`. */
async function startComputer() {
  const lab = await startNodeLab({ nodes: 1 });
  const { clock, sockets } = lab.world;
  const store = new DisposableStore();
  onTestFinished(() => {
    store.dispose();
    return lab.stop();
  });

  const open = async (lesson: Lesson, stored: Partial<LessonProgress> = {}) => {
    const { client } = lab;
    const objects = store.add(createObjectStore(client, clock, () => undefined));
    const scene = {
      set: async () => 'scene',
      clear: async () => undefined,
      informerOf: ({ resource }: { resource: string }) =>
        resource === 'pods' ? objects.informer(resourceRefs.Pod) : objects.informer(resourceRefs.Service),
    };
    const reach = {
      ...createLessonReach({ transport: undefined as never, clock }, undefined, sockets),
      readPage: (url: string) => sockets.connect(Number(new URL(url).port)).then(() => 'other'),
    };
    const progress = { ...noProgress, ...stored };
    const session = store.add(startLessonSession({ lesson, progress, client, clock, scene, reach }));
    await lab.advance(1000);
    const run = (line: string, exitCode: number) => {
      session.commandStarted(line);
      return lab.passUntil(session.commandEnded(line, exitCode));
    };
    return { session, run, shown: () => session.state.step.commands[0]?.run };
  };
  const expose = async (name: string, port: number) => {
    const service = { metadata: { namespace: 'default', name }, spec: { type: 'LoadBalancer', ports: [{ port }] } };
    await lab.passUntil(lab.client.resource(resourceRefs.Service).create(service as never));
    await lab.advance(2000);
  };
  return { lab, open, expose, take: (port: number) => lab.passUntil(sockets.listen(port, () => undefined)) };
}

describe('a port that is taken', () => {
  it('is replaced in texts and commands, by one that no other step needs', async () => {
    const { open, take } = await startComputer();
    await take(8001);
    const { session, shown } = await open(lessonWith([proxy, { ...balancer, id: 'next', default: 8002 }]));
    expect([session.state.step.body, shown()]).toEqual(['Use 8003.', 'curl localhost:8003']);
    expect(session.state.replacedPort).toEqual({ id: 'port', taken: 8001, offered: 8003 });
  });

  it('is replaced by one beyond a block of 100', async () => {
    const { open, take } = await startComputer();
    for (let port = 8001; port <= 8100; port++) await take(port);
    expect((await open(lessonWith([proxy]))).shown()).toBe('curl localhost:8102');
  });

  it('during the step passes no check with its page, and is replaced when a command fails', async () => {
    const { lab, open, take, expose } = await startComputer();
    const { session, run, shown } = await open(lessonWith([balancer], { http: 'http://localhost:{{port}}' }));
    await take(8001);
    await expose('shop', 8001);
    await lab.passUntil(session.evaluated());
    expect(session.state.progress.doneSteps).toEqual([]);
    await run('curl localhost:8001', 7);
    expect(shown()).toBe('curl localhost:8002');
  });

  it('is not followed when a port-forward gets only its other address', async () => {
    const { open, take } = await startComputer();
    await take(8001);
    const { session, shown } = await open(lessonWith([{ ...proxy, kubectl: 'port-forward' }]));
    session.commandStarted('kubectl port-forward web 8001:80');
    expect(shown()).toBe('curl localhost:8002');
  });

  it('is still explained after a reload, while the learner’s Service asks for it', async () => {
    const { open, take, expose } = await startComputer();
    await take(8001);
    await expose('shop', 8001);
    const { session } = await open(lessonWith([balancer]), { doneSteps: ['open'], values: { port: '8002' } });
    expect(session.state.replacedPort).toEqual({ id: 'port', taken: 8001, offered: 8002 });
  });

  it('while the lab was stopped is replaced in a later step', async () => {
    const { open, take } = await startComputer();
    await take(8001);
    const stored = { doneSteps: ['open'], values: { port: '8001' }, sceneId: 'scene', labStartTime: 'yesterday' };
    expect((await open(lessonWith([proxy]), stored)).shown()).toBe('curl localhost:8002');
  });
});

describe('the learner’s own port', () => {
  it('is taken from a Service, and passes the check', async () => {
    const { lab, open, expose } = await startComputer();
    const { session, shown } = await open(lessonWith([balancer], { http: 'http://localhost:{{port}}' }));
    await expose('shop', 9000);
    await lab.passUntil(session.evaluated());
    expect([shown(), session.state.progress.doneSteps]).toEqual(['curl localhost:9000', ['open']]);
  });

  it('is taken from a command, and stays when a second one fails beside it', async () => {
    const { open, take } = await startComputer();
    const { session, run, shown } = await open(lessonWith([proxy]));
    session.commandStarted('kubectl proxy -p 9000');
    await take(9000);
    await run('kubectl proxy -p 9000', 1);
    await run('kubectl proxy', 1);
    expect(shown()).toBe('curl localhost:9000');
  });

  it('is not taken from a mapping to another port of the pod', async () => {
    const { open } = await startComputer();
    const { session, shown } = await open(lessonWith([{ ...proxy, kubectl: 'port-forward', to: 80 }]));
    session.commandStarted('kubectl port-forward web 80:8001');
    expect(shown()).toBe('curl localhost:8001');
  });

  it('stays with a proxy that no shell has reported, also in progress without a value', async () => {
    const { open, take } = await startComputer();
    await take(8001);
    const { run, shown } = await open(lessonWith([proxy]), { doneSteps: ['open'] });
    await run('curl localhost:8001/nothing --fail', 22);
    expect(shown()).toBe('curl localhost:8001');
  });

  it('stays with a Service of another name', async () => {
    const { open, expose } = await startComputer();
    const { run, shown } = await open(lessonWith([balancer]));
    await expose('shpo', 8001);
    await run('kubectl get service shop', 1);
    expect(shown()).toBe('curl localhost:8001');
  });

  it('is ignored in imported progress unless it is a port', async () => {
    const { open } = await startComputer();
    expect((await open(lessonWith([proxy]), { values: { port: '80; rm x' } })).shown()).toBe('curl localhost:8001');
  });
});

it.each([
  ['proxy', 'kubectl proxy', [8001]],
  ['proxy', 'k --context lab proxy --port 9000 &', [9000]],
  ['proxy', 'kubectl.exe proxy -p9000', [9000]],
  ['proxy', 'kubectl proxy --port=0', []],
  ['proxy', 'kubectl proxy --help', []],
  ['proxy', 'kubectl logs proxy', []],
  ['port-forward', 'kubectl port-forward -n a svc/web 9000:80 8080', [9000, 8080]],
  ['port-forward', 'kubectl port-forward web :80 70000:80', []],
])('reads the ports of %s in: %s', (command, line, ports) => {
  expect(mappingsOfLine(command, line).map(({ hostPort }) => hostPort)).toEqual(ports);
});

it.each([
  ['Program', []],
  ['SharedIpv6', [4100]],
])('reads the ports of a running container whose port has the problem %s', (cause, ports) => {
  const kind = { group: 'lab.drydock.dev', resource: 'dockercontainers', name: 'web', labelSelector: undefined };
  const container = {
    status: { state: 'running', ports: ['4100:80'] },
    report: { portProblem: { port: 4100, cause } },
  };
  expect(mappingsOfObjects(kind, [container as never]).map(({ hostPort }) => hostPort)).toEqual(ports);
});

it.each([
  [[{ id: 'port', default: 80 }], 'write either of or kubectl'],
  [[{ ...proxy, kubectl: 'get' }], 'kubectl has to be port-forward or proxy'],
  [[{ ...balancer, of: 'pods/web' }], 'of has to name'],
  [[{ ...proxy, to: 80 }], 'to is only for'],
  [[{ ...proxy, default: 70_000 }], 'a port has to be a number'],
  [[proxy, balancer], 'another port, value or object has the id "port"'],
])('refuses the ports %j', (ports, problem) => {
  expect(() => lessonWith(ports)).toThrow(problem);
});

it('keeps a number in `ports` fixed, and gives the book the default of a mapping', () => {
  const lesson = lessonWith([8888, proxy]);
  expect(lesson.steps.map(portsOf)).toEqual([[8888], []]);
  expect(standInsFor(lesson)('curl localhost:{{port}}')).toBe('curl localhost:8001');
});

/** Each way to name a port of the computer by its number, with an example. */
const fixedPorts = new Map([
  ['curl -s http://shop.localhost:8001/api', /^(?:curl|wget) .*(?:localhost|127\.0\.0\.1)(?!:\{\{)/m],
  ['docker run -p 127.0.0.1:4100:80 web', /^docker .*(?:-p|--publish)[ =](?:[\d.]+:)?\d+:\d/m],
  ['kubectl port-forward web 8888:80', /^kubectl port-forward .* \d+(?::\d+)?(?: |$)/m],
  ['kubectl proxy', /^kubectl proxy(?!.*\{\{)/m],
  ['kubectl expose pod a --type=LoadBalancer --port=80', /^kubectl (?=.*loadbalancer).*--(?:port|tcp)[= ]\d/im],
  ['ports:\n  - "4700:80"', /\bports:[\s[-]*["']?(?:[\d.]+:)?\d+:\d/],
]);

it('names no port of the computer by its number in the course', async () => {
  for (const [example, pattern] of fixedPorts) expect(example).toMatch(pattern);
  const lessons = [...(await readLessons('en')), ...(await readLessons('ko'))];
  expect(lessons.flatMap(hostPortsOf)).not.toEqual([]);

  const found = lessons.flatMap((lesson) => {
    const scripts = parseLearnerScript(readLearnerScript(path.join(lessonsFolder, lesson.id)), lesson);
    return lesson.steps.flatMap((step, index) => {
      const { first = [], instead = [], more = [] } = scripts[index] ?? {};
      const actions = [...step.commands, ...step.afterRestart, ...first, ...instead, ...more];
      const lines = actions.flatMap((action) => ('run' in action ? action.run : []));
      const files = [...step.files, ...step.solution].map((file) => readCourseFile(lesson.id, file));
      const fixed = [...fixedPorts.values()].flatMap((pattern) =>
        [...lines, ...files].flatMap((text) => pattern.exec(text)?.[0] ?? []),
      );
      // Before its step, a port's number is only an example.
      const written = JSON.stringify({ ...step, hostPorts: [] });
      const defaults = hostPortsOf({ steps: lesson.steps.slice(0, index + 1) }).map(({ defaultPort }) => defaultPort);
      const spelledOut = defaults.filter((port) => new RegExp(`(?<!\\d)${port}(?!\\d)`).test(written));
      return [...fixed, ...spelledOut, ...portsOf(step)].map((what) => `${lesson.id}/${step.id}: ${what}`);
    });
  });
  expect(found, 'declare it in the step’s `ports`, and write {{id}}').toEqual([]);
});
