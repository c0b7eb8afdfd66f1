import { describe, expect, it } from 'vitest';
import { readLessons } from '../../../scripts/lesson/course.ts';
import { hiddenCauseOf } from '../../../src/editor/extension/editing/documents/hidden-cause.ts';
import { hiddenFactsOf, hidesFaults } from '../../../src/editor/extension/course/workplace/hidden-facts.ts';
import { causeFacts } from '../../../src/editor/graph/index.ts';
import { isAboutGraph, layoutOf, type Lesson, parseLesson } from '../../../src/editor/lessons/index.ts';

const english = await readLessons('en');
const korean = await readLessons('ko');

it('lays out each step and hides its facts in the same way in both languages', () => {
  const windowsOf = (lesson: Lesson): readonly object[] =>
    lesson.steps.map((step) => ({
      id: `${lesson.id}/${step.id}`,
      ...layoutOf(lesson, step.id),
      isAboutGraph: isAboutGraph(lesson, step),
      hidden: hiddenFactsOf(step, false, undefined),
    }));
  expect(korean.flatMap(windowsOf)).toEqual(english.flatMap(windowsOf));
});

it.each([
  ['pods/web, path: status.podIP', '', ['address']],
  ['pods/web, path: spec.containers.0.image', '', ['image']],
  ['pods/web, path: spec.restartPolicy', '', []],
  ['services/web, path: spec.ports.0.nodePort', '', ['port']],
  ['nodes -l node-role.kubernetes.io/control-plane, path: metadata.name', '', ['role']],
  ['pods/web, path: status.podIP', 'hides: []', []],
  ['pods/web, is: 42', 'hides: [restarts]', ['restarts']],
])('hides for a teacher’s answer of %s with "%s" the facts %j', (answer, hides, expected) => {
  const { steps } = parseLesson(
    `{ id: mine, minutes: 5, steps: [{ id: s, type: observe, checks: [{ id: c, answer: ${answer} }], ${hides} }] }`,
    '# Mine\n\n## s: Title\n\nWhich volume?\n\n- check c: The label\n',
  );
  expect(steps.flatMap((step) => hiddenFactsOf(step, false, undefined))).toEqual(expected);
});

it.each([
  ['usesWholeCluster: true', 'repair', 0, true],
  ['usesWholeCluster: true', 'repair', 1, false],
  ['usesWholeCluster: true', 'repair, hasNoRiddle: true', 0, false],
  ['usesWholeCluster: true', 'do, leavesRiddle: true', 0, false],
  ['usesWholeCluster: false', 'repair', 0, false],
])(
  'a lesson with %s, in a step of the type %s with %i open hints, hides faults: %s',
  (field, type, hints, expected) => {
    const lesson = parseLesson(
      `{ id: mine, minutes: 5, namespace: mine, ${field}, steps: [
      { id: s, type: ${type}, checks: [{ id: c, pods: app=web, ready: 1 }] }, { id: t, type: explain }] }`,
      '# Mine\n\n## s: Title\n\nRepair it.\n\n- check c: It runs\n\n## t: Why\n\n- compare: Text\n',
    );
    const [isHidden] = lesson.steps.map((step) => {
      const view = { ...step, isDone: false, hints: Array.from({ length: hints }) };
      return hidesFaults(lesson, step, hiddenCauseOf(lesson, view as never, step));
    });
    expect(isHidden).toBe(expected);
  },
);

describe('beside the course, the graph', () => {
  const steps = english.flatMap((lesson) =>
    lesson.steps.map((step) => {
      const hiddenIf = (isDone: boolean) =>
        hiddenFactsOf(step, isDone, hiddenCauseOf(lesson, { ...step, isDone, hints: [] } as never, step));
      return { ...step, id: `${lesson.id}/${step.id}`, open: hiddenIf(false), done: hiddenIf(true) };
    }),
  );

  it('hides addresses while a step asks for one', () => {
    const asking = steps.filter(({ checks }) =>
      checks.some((check) => check.kind === 'answer' && /(IP|address)$/.test(check.path)),
    );
    expect(asking.length).toBeGreaterThan(5);
    for (const { id, open } of asking) expect(open, id).toContain('address');
  });

  it.each([
    ['pods/two-in-one', 'address'],
    ['why-containers/stateless', 'layers'],
    ['pods/restart', 'restarts'],
    ['debugging/inside', 'port'],
    ['api-rest/change', 'labels'],
    ['cluster-tour/nodes', 'role'],
    ['sidecars/stuck', 'containers'],
  ])('hides in %s the %s', (id, fact) => {
    expect(steps.find((step) => step.id === id)?.open).toContain(fact);
  });

  it('hides where a mistake could show while the learner looks for it', () => {
    for (const { id, type, showsCauses, open } of steps)
      if (type === 'repair' && !showsCauses) expect(open, id).toEqual(expect.arrayContaining([...causeFacts]));
  });

  it('hides nothing in a step that only explains or is done', () => {
    for (const { id, type, leavesHiddenCause, open, done } of steps)
      if (!leavesHiddenCause) expect(type === 'read' ? open : done, id).toEqual([]);
  });
});
