import { describe, expect, it, onTestFinished } from 'vitest';
import { createObjectStore } from '../../../src/editor/extension/cluster/connection/object-store.ts';
import {
  countedStepsOf,
  doneStepsOf,
  isFinished,
  isLookingBack,
  type LessonProgress,
  type LessonReach,
  mayOpen,
  needsEarlierLab,
  newStepsOf,
  noProgress,
  parseLesson,
  playedStepsOf,
  startLessonSession,
  stateWithoutCluster,
  withReplay,
} from '../../../src/editor/lessons/index.ts';
import { isHalfBuilt } from '../../../src/editor/lessons/progress/new-steps.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { startNodeLab } from '../../lab/cluster/node-config/harness.ts';

const work = (id: string, fields = {}) => ({ id, type: 'do', checks: [{ id: 'c', object: `pods/${id}` }], ...fields });
const lessonOf = (steps: readonly { id: string; type: string; optional?: boolean }[]) =>
  parseLesson(
    JSON.stringify({ id: 'a', ownLab: true, steps }),
    `# A\n${steps.map(({ id, type }) => `## ${id}: T\nText\n${type === 'do' ? '- check c: C\n' : ''}`).join('')}`,
  );
const lesson = lessonOf([
  work('first'),
  { id: 'aside', type: 'read', optional: true },
  work('extra', { optional: true }),
  work('more', { optional: true, added: 1 }),
  work('second'),
  { id: 'recap', type: 'recap' },
]);
const withDone = (...doneSteps: string[]): LessonProgress => ({ ...noProgress, doneSteps });
const idsOf = (steps: readonly { id: string }[]) => steps.map(({ id }) => id);
const finished = withDone('first', 'second', 'recap');

describe('optional steps', () => {
  it('do not open after a replay that has left out the work that they need', () => {
    const progress = withReplay(lesson, withDone('first', 'extra'), noProgress, { stepId: 'second', isShown: false });
    expect(mayOpen(lesson, 'more', progress)).toBe(false);
  });

  it('cannot end a lesson', () =>
    expect(() => lessonOf([work('a', { optional: true })])).toThrow('cannot be optional'));

  it('are not needed to finish, and are neither done nor new then', () => {
    expect(isFinished(lesson, finished)).toBe(true);
    expect(newStepsOf(lesson, finished)).toEqual([]);
    expect(doneStepsOf(lesson, finished)).toEqual(finished.doneSteps);
    expect(idsOf(countedStepsOf(lesson, finished))).toEqual(finished.doneSteps);
    expect(stateWithoutCluster(lesson, finished).step.id).toBe('recap');
  });

  it('hold up only each other', () =>
    expect(['extra', 'more', 'second', 'recap'].filter((id) => mayOpen(lesson, id, withDone('first')))).toEqual([
      'extra',
      'second',
    ]));

  it('need an earlier lab once later work is done', () => {
    const needing = (progress: LessonProgress) =>
      idsOf(lesson.steps.filter((step) => needsEarlierLab(lesson, progress, step)));
    expect(needing({ ...withDone('first'), shownStep: 'second' })).toEqual([]);
    expect(needing(finished)).toEqual(['extra', 'more']);
  });

  it('need the lab of a finished lesson only while one is open', () => {
    const both = [finished, { ...finished, shownStep: 'extra' }];
    expect(both.map((progress) => isHalfBuilt(lesson, progress, 0))).toEqual([false, true]);
    expect(both.map((progress) => isLookingBack(lesson, progress))).toEqual([true, false]);
  });

  it('are replayed only for each other', () => {
    expect(idsOf(playedStepsOf(lesson, { stepId: 'second', isShown: true }))).toEqual(['first', 'second']);
    const later = withReplay(lesson, finished, noProgress, { stepId: 'more', isShown: false });
    expect(later).toMatchObject({ doneSteps: ['first', 'aside', 'extra'], playedSteps: ['extra'] });
    expect(isFinished(lesson, later)).toBe(true);
  });

  it('keep their ticks and answers when a later step is retried', () => {
    const own = { ...withDone('first', 'extra', 'more'), texts: { 'extra/c': 'mine' } };
    expect(withReplay(lesson, own, noProgress, { stepId: 'second', isShown: false })).toMatchObject({
      doneSteps: own.doneSteps,
      texts: own.texts,
      playedSteps: [],
    });
  });

  it('are skipped together, and Next does not lead back to them', async () => {
    const lab = await startNodeLab({ nodes: 1 });
    const [{ client }, { clock }] = [lab, lab.world];
    const objects = createObjectStore(client, clock, () => undefined);
    const scene = {
      set: async () => 'scene',
      clear: async () => undefined,
      informerOf: () => objects.informer(resourceRefs.Pod),
    };
    const session = startLessonSession({
      lesson,
      progress: withDone('first'),
      client,
      clock,
      scene,
      reach: {} as LessonReach,
    });
    onTestFinished(() => {
      session.dispose();
      objects.dispose();
      return lab.stop();
    });
    await lab.advance(1000);
    expect(session.state.progress.doneSteps).toEqual(['first', 'aside']);
    session.skip();
    session.skip(); // a double click
    expect(session.state.progress).toMatchObject({ doneSteps: ['first'], shownStep: 'second' });

    const pod = {
      metadata: { namespace: 'default', name: 'second' },
      spec: { containers: [{ name: 'a', image: 'nginx' }] },
    };
    await lab.passUntil(client.resource(resourceRefs.Pod).create(pod));
    await lab.advance(1000);
    session.open('first');
    session.next();
    session.next();
    expect(session.state.step.id).toBe('recap');
  });
});
