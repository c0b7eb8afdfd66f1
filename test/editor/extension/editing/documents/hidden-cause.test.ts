import { describe, expect, it } from 'vitest';
import { message } from '../../../../../src/base/index.ts';
import { readLessons } from '../../../../../scripts/lesson/course.ts';
import {
  type Disclosure,
  decideDisclosure,
  fullDisclosure,
  type OpenExercises,
} from '../../../../../src/editor/extension/editing/documents/disclosure.ts';
import {
  discloseReason,
  discloseReasons,
  givesAnswer,
} from '../../../../../src/editor/extension/editing/documents/hidden-cause.ts';
import {
  keptDownBy,
  withoutRepair,
  withoutShortCut,
} from '../../../../../src/editor/extension/editing/documents/lesson-scope.ts';
import {
  type Lesson,
  type LessonProgress,
  noProgress,
  parseLesson,
  withNextHint,
} from '../../../../../src/editor/lessons/index.ts';
import { lessonIdOf } from '../../../../../src/editor/practice/index.ts';
import { quorumReason, type Reason } from '../../../../../src/why/index.ts';
import { membersWith } from '../../../graph/members.ts';

const noExercises: OpenExercises = { examTasks: [], unsolved: undefined };
const hinted = { hints: { s: 1 } };
const done = { doneSteps: ['s'] };

/** A lesson whose first step is `s`. Without a second step, a repair is a broken cluster. */
function lessonWith(step = 'repair', fields = 'namespace: quiet-shop', hasSecondStep = true): Lesson {
  const second = hasSecondStep ? ['{ id: t, type: explain }', '## t: Why\n\n- compare: Text\n'] : ['', ''];
  return parseLesson(
    `{ id: shop, minutes: 5, ${fields}, steps: [
      { id: s, type: ${step}, checks: [{ id: c, pods: app=web, ready: 1 }] }, ${second[0]}] }`,
    `# Shop\n\n## s: Title\n\nRepair it.\n\n- check c: It runs\n\n${second[1]}`,
  );
}

const decide = (lesson: Lesson, progress: Partial<LessonProgress> = {}, exercises = noExercises): Disclosure =>
  decideDisclosure(
    { lesson, step: lesson.steps[0] ?? expect.fail(), progress: { ...noProgress, ...progress } },
    exercises,
  );
const statesOf = ({ hidden }: Disclosure): readonly string[] =>
  hidden.map(({ state, askedBy, namespaces, isWholeLab }) => `${state} ${askedBy} ${isWholeLab ? 'lab' : namespaces}`);

const brokenCluster = lessonWith('repair', 'namespace: quiet-shop', false);
const exercise = { ...brokenCluster, id: lessonIdOf({ task: 1, seed: 1 }) };
const asExercise = { lessonId: exercise.id, namespace: 'quiet-shop' };
const service = { apiVersion: 'v1', kind: 'Service', namespace: 'quiet-shop', name: 'shop' };
const reason: Reason = {
  id: 'service-label',
  health: 'error',
  object: service,
  sentence: message('This Service reaches no pod.'),
  more: message('No pod matches its selector. One letter is off.'),
  short: message('leads nowhere'),
  proof: { label: message('Service selects'), parts: [{ text: 'app=shopp' }] },
  fixes: [{ kind: 'change', title: message('Change to {0}', 'app=shop'), object: service, changes: [] }],
};

