import { beforeAll, describe, expect, it } from 'vitest';
import { evaluateStep } from '../../../src/editor/lessons/evaluate-step.ts';
import {
  adviceOf,
  type ClusterView,
  type LessonReach,
  loadCel,
  parseLesson,
} from '../../../src/editor/lessons/index.ts';
import { createInquiry } from '../../../src/editor/lessons/session/poll-checks.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';

const podOf = (name: string, metadata = {}) => ({
  metadata: { name, uid: name, labels: { app: 'web' }, ...metadata },
  spec: { containers: [{ name: 'first' }, { name: 'second', ports: [{ containerPort: 80 }] }] },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
});

/** A step whose only keep is this check. */
function stepWith(check: string) {
  const structure = `{ id: a, minutes: 5, steps: [{ id: s, type: do, checks: [{ id: c, absent: pods/none }], keeps: [{ id: k, ${check} }] }] }`;
  const [step] = parseLesson(structure, '# A\n## s: S\n- check c: C\n- keep k: K').steps;
  if (step === undefined) throw new Error('no step');
  return step;
}

const viewOf = (pods: readonly object[], more = {}) => ({ list: () => pods, ...more }) as unknown as ClusterView;
const resultsOf = (check: string, view: ClusterView) => evaluateStep(stepWith(check), view, { seen: {}, logLines: {} });

describe('a cel check', () => {
  beforeAll(loadCel);

  it.each([
    ['object.spec.containers.exists(c, c.ports[0].containerPort == 80)', 'pods/b', { passed: true }],
    ['object.spec.nodeName == "node-1"', 'pods/b', { passed: false }],
    ['size(objects) == 2', 'pods -l app=web', { passed: true }],
    ['size(objects) == 0', 'pods -l app=db', { passed: true }],
    ['object.metadata.name', 'pods/b', { passed: false }],
    [
      'true',
      'pods/c',
      {
        passed: false,
        missing: {
          text: 'There is no {0} in the namespace {1} yet.',
          values: [{ text: 'pod {0}', values: ['c'] }, 'default'],
        },
      },
    ],
    [
      'object.',
      'pods/b',
      {
        passed: false,
        missing: { text: 'This check has a mistake: {0}', values: [expect.stringContaining('Syntax error')] },
      },
    ],
  ])('evaluates %s of %s', (expression, of, result) => {
    const results = resultsOf(`cel: '${expression}', of: ${of}`, viewOf([podOf('a'), podOf('b')]));
    expect(results.get('k')).toEqual(result);
  });
});

describe('an exec check', () => {
  const check = 'exec: cat /mode, from: app=web, contains: fast';

  async function ask(pods: readonly object[], answer: () => Promise<string>) {
    const calls: unknown[] = [];
    const runInPod = (...call: unknown[]) => calls.push(call) && answer();
    const inquiry = createInquiry({} as Client, { runInPod } as unknown as LessonReach);
    const view = viewOf(pods, { answer: inquiry.answer });
    const advice = () => adviceOf(stepWith(check), resultsOf(check, view)).length;
    const adviceBefore = advice();
    await inquiry.ask(stepWith(check).invariants, view);
    return { calls, passed: resultsOf(check, view).get('k')?.passed, advice: [adviceBefore, advice()] };
  }

  it('runs its line with a time limit, in the first container of a pod that stays', async () => {
    const pods = [podOf('leaves', { deletionTimestamp: '2026-01-01T00:00:00Z' }), podOf('stays')];
    expect(await ask(pods, async () => 'mode: fast\n')).toEqual({
      calls: [['default', 'stays', ['timeout', '5', 'sh', '-c', 'cat /mode'], 'first']],
      passed: true,
      advice: [0, 0],
    });
  });

  it.each([
    ['prints something else', [podOf('a')], async () => 'slow'],
    ['fails', [podOf('a')], () => Promise.reject(new Error('fast'))],
    ['has no pod', [], async () => 'fast'],
  ])('as a keep is silent until it was asked, and speaks if the line %s', async (_, pods, answer) => {
    expect(await ask(pods, answer)).toMatchObject({ passed: false, advice: [0, 1] });
  });
});

it.each([
  [' 42 ', true],
  ['pod/42', true],
  ['node/42', false],
  ['4', false],
])('an answer with "is" takes %j: %s', (written, passed) => {
  expect(resultsOf('answer: pods, is: 42', viewOf([], { written: () => written })).get('k')?.passed).toBe(passed);
});

it('an access keep is silent until the API server has answered', () => {
  const check = 'access: delete pods, user: ann, allowed: false';
  const adviceAt = (answer?: string) =>
    adviceOf(stepWith(check), resultsOf(check, viewOf([], { answer: () => answer })));
  expect([undefined, 'no', 'yes'].map((answer) => adviceAt(answer).length)).toEqual([0, 0, 1]);
});
