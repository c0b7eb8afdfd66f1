import { describe, expect, it } from 'vitest';
import { inEnglish, say } from '../../../src/base/index.ts';
import { loadCel } from '../../../src/editor/lessons/checks/shared/cel-expression.ts';
import { evaluateStep, renewBaseline } from '../../../src/editor/lessons/evaluate-step.ts';
import {
  adviceOf,
  type ClusterView,
  gapOf,
  type Lesson,
  type LessonStep,
  noProgress,
  parseLesson,
} from '../../../src/editor/lessons/index.ts';
import { withEmptyBoxes } from '../../../src/editor/lessons/session/infer-values.ts';
import type { CheckOf } from '../../../src/editor/lessons/check-table.ts';
import type { Baseline, CheckResult } from '../../../src/editor/lessons/lesson-check.ts';
import { listRequests } from '../../../src/editor/lessons/checks/request.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';

const empty: Baseline = { seen: {}, logLines: {} };

const lessonOf = (fields: string, lines = ''): Lesson =>
  parseLesson(
    `{ id: a, minutes: 5, steps: [{ id: s, type: do, files: [files/a.js], ${fields} }] }`,
    `# A\n## s: S\n- check c: C\n${lines}`,
    new Map([['files/a.js', '']]),
  );
const stepOf = (check: string, lines = ''): LessonStep =>
  lessonOf(`checks: [{ id: c, ${check} }]`, lines).steps[0] as LessonStep;
const describeResult = (result: CheckResult | undefined): string | boolean | undefined =>
  result?.missing ? say(result.missing, inEnglish) : result?.passed;
const verdictOf = (check: string, view: object, lines = ''): ReturnType<typeof describeResult> =>
  describeResult(
    evaluateStep(stepOf(check, lines), { list: () => [], ...view } as unknown as ClusterView, empty).get('c'),
  );

describe('a request check', () => {
  const notYet = 'No command has done this yet.';
  const get = 'command: kubectl get, resource: pods, namespace: a';
  const read = 'command: kubectl describe, resource: pods';

  it.each([
    [get, {}, true],
    [get, { namespace: undefined }, true],
    [get, { namespace: 'b' }, 'Your command looked in the namespace b. This goal is about a.'],
    ['command: kubectl delete, namespace: a', { command: 'kubectl delete', namespace: undefined }, notYet],
    ['command: kubectl get, namespace: a', { resource: 'nodes', namespace: undefined }, notYet],
    ['resource: selfsubjectreviews', {}, notYet],
    [`${get}, labelSelector: "a=1,env in (x,y)"`, { labelSelector: 'env in (y, x), a==1' }, true],
    [`${get}, labelSelector: a=1`, { labelSelector: 'a=2' }, 'No command has used this goal’s label selector yet.'],
    [`${get}, labelSelector: a=1`, { labelSelector: 'a in (' }, 'No command has used this goal’s label selector yet.'],
    [read, { resource: 'events', namespace: 'default' }, notYet],
    [`${read}, orEvents: true`, { resource: 'events', namespace: 'default' }, true],
    [`${read}, orEvents: true`, { resource: 'events', namespace: 'default', command: 'kubectl events' }, true],
    [`${read}, orEvents: true`, { resource: 'events', namespace: 'default', command: 'kubectl describe' }, notYet],
    [`${read}, orEvents: true`, { resource: 'events' }, notYet],
  ])('{ %s } judges %j', async (fields, sent, verdict) => {
    const spec = { command: 'kubectl get', verb: 'list', resource: 'pods', namespace: 'a', ...sent };
    const terms = Object.entries(spec).map(([key, value]) => `spec.${key}=${value}`);
    const list = async ({ fieldSelector }: { fieldSelector: string }) => ({
      items: fieldSelector.split(',').every((term) => terms.includes(term))
        ? [{ metadata: { name: '1' }, spec, status: {} }]
        : [],
    });
    const check = `request: { ${fields} }`;
    const client = { resource: () => ({ list }) } as unknown as Client;
    const requests = await listRequests(client, stepOf(check).checks[0] as CheckOf<'request'>);
    expect(verdictOf(check, { requests: () => requests })).toBe(verdict);
  });
});