describe('the state of a lesson’s objects', () => {
  it.each([
    ['a step that asks for no cause', lessonWith('do'), {}, []],
    ['a step with hides', lessonWith('do, hides: [address]'), {}, []],
    ['a repair', lessonWith(), {}, ['withoutCauses step quiet-shop']],
    ['a repair after a hint', lessonWith(), hinted, []],
    ['a repair that is done', lessonWith(), done, []],
    ['a repair without a riddle', lessonWith('repair, hasNoRiddle: true'), {}, []],
    ['a step that leaves a riddle', lessonWith('do, leavesRiddle: true'), done, ['withoutCauses laterStep quiet-shop']],
    ['a broken cluster', brokenCluster, {}, ['covered step quiet-shop']],
    ['a broken cluster after a hint', brokenCluster, hinted, []],
    ['a broken cluster that is repaired', brokenCluster, done, []],
    [
      'a broken cluster with nodes',
      lessonWith('repair', 'namespace: quiet-shop, usesWholeCluster: true', false),
      {},
      ['covered step lab'],
    ],
    ['a broken cluster in default', lessonWith('repair', 'namespace: default', false), {}, ['covered step default']],
    ['an exercise', exercise, {}, ['covered step quiet-shop']],
  ])('in %s', (_, lesson, progress, expected) => expect(statesOf(decide(lesson, progress))).toEqual(expected));

  it('a broken cluster without hints can be shown too', () => {
    const progress = withNextHint(noProgress, brokenCluster.steps[0] ?? expect.fail());
    expect([progress.hints, statesOf(decide(brokenCluster, progress))]).toEqual([{ s: 1 }, []]);
  });

  it('an unsolved exercise stays covered when the learner leaves it', () => {
    const exercises = { examTasks: [], unsolved: asExercise };
    expect(statesOf(decide(exercise, {}, exercises))).toEqual(['covered step quiet-shop']);
    expect(statesOf(decideDisclosure(undefined, exercises))).toEqual(['covered leftExercise quiet-shop']);
    expect(statesOf(decide(lessonWith('repair', 'namespace: other'), {}, exercises))).toEqual([
      'withoutCauses step other',
      'covered leftExercise quiet-shop',
    ]);
  });

  it.each([{}, hinted, done])('an exam covers all its tasks, also with the progress %j', (progress) => {
    const exercises = { examTasks: [asExercise, { lessonId: 'next', namespace: 'next' }], unsolved: undefined };
    expect(statesOf(decide(exercise, progress, exercises))).toEqual(['covered exam quiet-shop', 'covered exam next']);
  });

  it.each([
    ['namespace: quiet-shop, usesWholeCluster: true', 'repair', {}, true],
    ['namespace: quiet-shop, usesWholeCluster: true', 'repair', hinted, false],
    ['namespace: quiet-shop, usesWholeCluster: true', 'do, leavesRiddle: true', {}, false],
    ['namespace: quiet-shop, usesWholeCluster: false', 'repair', {}, false],
  ])('with %s, in a step of the type %s with %j, the cause may be a component: %s', (field, step, progress, is) =>
    expect(decide(lessonWith(step, field), progress).hidden.some(({ mayBeComponent }) => mayBeComponent)).toBe(is),
  );
});

it('advice waits until a hidden cause is revealed, and a forecast until the lesson is over', () => {
  const observation: Reason = { ...reason, health: 'none', advice: 'observation' };
  const forecast: Reason = { ...observation, advice: 'forecast' };
  const elsewhere: Reason = { ...forecast, object: { ...service, namespace: 'mine' } };
  const all = [reason, observation, forecast, elsewhere];
  const areTold = (disclosure: Disclosure) => all.map((each) => discloseReasons([each], disclosure).length > 0);
  expect(areTold(decide(lessonWith()))).toEqual([true, false, false, true]);
  expect(areTold(decide(lessonWith('do')))).toEqual([true, true, false, true]);
  expect(areTold(fullDisclosure)).toEqual([true, true, true, true]);
});

