import { describe, expect, it } from 'vitest';
import { readLessons } from '../../../scripts/lesson/course.ts';
import { isEndless } from '../../../src/editor/lessons/command-line.ts';
import { requestKey } from '../../../src/editor/lessons/own-commands.ts';
import type { RequestTrace } from '../../../src/kubernetes/api/index.ts';
import { createExitCodeTracker, needsSuccess } from '../../../src/editor/lessons/session/exit-codes.ts';
import { isInputFor, isOnlyInput, type Lesson, parseLesson } from '../../../src/editor/lessons/index.ts';

const lessonWith = (commands: readonly unknown[], request: object = { command: 'kubectl top pod' }): Lesson =>
  parseLesson(
    JSON.stringify({ id: 'a', minutes: 5, steps: [{ id: 'a', type: 'do', commands, checks: [{ id: 'a', request }] }] }),
    '# A\n\nA.\n\n## a: A\n\nA.\n\n- check a: A\n',
  );

describe('the exit code of a command', () => {
  const trace = { metadata: { name: '1' }, status: { code: 200 } } as RequestTrace;
  const first = requestKey(trace);
  const track = (request: object) => {
    const checks = lessonWith([], request).steps.flatMap((step) => step.checks);
    const state = { requests: [first], discounted: [] as string[], isDown: false };
    const tracker = createExitCodeTracker({
      checks: () => checks.filter(needsSuccess),
      listRequests: async () => (state.isDown ? Promise.reject(new Error('down')) : state.requests),
      discount: (_, keys) => state.discounted.push(...keys),
    });
    const isAwaited = (): boolean => checks.some((check) => tracker.awaitedCommand(check, state.requests));
    const pollThrice = (): Promise<unknown> => Promise.all([1, 2, 3].map(() => tracker.review(() => [trace])));
    return { tracker, state, isAwaited, pollThrice };
  };
  const top = { command: 'kubectl top pod' };

  it.each([
    [top, 'kubectl top pods', 1, false],
    [top, 'k -n shop top pods', 1, false],
    [top, 'clear; kubectl top pods -l "a|b"', 1, false],
    [top, 'kubectl top pods 2>&1 && echo done', 1, false],
    [top, 'kubectl top pods', 0, true],
    [top, 'kubectl top pods', 130, true],
    [top, 'kubectl top pods', undefined, true],
    [top, 'kubectl top pods | grep nothing', 1, true],
    [top, 'kubectl get nothing', 1, true],
    [{ ...top, mayFail: true }, 'kubectl top pods', 1, true],
    [{ command: 'kubectl get', code: 403 }, 'kubectl get pods', 1, true],
    [{ user: 'intern' }, 'kubectl get pods', 1, true],
    [{ command: 'kubectl diff' }, 'kubectl diff -f a.yaml', 1, true],
    [{ command: 'kubectl diff' }, 'kubectl diff -f a.yaml', 2, false],
  ])('for %j, “%s” with %s counts: %s', async (request, command, exitCode, counts) => {
    const { tracker, state, isAwaited, pollThrice } = track(request);
    tracker.start(command, false);
    await tracker.end(command, exitCode);
    await pollThrice();
    expect([state.discounted, isAwaited()]).toEqual([counts ? [] : [first], false]);
  });
  it('does not take back what an earlier command has done', async () => {
    const { tracker, state } = track(top);
    await tracker.end('kubectl top pods', 0);
    state.requests = [first, '2'];
    await tracker.end('kubectl top pods', 1);
    expect(state.discounted).toEqual(['2']);
  });
  it('is not lost while the API server gives no answer', async () => {
    const { tracker, state, isAwaited } = track(top);
    state.isDown = true;
    await tracker.end('kubectl top pods', 1);
    expect(isAwaited()).toBe(true);
    state.isDown = false;
    await tracker.review(() => []);
    expect([state.discounted, isAwaited()]).toEqual([[first], false]);
  });
  it('is awaited for a request that is seen before its shell has reported the command', async () => {
    const { tracker, state, isAwaited } = track(top);
    tracker.start('ls', false);
    await tracker.end('ls', 0);
    await tracker.review(() => [trace]);
    expect(isAwaited()).toBe(true);
    tracker.start('kubectl top pods', false);
    await tracker.end('kubectl top pods', 1);
    expect(state.discounted).toEqual([first]);
  });
  it('is not awaited once another command has done the work', async () => {
    const { tracker, isAwaited } = track(top);
    tracker.start('top', false);
    expect(isAwaited()).toBe(true);
    await tracker.end('kubectl top pods', 0);
    expect(isAwaited()).toBe(false);
  });
  it.each([
    ['k get pods -Aw', true],
    ['kubectl get --watch=true pods', true],
    ['watch -n1 kubectl get pods', true],
    ['kubectl -n shop logs -f web', true],
    ['kubectl port-forward web 8080', true],
    ['kubectl exec -it web -- sh', true],
    ['kubectl run a --image=busybox -i --tty', true],
    ['kubectl get pods -owide', false],
    ['kubectl get pods --watch=false', false],
    ['kubectl get -f pod.yaml', false],
    ['kubectl rollout status -w deployment/web', false],
    ['kubectl exec -it web -- cat "/no file"', false],
    ['kubectl exec web -- ls -t', false],
    ['kubectl apply -f a.yaml && kubectl port-forward svc/web 80', true],
    ['clear && watch kubectl get pods', true],
    ['kubectl logs web && kubectl apply -f a.yaml', false],
    ['kubectl get pods # or -w', false],
    ['kubectl get pods -w 2>&1 && echo done', true],
    ['kubectl exec -it db -- psql < a.sql', false],
  ])('never comes by itself for “%s”: %s', (line, expected) => expect(isEndless(line)).toBe(expected));
  it('matters in each lesson of the course that checks a command', async () => {
    const lessons = await readLessons('en');
    const lax = lessons.filter((one) => !one.needsSuccess && one.steps.some(({ checks }) => checks.some(needsSuccess)));
    expect(lax.map(({ id }) => id)).toEqual([]);
  });
});