it.each([
  ['10.0.0.2', '"10.0.0.2",', true],
  ['Always', 'always', true],
  ['web', 'pod/web', true],
  ['dGVzdA', 'dgvzda', '“dgvzda” is not the value. Look again.'],
  ['10.0.0.2', '10.0.0.2:80', '“10.0.0.2:80” has more than the value. Enter only the part that is asked for.'],
  ['10.0.0.2', '10.0.0.23', '“10.0.0.23” is not the value. Look again.'],
])('an answer check for %s judges %s', (is, written, verdict) =>
  expect(verdictOf(`answer: pods/web, is: ${is}`, { written: () => written })).toBe(verdict),
);

it.each([
  ['pods/wbe, path: spec.nodeName', 'node-1', 'There is no pod wbe in the namespace default yet.'],
  ['pods/wbe, path: spec.nodeName', '', 'Your answer is missing.'],
  ['pods/web, path: spec.nodeName', 'node-2', '“node-2” is not the value. Look again.'],
  ['pods/wbe, is: node-1', 'node-1', true],
  ['pods/wbe, is: node-1', 'node-2', '“node-2” is not the value. Look again.'],
])('with only the pod web, { answer: %s } judges “%s”', (check, written, verdict) => {
  const pod = { metadata: { name: 'web' }, spec: { nodeName: 'node-1' } };
  expect(verdictOf(`answer: ${check}`, { list: () => [pod], written: () => written })).toBe(verdict);
});

it.each([
  ['pods/a, equals: { spec.requests.cpu: 1000m }', true],
  [
    'pods/a, equals: { spec.requests.cpu: 100m }',
    'In the object a, the request for cpu is set to 1, but the goal is 100m.',
  ],
  ['pods/a, equals: { data.version: "1.0" }', 'In the object a, the key “version” is set to 1, but the goal is 1.0.'],
  [
    'pods/a, equals: { status.availableReplicas: 2 }',
    'In the object a, the number of available pods is 0, and not yet 2.',
  ],
  ['pods/a, equals: { status.differences.0.path: x }', 'The object a has not reached this state yet.'],
  ['pods -l app=report', 'There are no pods with the label app=report yet.'],
])('an object check judges %s', (check, verdict) => {
  const object = { metadata: { name: 'a' }, spec: { requests: { cpu: '1' } }, data: { version: '1' } };
  expect(verdictOf(`object: ${check}`, { list: () => [object] })).toBe(verdict);
});

it('says what is missing in the words of the lesson', () =>
  expect(verdictOf('object: secrets/x', {}, '- unmet c: No release yet.')).toBe('No release yet.'));

it.each(['env: MESSAGE, is: Open', 'exec: id, contains: root'])(
  'does not blame `%s` for a pod that does not run',
  (goal) => {
    const pod = {
      metadata: { name: 'day', labels: { app: 'day' } },
      spec: { containers: [] },
      status: { phase: 'Pending' },
    };
    const verdictFor = (pods: readonly object[]) =>
      verdictOf(`${goal}, from: app=day`, { list: () => pods, answer: () => '' }, '- unmet c: Set it.');
    expect([verdictFor([]), verdictFor([pod])]).toEqual([
      'There are no pods with the label app=day yet.',
      'day is not ready. Its status is Pending.',
    ]);
  },
);

it('says so too for an expression that names no differing field', async () => {
  await loadCel();
  const view = { list: () => [{ metadata: { name: 'a' } }] };
  const check = `cel: "object.metadata.name.endsWith('b')", of: pods/a`;
  expect(verdictOf(check, view, '- unmet c: Rename it.')).toBe('Rename it.');
});