describe('while a lesson asks the learner to find a mistake', () => {
  const disclosure = decide(lessonWith());
  const { hidden } = disclosure;
  const inDefault = decide(lessonWith('repair', 'resources: [pods/typo]'));

  it('the object is marked, but nothing says why or offers to mend it', () =>
    expect(discloseReason(reason, disclosure)).toEqual({
      id: 'hidden-cause',
      health: 'error',
      object: service,
      sentence: message('Something is wrong here.'),
      more: message('The lesson asks you to find out what. It has hints.'),
      short: message('something is wrong'),
      fixes: [],
    }));

  it('the editor marks only mistakes of spelling in the files of the lesson', () => {
    const file = 'file:///storage/lessons/shop/files/shop.yaml';
    expect(givesAnswer(hidden, file, 'selects-nothing')).toBe(true);
    expect(givesAnswer(hidden, file, 'unknown-field')).toBe(false);
    expect(givesAnswer(hidden, 'file:///work/shop.yaml', 'selects-nothing')).toBe(false);
    expect(givesAnswer([], file, 'selects-nothing')).toBe(false);
  });

  it.each([
    'file:///tmp/kubectl-edit-a1/node-3.yaml',
    'file:///tmp/kubectl-edit-a1/kubectl-edit-b2.yaml',
    'file:///c%3A/Temp/kubectl.exe-edit-123.yaml',
    'drydock:/quiet-shop/services/shop.yaml',
  ])('nor does it tell the answer in an object that is open as %s', (uri) => {
    expect(givesAnswer(hidden, uri, 'selects-nothing')).toBe(true);
    expect(givesAnswer(hidden, uri, 'yaml-syntax')).toBe(false);
  });

  it.each([
    ['nothing', 'door.yaml'],
    ['path', 'api.yaml'],
  ])('nor in the file of a step that asks for a cause or leaves one (ingress: %s)', async (id, file) => {
    const lesson = (await readLessons('en')).find((each) => each.id === 'ingress') ?? expect.fail();
    const asking = lesson.steps.find((each) => each.id === id) ?? expect.fail();
    const posed = decideDisclosure({ lesson, step: asking, progress: noProgress }, noExercises).hidden;
    expect(givesAnswer(posed, `file:///storage/lessons/ingress/files/${file}`, 'not-there')).toBe(true);
  });

  it('no fact gives the cause away, not even on a note or on another object of the namespace', () => {
    const facts = [message('From {0}: {1}', 'args', '--port 80')];
    const ofDefault = { ...reason, object: { ...service, namespace: 'default' }, facts };
    expect(discloseReason({ ...reason, facts }, disclosure).facts).toBeUndefined();
    expect(discloseReason({ ...reason, health: 'none', facts }, disclosure).facts).toBeUndefined();
    expect(discloseReason(ofDefault, inDefault).facts).toBeUndefined();
    expect(discloseReason(ofDefault, disclosure).facts).toBe(facts);
  });

  it('a claim does not say what it waits for, and stays no problem', () => {
    const { health, more, short } = discloseReason({ ...reason, id: 'claim-waits', health: 'none' }, disclosure);
    expect([health, more, short]).toEqual(['none', undefined, message('no volume yet')]);
  });

  it('a rejected manifest still says that it was not applied', () => {
    const short = message('not applied');
    expect(discloseReason({ ...reason, isRefused: true, short }, disclosure)).toMatchObject({
      id: 'hidden-cause',
      short,
    });
  });

  it('objects elsewhere tell all', () => {
    const other = { ...reason, object: { ...service, namespace: 'default' } };
    expect(discloseReason(other, disclosure)).toBe(other);
  });

  it('in the namespace default, only the objects of the lesson keep silent', () => {
    const idOf = (name: string) =>
      discloseReason({ ...reason, object: { ...service, namespace: 'default', name } }, inDefault).id;
    expect(['typo', 'web'].map(idOf)).toEqual(['hidden-cause', 'service-label']);
  });

  it.each([false, true])('the step that causes the mistake neither tells it nor asks for it (done: %s)', (isDone) => {
    const left = decide(lessonWith('do, leavesRiddle: true'), { ...hinted, ...(isDone && done) });
    expect(discloseReason(reason, left)).toEqual({
      ...discloseReason(reason, disclosure),
      more: message('That is part of the lesson, which comes to it soon. Just go on.'),
    });
  });
});

