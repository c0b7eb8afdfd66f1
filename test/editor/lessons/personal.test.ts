import { describe, expect, it } from 'vitest';
import type { KubernetesObject } from '../../../src/kubernetes/api/index.ts';
import { findObject, namesBefore, wordsOfFound } from '../../../src/editor/lessons/found-object.ts';
import {
  type ClusterView,
  type LessonObject,
  LessonError,
  noProgress,
  parseLesson,
} from '../../../src/editor/lessons/index.ts';
import { isStepDone, personalLesson } from '../../../src/editor/lessons/progress/step-goals.ts';
import { readLessons } from '../../../scripts/lesson/course.ts';

const pod = (name: string, more: object = {}): KubernetesObject =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: `uid-${name}`, labels: { app: 'web' } },
    status: {},
    ...more,
  }) as unknown as KubernetesObject;
const viewOf = (...pods: readonly KubernetesObject[]): ClusterView => ({
  list: () => pods,
  logLines: () => [],
  requests: () => [],
  answer: () => undefined,
  written: () => undefined,
});
const wanted = (which: LessonObject['which'], paths: readonly string[] = []): LessonObject => ({
  id: 'pod',
  which,
  paths,
  namespace: 'default',
  resource: { group: '', resource: 'pods', name: undefined, labelSelector: 'app=web' },
});

describe('a text names the learner’s own objects', () => {
  it('finds the pod that went and the one that came', () => {
    const before = namesBefore(wanted('any'), viewOf(pod('old'), pod('stays')));
    const now = viewOf(pod('stays'), pod('fresh'));
    expect(findObject(wanted('gone'), now, before, undefined)?.name).toBe('old');
    expect(findObject(wanted('new'), now, before, undefined)?.name).toBe('fresh');
    expect(findObject(wanted('new'), viewOf(pod('stays')), before, undefined)).toBeUndefined();
  });

  it('names the same pod in every window', () =>
    expect(findObject(wanted('any'), viewOf(pod('b'), pod('a')), [], undefined)?.name).toBe('a'));

  it('keeps what it has found, also when it is gone', () => {
    const found = findObject(wanted('any'), viewOf(pod('web')), [], undefined);
    expect(findObject(wanted('any'), viewOf(), [], found)).toEqual(found);
  });

  it('takes only values that are neither Markdown nor a shell’s language', () => {
    const paths = ['status.a', 'status.b', 'status.c', 'status.d', 'status.e', 'status.f'];
    const status = { a: 'luksa/kubia:v2', b: '$(reboot)', c: '[x](https://x.y)', d: 3, e: 'https://x.y', f: 'a b' };
    const found = findObject(wanted('any', paths), viewOf(pod('web', { status })), [], undefined);
    expect(found?.values).toEqual({ 'status.a': 'luksa/kubia:v2', 'status.d': '3' });
    expect(wordsOfFound({ pod: { group: '', resource: 'pods', uid: '1', values: {}, name: '`x`' } })).toEqual({
      pod: '…',
    });
  });

  it('tells a time as the learner’s clock shows it', () => {
    const status = { startTime: '2026-01-02T03:04:05Z' };
    const found = findObject(wanted('any', ['status.startTime']), viewOf(pod('web', { status })), [], undefined);
    const [hours, ...rest] = found?.values['status.startTime']?.split(':') ?? [];
    expect([Number(hours), ...rest]).toEqual([new Date(status.startTime).getHours(), '04', '05']);
  });

  it('refuses a name that the lesson does not know', () => {
    const yaml = 'id: x\nminutes: 1\nsteps:\n  - id: one\n    type: recap\n';
    const read = (text: string) => () => parseLesson(yaml, `# Title\n\n## one: First\n\n${text}\n`);
    expect(read('A pod `{{pod}}`.')).toThrow(
      new LessonError('the texts', 5, 'lesson.yaml has no value or object for "{{pod}}"'),
    );
    expect(read('See [①](#pod).')).toThrow(new LessonError('the texts', 5, 'lesson.yaml has no object "pod"'));
  });
});

describe('a recap', () => {
  it('has only written questions, also with all hints open and a stored answer to a generated question', async () => {
    const lesson = (await readLessons('en')).find(({ id }) => id === 'first-app');
    const recap = lesson?.steps.at(-1);
    if (lesson === undefined || recap === undefined) throw new Error('the lesson has changed');
    const answers = recap.questions.map(({ id, options }) => [`recap/${id}`, options.find((one) => one.isRight)?.id]);
    const progress = {
      ...noProgress,
      hints: Object.fromEntries(lesson.steps.map(({ id, hints }) => [id, hints.length])),
      choices: { ...Object.fromEntries(answers), 'recap/repeat-port-forward': 'wrong' },
      compared: [recap.id],
    };
    const shown = personalLesson(lesson, progress).steps.at(-1);
    expect(shown?.questions).toEqual(recap.questions);
    expect(shown && isStepDone(shown, progress, new Map())).toBe(true);
  });
});