it.each([
  ['kubectl exec -it web -- sh', 'ls /', undefined, true],
  ['kubectl exec web -i -t -- sh', 'exit', undefined, true],
  ['docker run --rm -ti alpine', 'cat /etc/os-release', undefined, true],
  ['kubectl exec -it web -- sh', 'kubectl get pods', undefined, false],
  ['kubectl exec -it web -- sh', 'curl localhost', 'kubectl exec -it web -- bash', false],
  ['kubectl exec web -- grep -i a log', 'ls', undefined, false],
  ['kubectl run a --image=nginx && grep -i a log', 'ls', undefined, false],
  ['kubectl get pods -w', 'curl localhost', undefined, false],
  ['kubectl port-forward web 8080', 'curl localhost:8080', undefined, false],
  ['docker login -u me', 'curl localhost', undefined, false],
  ['kubectl exec -it web -- sh', { run: 'kubectl get pods', isInput: true }, undefined, true],
  ['kubectl exec -it web -- sh', { run: 'curl localhost', isInput: false }, undefined, false],
])('after “%s”, the button %j goes to the program (running instead: %s): %s', (first, second, running, isInput) => {
  const lesson = lessonWith([first, second]);
  const answers = lesson.steps.flatMap(({ commands }) =>
    commands.map((one) => isInputFor(lesson, one, running ?? first)),
  );
  expect(answers).toEqual([false, isInput]);
});

it('sends all lines between ssh and exit to the node', () => {
  const lesson = lessonWith(['ssh node-1', 'kubectl get pods', 'exit', 'curl localhost']);
  const answers = lesson.steps.flatMap(({ commands }) => commands.map((one) => isInputFor(lesson, one, 'ssh node-1')));
  expect(answers).toEqual([false, true, true, false]);
});

it('sends a line for a node only to that node, however the learner has logged in', () => {
  const reset = { run: 'kubeadm reset', isInput: true };
  const lesson = lessonWith(['drydock ssh node-1', 'ls', 'exit', 'drydock ssh node-9', reset, 'exit', 'pwd']);
  const commands = lesson.steps.flatMap((step) => step.commands);
  const linesFor = (running: string) => commands.flatMap((one) => (isInputFor(lesson, one, running) ? one.run : []));
  expect(linesFor('drydock ssh node-1')).toEqual(['ls', 'exit']);
  expect(linesFor('ssh node-9')).toEqual(['kubeadm reset', 'exit']);
  expect(commands.flatMap((one) => (isOnlyInput(lesson, one) ? [] : one.run))).toEqual([
    'drydock ssh node-1',
    'drydock ssh node-9',
    'pwd',
  ]);
});

it('tells an endless command by its subcommand and flags, not by the names in it', () => {
  const endless = ['k get pods -wo wide', 'k exec -it web -- bash -l', 'k -n shop port-forward web 80'];
  expect([...endless, 'k logs proxy', 'k exec -it web -- ls -l'].filter(isEndless)).toEqual(endless);
});

it('reads a line of 100,000 words without backtracking', () => {
  expect(isEndless(`k exec ${'run -t '.repeat(50_000)}-- ls /data`)).toBe(false);
});