describe('a file check', () => {
  it.each([
    ['new', true],
    ['old new', 'files/a.js still has “old”. Change it, and save the file.'],
    [undefined, 'files/a.js can’t be read. It must exist, be saved as UTF-8, and have at most 64 KiB.'],
    ['', 'files/a.js does not have “new” yet. Change it, and save the file.'],
  ])('judges %s', (text, verdict) =>
    expect(verdictOf('file: files/a.js, contains: new, lacks: old', { fileText: () => text })).toBe(verdict),
  );

  it('reads only the files of its step', () =>
    expect(() => stepOf('file: files/../b, contains: x')).toThrow('"files/../b" has to be in the step’s files'));
});

it('refuses the value that an ask excepts', () => {
  const ask = 'ask: [{ id: b, pattern: ".+", except: "{{a}}" }]';
  const lesson = lessonOf(`${ask}, checks: [{ id: c, object: "pods/{{b}}" }]`, '- ask b: B');
  const judge = (b: string) => {
    const progress = { ...noProgress, values: { a: 'red', b } };
    const results = withEmptyBoxes(lesson, progress, new Map([['c', { passed: true }]]));
    return [gapOf(lesson.steps[0] as LessonStep, progress), describeResult(results.get('c'))];
  };
  expect(judge('red')).toEqual(['value', '“red” is already in use. Enter another value in the box above.']);
  expect(judge('blue')).toEqual([undefined, true]);
});

describe('a check with inOrder', () => {
  const checks = 'checks: [{ id: a, object: pods/a }, { id: c, object: pods/c, after: a, inOrder: true }]';

  // Each entry lists the uids of the pods at one moment. The first letter of a uid is the pod's name.
  it.each([
    [['a', 'a c'], true],
    [['a c'], true],
    [['c'], 'Again'],
    [['c', 'a c', 'a c'], 'Again'],
    [['c', 'a c', 'a c2'], true],
    [['c', 'a', 'a c'], true],
    [['a c', 'c', 'a c'], true],
  ])('judges %j', (moments, verdict) => {
    const step = lessonOf(checks, '- check a: A\n- mistake c: Again').steps[0] as LessonStep;
    let baseline = empty;
    let results: ReadonlyMap<string, CheckResult> = new Map();
    for (const moment of moments) {
      const pods = moment.split(' ').map((uid) => ({ metadata: { name: uid[0], uid } }));
      const view = { list: () => pods } as unknown as ClusterView;
      results = evaluateStep(step, view, baseline);
      baseline = renewBaseline(step, view, baseline, results);
    }
    expect(results.get('c')?.passed || adviceOf(step, results)[0]?.text).toBe(verdict);
  });

  // Each moment has the state of the earlier goal's command, and says whether the pod exists.
  it.each([
    ['follows a command that then succeeds', ['running', 'running c', 'ended c'], true],
    ['follows a command that then fails', ['running', 'running c', 'none c', 'ended c'], 'Again'],
    ['precedes the command', ['none c', 'running c', 'ended c'], 'Again'],
  ])('judges work that %s', (_, moments, verdict) => {
    const ordered = checks.replace('object: pods/a', 'request: { command: kubectl diff }');
    const step = lessonOf(ordered, '- check a: A\n- mistake c: Again').steps[0] as LessonStep;
    let baseline = empty;
    let results = new Map() as ReturnType<typeof evaluateStep>;
    for (const [command, pod] of moments.map((moment) => moment.split(' '))) {
      const view = {
        list: () => (pod ? [{ metadata: { name: pod, uid: pod } }] : []),
        requests: () => (command === 'none' ? [] : [{ metadata: { name: '1' }, spec: {}, status: { code: 200 } }]),
        awaitedCommand: () => (command === 'running' ? 'kubectl diff' : undefined),
      } as unknown as ClusterView;
      results = evaluateStep(step, view, baseline);
      baseline = renewBaseline(step, view, baseline, results);
    }
    expect(results.get('c')?.passed || adviceOf(step, results)[0]?.text).toBe(verdict);
  });

  it('needs a text with the way out', () => expect(() => lessonOf(checks, '- check a: A')).toThrow('- mistake c'));
});
