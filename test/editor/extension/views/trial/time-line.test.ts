import { expect, it } from 'vitest';
import { inEnglish, say } from '../../../../../src/base/index.ts';
import type { ScenarioRecord, ScenarioView } from '../../../../../src/editor/protocol/index.ts';
import { timeLineOf } from '../../../../../webview/trial/time-line.ts';
import { scenes } from '../../../../browser/trial-scenes.ts';

const lineOf = (scene: ScenarioView) => timeLineOf(scene, scene.record as ScenarioRecord);

const marksOf = (scene: ScenarioView): readonly string[] =>
  lineOf(scene).pods.flatMap(({ pod, marks }) =>
    marks.map(({ spans, text, isExpected }) => {
      const times = spans.map(({ startMs, endMs }) => `${startMs}-${endMs}`).join();
      return `${pod.name} ${times} ${isExpected ? 'expected' : 'fails'}: ${say(text, inEnglish)}`;
    }),
  );

it('marks each gap on the row of its pod, and none where nothing was lost', () => {
  const { sound, noReadiness, noPreStop, recreate, crash } = scenes;
  const marks = Object.entries({ sound, noReadiness, noPreStop, recreate, crash }).map(([name, scene]) => [
    name,
    marksOf(scene),
  ]);
  expect(Object.fromEntries(marks)).toMatchInlineSnapshot(`
    {
      "crash": [
        "shop-a 2000-2000 fails: Crashes",
        "store-1 1000-24000 expected: No pod of store is ready (23 s)",
      ],
      "noPreStop": [
        "shop-a 4000-6000 fails: Still gets requests, but no longer listens (2 s)",
      ],
      "noReadiness": [
        "shop-5f8b7c9d6-b2nrw 1300-4000 fails: Gets requests, but does not listen yet (3 s)",
        "shop-5f8b7c9d6-h8vcd 1700-4400 fails: Gets requests, but does not listen yet (3 s)",
      ],
      "recreate": [
        "shop-b 3000-9200 fails: No pod of shop is ready (6 s)",
      ],
      "sound": [],
    }
  `);
});

it('marks a pod that does not leave only after the calm', () => {
  const { sound } = scenes;
  const record = sound.record as ScenarioRecord;
  const [first] = record.pods as [ScenarioRecord['pods'][number]];
  const pod = { ...first, events: first.events.filter(({ atMs }) => atMs === 0) };
  const weakness = { type: 'stuck', workload: pod.workload, pods: [pod.uid] } as const;
  const findings = scenes.crash.findings.slice(0, 1).map((finding) => ({ ...finding, weakness }));
  expect(marksOf({ ...sound, findings, record: { ...record, pods: [pod] } })).toEqual([
    `${pod.name} 1000-${record.durationMs} fails: Does not leave`,
  ]);
});

it('begins the absence of a service when its pod is gone, though its route stays longer', () => {
  const record = scenes.outage.record as ScenarioRecord;
  const pods = record.pods.map((pod) => ({
    ...pod,
    events: pod.events.map((event) => (event.type === 'unrouted' ? { ...event, atMs: event.atMs + 5000 } : event)),
  }));
  const goneMs = pods.flatMap(({ events }) => events).find(({ type }) => type === 'gone')?.atMs;
  expect(marksOf({ ...scenes.outage, record: { ...record, pods } }).join()).toContain(`store-1 ${goneMs}-24000`);
});

it('marks the expected losses of a pod that has no weakness', () => {
  expect(marksOf(scenes.outage)).toContain('shop-a 1000-23952 expected: Its requests end with status 503 (23 s)');
});

it('blames only the caller that does not recover, and not the service that was away', () => {
  expect(marksOf(scenes.noRecovery).filter((mark) => mark.includes('fails'))).toEqual([
    'shop-a 24000-29952 fails: Its requests end with status 503 (6 s)',
    'shop-a 30000-30000 fails: Does not recover',
  ]);
});

it('tells the losses that fail from those that are expected, or that no finding counts', () => {
  const { recreate, outage, crash } = scenes;
  const sortsOf = (scene: ScenarioView) =>
    lineOf(scene).targets.flatMap(({ losses }) => losses.map(({ sort }) => sort));
  const unjudged = (state: ScenarioView['state']): ScenarioView => ({ ...recreate, state, findings: [] });
  expect([recreate, unjudged('running'), unjudged('passed'), outage, crash, scenes.noRecovery].map(sortsOf)).toEqual([
    ['fails'],
    ['fails'],
    ['uncounted'],
    ['expected'],
    ['expected'],
    ['fails', 'expected'],
  ]);
});
