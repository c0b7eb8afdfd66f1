import { describe, expect, it } from 'vitest';
import { readLessons } from '../../../../scripts/lesson/course.ts';
import {
  givesAnswer,
  keptDownBy,
  riddleOf,
  withoutAnswer,
  withoutRepair,
} from '../../../../src/editor/extension/lessons/riddle.ts';
import { message, quorumReason, type Reason } from '../../../../src/kubernetes/health/index.ts';
import { membersWith } from '../../graph/members.ts';

const shop = { id: 'shop', namespace: 'quiet-shop', resources: [] };
const step = { type: 'repair' as const, isDone: false, hints: [], questions: [] };
const plain = { leavesRiddle: false, hasNoRiddle: false };
const service = { apiVersion: 'v1', kind: 'Service', namespace: 'quiet-shop', name: 'shop' };
const reason: Reason = {
  id: 'service-label',
  health: 'error',
  object: service,
  sentence: message('This Service leads nowhere.'),
  more: message('No pod has the label that it looks for. One letter is off.'),
  short: message('leads nowhere'),
  proof: { label: message('Service looks for'), parts: [{ text: 'app=shopp' }] },
  fixes: [{ kind: 'change', title: message('Change to {0}', 'app=shop'), object: service, changes: [] }],
};

describe('while a lesson asks the learner to find a mistake', () => {
  const riddle = riddleOf(shop, step, plain) ?? { namespaces: [], names: [] };

  it('the object is marked, but nothing says why or offers to mend it', () =>
    expect(withoutAnswer(reason, riddle)).toEqual({
      id: 'riddle',
      health: 'error',
      object: service,
      sentence: message('Something is wrong here.'),
      more: message('The lesson asks you to find out what. It has hints.'),
      short: message('something is wrong'),
      fixes: [],
    }));

  it('the editor marks only mistakes of spelling in the files of the lesson', () => {
    const file = '/storage/lessons/shop/files/shop.yaml';
    expect(givesAnswer(riddle, file, 'selects-nothing')).toBe(true);
    expect(givesAnswer(riddle, file, 'unknown-field')).toBe(false);
    expect(givesAnswer(riddle, '/work/shop.yaml', 'selects-nothing')).toBe(false);
    expect(givesAnswer(undefined, file, 'selects-nothing')).toBe(false);
  });

  it('a claim does not say what it waits for, and stays no problem', () => {
    const { health, more, short } = withoutAnswer({ ...reason, id: 'claim-waits', health: 'none' }, riddle);
    expect([health, more, short]).toEqual(['none', undefined, message('no volume yet')]);
  });

  it('objects elsewhere tell all', () => {
    const other = { ...reason, object: { ...service, namespace: 'default' } };
    expect(withoutAnswer(other, riddle)).toBe(other);
  });

  it('in the namespace default, only the objects of the lesson keep silent', () => {
    const typo = { group: '', resource: 'pods', name: 'typo', labelSelector: undefined };
    const inDefault = riddleOf({ id: 'first', namespace: 'default', resources: [typo] }, step, plain);
    expect(inDefault).toEqual({ namespaces: [], names: ['typo'], filesOf: 'first' });
    const idOf = (name: string) =>
      withoutAnswer({ ...reason, object: { ...service, namespace: 'default', name } }, inDefault ?? riddle).id;
    expect(['typo', 'web'].map(idOf)).toEqual(['riddle', 'service-label']);
  });

  it.each([false, true])('the step that causes the mistake neither tells it nor asks for it (done: %s)', (isDone) => {
    const left = riddleOf(shop, { ...step, type: 'do', isDone, hints: ['Wait.'] }, { ...plain, leavesRiddle: true });
    expect(left && withoutAnswer(reason, left)).toEqual({
      ...withoutAnswer(reason, riddle),
      more: message('That is part of the lesson, which comes to it soon. Just go on.'),
    });
  });

  it('a hint, the solution and other steps tell all', () =>
    expect([
      riddleOf(shop, { ...step, hints: ['Whom does the Service know?'] }, plain),
      riddleOf(shop, { ...step, isDone: true }, plain),
      riddleOf(shop, { ...step, type: 'do' }, plain),
      riddleOf(shop, step, { ...plain, hasNoRiddle: true }),
    ]).toEqual([undefined, undefined, undefined, undefined]));
});

describe('while a step needs a node to be down', () => {
  it('its checks say so', async () => {
    const { steps = [] } = (await readLessons('en')).find(({ id }) => id === 'node-down') ?? {};
    expect(steps.map(keptDownBy)).toEqual([[], ['node-9'], ['node-9'], [], [], [], []]);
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