describe('while a lesson leads the way', () => {
  const scope = decide(lessonWith('do')).scope ?? expect.fail();
  const describing = { kind: 'open', what: 'description', title: message('Describe'), object: service } as const;
  const creating = { kind: 'create', title: message('Create'), manifest: {} } as const;
  const starting = { kind: 'endFaults', title: message('Start it again'), names: ['stop'] } as const;
  const told = { ...reason, fixes: [...reason.fixes, creating, starting, describing] };

  it('the cause is told, but no button changes its objects in another way than the lesson', () =>
    expect(withoutShortCut(told, scope)).toEqual({ ...reason, fixes: [starting, describing] }));

  it('no button ends a fault, if faults are part of the lesson', () =>
    expect(withoutShortCut(told, { ...scope, hasFaults: true }).fixes).toEqual([describing]));

  it('nothing suggests another version where the lesson goes back to the last one', () => {
    const guess = { id: 'image-tag' as const, more: message('Did you mean {0}?', 'luksa/kubia:v4') };
    const proof = { label: message('image'), parts: [{ text: 'luksa/kubia:v4' }] };
    expect(JSON.stringify(withoutShortCut({ ...told, ...guess, proof }, scope))).not.toContain('v4');
  });

  it('objects elsewhere keep their buttons', () => {
    const other = { ...told, object: { ...service, namespace: 'default' } };
    expect(withoutShortCut(other, scope)).toBe(other);
  });
});

describe('while a step needs a node to be down', () => {
  it('its checks say so', async () => {
    const { steps = [] } = (await readLessons('en')).find(({ id }) => id === 'node-down') ?? {};
    const keptDown = steps.flatMap((step) => keptDownBy(step).map((node) => `${step.id}: ${node}`));
    expect(keptDown).toEqual(['off: node-9', 'moved: node-9']);
  });

  it('no button repairs this node, but other nodes keep theirs', () => {
    const object = { apiVersion: 'v1', kind: 'Node', name: 'node-9' };
    const describing = { kind: 'open', what: 'description', title: message('Describe'), object } as const;
    const repair = { kind: 'endFaults', title: message('Switch {0} on again', 'node-9'), names: ['plug'] } as const;
    const silent: Reason = { ...reason, object, fixes: [repair, describing] };
    expect(withoutRepair(silent, ['node-9']).fixes).toEqual([describing]);
    expect(withoutRepair(silent, ['node-1'])).toBe(silent);
  });
});

describe('while a step needs members of etcd to be stopped', () => {
  const stopped = { state: 'Stopped' } as const;

  it.each([
    ['the third one', [{}, {}, stopped], ['one-down', 'two-down']],
    ['the quorum', [{}, stopped, stopped], ['two-down', 'heal']],
    ['a wrong one', [{}, stopped, {}], []],
  ] as const)(
    'a button brings back %s, but not if that undoes the step or is its task',
    async (_, changes, without) => {
      const { steps = [] } = (await readLessons('en')).find(({ id }) => id === 'quorum') ?? {};
      const out = quorumReason(membersWith(...changes)) ?? reason;
      const hasNoButton = steps.filter((each) => withoutRepair(out, keptDownBy(each)).fixes.length === 0);
      expect(hasNoButton.map(({ id }) => id)).toEqual(without);
    },
  );
});

describe('under a cover', () => {
  const advice: Reason = { ...reason, health: 'none' };
  const elsewhere = { ...reason, object: { ...service, namespace: 'other' } };
  const all: readonly Reason[] = [reason, advice, elsewhere, { ...reason, id: 'trust' }];
  const areTold = (disclosure: Disclosure) => all.map((one) => discloseReasons([one], disclosure).length > 0);
  const left = decideDisclosure(undefined, { examTasks: [], unsolved: asExercise });
  const exam = decideDisclosure(undefined, { examTasks: [asExercise], unsolved: undefined });

  it('problems and quiet advice are not even marked, until a hint is opened', () => {
    for (const disclosure of [decide(exercise), decide(brokenCluster), left, exam])
      expect(areTold(disclosure)).toEqual([false, false, true, true]);
    expect(areTold(decide(exercise, hinted))).not.toContain(false);
    expect(areTold(decide(lessonWith()))).not.toContain(false);
  });

  it('an exam silences the editor in live objects, and an exercise that was left does not', () => {
    const live = 'drydock:/mine/services/web.yaml';
    expect([exam, left].map(({ hidden }) => givesAnswer(hidden, live, 'selects-nothing'))).toEqual([true, false]);
  });
});
