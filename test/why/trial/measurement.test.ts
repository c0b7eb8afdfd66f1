import { expect, it } from 'vitest';
import { createTranslate, inEnglish, say } from '../../../src/base/index.ts';
import { korean } from '../../../src/base/korean.ts';
import type { ScenarioKey, Weakness } from '../../../src/formats/messages/index.ts';
import { describeWeakness } from '../../../src/why/index.ts';

const workload = { kind: 'Deployment', name: 'shop', namespace: 'default' };
const db = { ...workload, name: 'postgres' };
const rollout: ScenarioKey = { kind: 'rollout', workload };
const outage: ScenarioKey = { kind: 'outage', workload: db };
const loss = (lost: number, sent: number, durationMs: number): Weakness => ({
  type: 'lost-requests',
  workload,
  lost,
  sent,
  durationMs,
});

it('words each measurement in both languages, with its plurals and units', () => {
  const measured: readonly (readonly [ScenarioKey, Weakness])[] = [
    [rollout, loss(61, 215, 4200)],
    [rollout, loss(1, 215, 0)],
    [rollout, loss(1, 1, 0)],
    [{ kind: 'drain' }, loss(3, 215, 20)],
    [{ kind: 'rollout', workload: db }, loss(20, 215, 970)],
    [rollout, { type: 'stuck', workload, pods: [] }],
    [{ kind: 'drain' }, { type: 'stuck', workload, pods: [], node: 'node-2' }],
    [rollout, { type: 'killed', workload, pods: ['a'], afterMs: 30_010 }],
    [outage, { type: 'crashed', workload, pods: ['a', 'b'] }],
    [outage, { type: 'probe-restart', workload, pods: ['a'] }],
    [outage, { type: 'no-recovery', workload, pods: ['a'] }],
    [
      { kind: 'data', workload: db },
      { type: 'data-lost', workload: db, container: 'db', folder: '/data' },
    ],
  ];
  const lines = measured.flatMap((each) =>
    [inEnglish, createTranslate(korean)].map((t) => say(describeWeakness(...each), t)),
  );
  expect(lines.join('\n')).toMatchSnapshot();
});
