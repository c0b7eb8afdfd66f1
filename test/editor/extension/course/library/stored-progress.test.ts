// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import { readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { toLessonView } from '../../../../../src/editor/extension/course/panel/lesson-view.ts';
import {
  type LessonProgress,
  type LessonSession,
  type LessonSessionOptions,
  noProgress,
  startLessonSession,
} from '../../../../../src/editor/lessons/index.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const beforeRecap = ['guess', 'wrong-home', 'job', 'parallel', 'failing', 'cron'];

/** Opens a lesson in an empty cluster that is not the one of its progress. */
async function open(id: string, progress: Partial<LessonProgress>, keepsValues = false): Promise<LessonSession> {
  const idle = () => ({ dispose() {} });
  const session = startLessonSession({
    lesson: await readLessonAt(id, 'en'),
    progress: { ...noProgress, sceneId: 'old', ...progress },
    client: { resource: () => ({ get: async () => ({ metadata: {} }) }) },
    scene: { set: async () => 'new', informerOf: () => ({ addEventHandler: idle, waitForSync() {} }) },
    clock: { schedule: idle, nowMs: () => 0 } as never,
    keepsValues,
  } as unknown as LessonSessionOptions);
  onTestFinished(() => session.dispose());
  while (session.state.scene === 'setting') await new Promise((resolve) => session.onChange(resolve));
  return session;
}

it.each([
  [beforeRecap, 'recap', 'set', 'recap', false],
  [[...beforeRecap, 'complete'], 'write', 'lost', 'write', false],
  [[...beforeRecap, 'recap', 'complete'], 'write', 'lost', 'write', false],
  [[...beforeRecap, 'recap', 'complete'], 'write', 'set', 'complete', true],
  [beforeRecap.slice(0, -1), 'cron', 'lost', 'cron', false],
])('after %j, at %s, a new scene is %s and shows %s', async (doneSteps, shownStep, scene, stepId, isCleanedUp) => {
  const { state } = await open('jobs', { doneSteps, shownStep, isCleanedUp });
  expect([state.scene, state.step.id]).toEqual([scene, stepId]);
  const readings = state.lesson.steps.filter(({ type }) => type === 'read').map(({ id }) => id);
  expect(state.progress.doneSteps.filter((id) => !readings.includes(id))).toEqual(
    doneSteps.filter((id) => id !== stepId),
  );
  const options = { allButtons: false, lessons: [], course: undefined, glossary: [] };
  expect(toLessonView(state, options).step.body.includes('open again')).toBe(stepId !== shownStep);
});

it.each([
  [false, '70'],
  [true, '50'],
])('with keepsValues %s, a typed command leaves the value %s', async (keepsValues, digits) => {
  const session = await open('jobs', { shownStep: 'job', values: { digits: '50' } }, keepsValues);
  session.commandStarted('kubectl create job pi --image=perl:5.34.0 -- perl -Mbignum=bpi -wle "print bpi(70)"');
  expect(session.state.progress.values).toEqual({ digits });
});

it('tells of an unapplied file at the first unmet check', async () => {
  const { state } = await open('jobs', { shownStep: 'job' });
  const step = state.lesson.steps.find(({ checks }) => checks.length > 1) ?? expect.unreachable();
  const options = { allButtons: false, lessons: [], course: undefined, glossary: [] };
  const view = toLessonView({ ...state, step, results: new Map() }, { ...options, unappliedFiles: ['job.yaml'] });
  expect(view.step.checks.slice(0, 2).map(({ missing }) => missing?.split(':')[0])).toEqual([
    'Some saved changes are not applied yet',
    undefined,
  ]);
});

it.each([
  [{ kind: 'Job', holdsData: false }, 'Job a: if the file is right, run “kubectl delete job a” and apply it again.'],
  [
    { kind: 'Pod', namespace: 'b', holdsData: false },
    'pod a: if the file is right, run “kubectl delete pod a -n b” and apply it again.',
  ],
  [
    { kind: 'PersistentVolumeClaim', holdsData: true },
    'PVC a: undo the change if you need its data, or else delete it and apply the file again.',
  ],
])('tells the way on if a file changes an immutable field of %j', async (change, advice) => {
  const { state } = await open('jobs', { shownStep: 'job' });
  const step = state.lesson.steps.find(({ checks }) => checks.length > 1) ?? expect.unreachable();
  const options = { allButtons: false, lessons: [], course: undefined, glossary: [] };
  const files = { unappliedFiles: ['a.yaml'], immutableChanges: [{ file: 'a.yaml', name: 'a', ...change }] };
  const view = toLessonView({ ...state, step, results: new Map() }, { ...options, ...files });
  expect(view.step.checks[0]?.missing).toBe(`a.yaml changes an immutable field of the ${advice}`);
});

it('warns of a file that differs from the cluster, also in a finished step', async () => {
  const { state } = await open('jobs', { shownStep: 'job' });
  const options = { allButtons: false, lessons: [], course: undefined, glossary: [] };
  const driftedFiles = [{ file: 'web.yaml', object: 'Service web', field: 'spec.type' }];
  const progress = { ...state.progress, doneSteps: [state.step.id] };
  const { step } = toLessonView({ ...state, progress }, { ...options, driftedFiles });
  expect(step.advice).toEqual([expect.stringMatching(/web\.yaml.*Service web.*spec\.type/)]);
});

it('shows neither the success text nor a reassurance beside a failed trial', async () => {
  const { state } = await open('project-6', {});
  const step = state.lesson.steps.find(({ id }) => id === 'isolate') ?? expect.unreachable();
  const options = { allButtons: false, lessons: [], course: undefined, glossary: [] };
  const more = { text: 'It times out. If you want this, nothing is wrong.' };
  const cause = { object: { kind: 'NetworkPolicy', name: 'db' }, sentence: { text: 'It drops.' }, more, fixes: [] };
  const viewAfter = (report: object) => {
    const project = { folder: '', supplied: [], fileErrors: [], reports: new Map([['isolation', report]]) } as never;
    const progress = { ...state.progress, doneSteps: [step.id] };
    return toLessonView({ ...state, scene: 'set', step, progress, project }, options).step;
  };
  expect(viewAfter({ phase: 'passed' }).result).toBeDefined();
  const { result, project } = viewAfter({ phase: 'failed', cause });
  expect([result, project?.cause?.details]).toEqual([undefined, ['It times out.']]);
});
