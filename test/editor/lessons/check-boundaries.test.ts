import { describe, expect, it } from 'vitest';
import { evaluateStep, takeBaseline } from '../../../src/editor/lessons/evaluate-step.ts';
import {
  type ClusterView,
  type Lesson,
  type LessonStep,
  loadCel,
  noProgress,
  parseLesson,
  stateWithoutCluster,
} from '../../../src/editor/lessons/index.ts';
import { reduce } from '../../../src/editor/lessons/session/session-state.ts';
import { isStepDone } from '../../../src/editor/lessons/progress/step-goals.ts';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';

function lessonOf(step: object, lines: readonly string[]): Lesson {
  const steps = ['one', 'two'].map((id) => ({ id, type: 'observe', ...step }));
  const sections = steps.map(({ id }) => `## ${id}: Title\n${lines.map((line) => `- ${line}: Text\n`).join('')}`);
  return parseLesson(JSON.stringify({ id: 'a', minutes: 5, steps }), `# A\n${sections.join('')}`);
}
const stepOf = (step: object, ...lines: string[]) => lessonOf(step, lines).steps[0] as LessonStep;

/** A cluster with these objects, or in which each question gets this answer. */
const viewOf = (content: readonly object[] | string): ClusterView => ({
  list: () => (typeof content === 'string' ? [] : (content as KubernetesObject[])),
  answer: () => (typeof content === 'string' ? content : undefined),
  logLines: () => [],
  requests: () => [],
  written: () => undefined,
});

const labels = { app: 'web', 'kubernetes.io/service-name': 'web' };
const metadata = { name: 'web', uid: 'one', resourceVersion: '1', labels };
const pod = (status = 'True', restartCount = 0) => ({
  metadata,
  spec: { containers: [] },
  status: { conditions: [{ type: 'Ready', status }], containerStatuses: [{ restartCount }] },
});
const event = (uid: string) => ({ metadata: { ...metadata, uid }, reason: 'Killing' });
const slice = (ready: boolean) => ({ metadata, endpoints: [{ conditions: { ready } }] });

it.each([
  [{ absent: 'pods/web' }, [pod()], []],
  [{ event: 'Killing' }, [event('old')], [event('old'), event('new')]],
  [{ restarts: 'app=web' }, [pod('True', 1)], [pod('True', 2)]],
  [{ http: 'http://localhost', contains: 'new' }, 'the old page', 'the new page'],
  [{ pods: 'app=web', ready: 1 }, [pod(), pod()], [pod()]],
  [{ endpoints: 'web', ready: 1 }, [slice(false)], [slice(true)]],
  [{ condition: 'Ready', of: 'pods/web' }, [pod('False')], [pod()]],
])('the check %j refuses a near miss, and passes after the work', (check, before, after) => {
  const step = stepOf({ checks: [{ id: 'a', ...check }] }, 'check a');
  const baseline = takeBaseline(step, viewOf(before));
  const verdicts = [before, after].map((now) => evaluateStep(step, viewOf(now), baseline).get('a')?.passed);
  expect(verdicts).toEqual([false, true]);
});

it.each([
  [{ object: 'pods/web', equals: { 'spec.containers.0.image': 'nginx:latest' } }, [true, true, true, false]],
  [{ of: 'pods/web', cel: "object.spec.containers[0].image == 'nginx:latest'" }, [true, false, false, false]],
])('takes other spellings of an image in `equals`, and none in `cel`: %j', async (check, verdicts) => {
  await loadCel();
  const step = stepOf({ checks: [{ id: 'a', ...check }] }, 'check a');
  const passes = (image: string) =>
    evaluateStep(step, viewOf([{ metadata, spec: { containers: [{ image }] } }]), takeBaseline(step, viewOf([]))).get(
      'a',
    )?.passed;
  expect(['nginx:latest', 'nginx', 'docker.io/library/nginx', 'nginx:1.27'].map(passes)).toEqual(verdicts);
});

describe('a step', () => {
  const exists = { id: 'a', object: 'pods/web' };
  const isReady = { id: 'b', condition: 'Ready', of: 'pods/web' };
  const resultsOf = (step: LessonStep) =>
    ['False', 'True'].map((status) => evaluateStep(step, viewOf([pod(status)]), takeBaseline(step, viewOf([]))));

  it('counts a check only after the one that it follows', () => {
    const step = stepOf({ checks: [isReady, { ...exists, after: 'b' }] }, 'check a', 'check b');
    expect(resultsOf(step).map((results) => results.get('a')?.passed)).toEqual([false, true]);
  });

  it('is not done while an invariant is broken', () => {
    const step = stepOf({ checks: [exists], keeps: [isReady] }, 'check a', 'keep b');
    expect(resultsOf(step).map((results) => isStepDone(step, noProgress, results))).toEqual([false, true]);
  });

  it('is done only with the right option', () => {
    const step = stepOf({ options: ['a', 'b'], right: 'b' }, 'option a', 'option b', 'reply a');
    const isDoneWith = (choice: string) => isStepDone(step, { ...noProgress, choices: { 'one/': choice } }, new Map());
    expect(['a', 'b'].map(isDoneWith)).toEqual([false, true]);
  });

  it('can’t go on in another scene than that of the earlier work', () => {
    const lesson = lessonOf({ checks: [exists] }, ['check a']);
    const progress = { ...noProgress, doneSteps: ['one'], sceneId: 'first' };
    const state = { ...stateWithoutCluster(lesson, progress), scene: 'setting' as const };
    const enter = (sceneId: string) => reduce(lesson, state, { type: 'sceneSet', sceneId, labStartTime: undefined });
    expect(['first', 'second'].map((id) => enter(id).scene)).toEqual(['set', 'lost']);
  });
});

it('shows the `unmet` text of a CEL check that has no sentence of its own', async () => {
  await loadCel();
  const step = stepOf({ checks: [{ id: 'two', cel: 'size(objects) == 2', of: 'pods' }] }, 'check two', 'unmet two');
  const resultFor = (...pods: object[]) => evaluateStep(step, viewOf(pods), takeBaseline(step, viewOf([]))).get('two');
  expect(JSON.stringify(resultFor(pod())?.missing)).toContain('Text');
  expect(resultFor(pod(), pod())).toEqual({ passed: true });
});
