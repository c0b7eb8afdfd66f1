// @module-tag mocks-vscode
import path from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest';
import { message } from '../../../../../src/base/index.ts';
import type { FromRunThread, ToRunThread } from '../../../../../src/editor/extension/runtime/run-thread.ts';
import { runtime, setRuntime } from '../../../../../src/editor/extension/runtime/runtime.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { NotTrusted } from '../../../../../src/editor/extension/ui/require-trust.ts';
import { WindowTrials } from '../../../../../src/editor/extension/views/trial/window-trials.ts';
import type { ScenarioView, TrialPanelMessage } from '../../../../../src/editor/protocol/index.ts';
import type {
  FindingFix,
  ScenarioKey,
  ScenarioResult,
  TrialResult,
} from '../../../../../src/formats/messages/index.ts';
import { Uri, workspace } from '../../../../support/fake-vscode.ts';
import { checks, files, panels } from './trial-window.ts';

vi.mock('vscode', async () => (await import('./trial-window.ts')).fakeVsCode);

const root = path.resolve('/shop');
const [app, budget] = [path.join(root, 'app.yaml'), path.join(root, 'budget.yaml')];
const shop = { kind: 'Deployment', name: 'shop', namespace: 'default' };
const rollout: ScenarioKey = { kind: 'rollout', workload: shop };
const drain: ScenarioKey = { kind: 'drain' };
const fix: FindingFix = {
  title: message('Add a replica'),
  edits: [
    { file: app, before: 'a: 1\nreplicas: 1\n', after: 'a: 1\nreplicas: 2\n' },
    { file: budget, before: 'a: 1\n', after: 'a: 1\nb: 1\n' },
  ],
  object: shop,
  sideEffects: [],
};

function resultOf(key: ScenarioKey, failsWith?: FindingFix): ScenarioResult {
  const record = { key, durationMs: 1, requests: [], pods: [], actions: [] };
  const weakness = { type: 'lost-requests', workload: shop, lost: 6, sent: 9, durationMs: 1 } as const;
  const cause = { id: 'a', sentence: message('Why'), advice: message('How'), fix: failsWith };
  const findings = failsWith === undefined ? [] : [{ weakness, measurement: message('6 of 9'), cause }];
  return { record, verdict: failsWith === undefined ? 'passed' : 'failed', findings, notes: [] };
}

const settle = () => vi.advanceTimersByTimeAsync(0);
const desktop = runtime();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  panels.length = 0;
  Object.assign(files, { open: new Map(fix.edits.map(({ file, before }) => [file, before])), saved: new Map() });
  Object.assign(workspace, { isTrusted: true, textDocuments: [], workspaceFolders: [{ uri: Uri.file(root) }] });
});
afterEach(() => {
  vi.useRealTimers();
  setRuntime(desktop);
  answerQuestionsWith(undefined);
});

/** A window whose test plays the thread and the page. It has no lab that could be started. */
function openWindow() {
  const thread = { sent: [] as ToRunThread[], isEnded: false, say: (_: FromRunThread) => {}, crash: (_: Error) => {} };
  setRuntime({
    ...desktop,
    startRunThread(_, __, { onMessage, onCrash }) {
      Object.assign(thread, { say: onMessage, crash: onCrash });
      return { send: (sent) => thread.sent.push(sent), terminate: () => (thread.isEnded = true) };
    },
  });
  const tools = {
    context: { extensionPath: '', workspaceState: { get: () => [] } },
    cluster: { folderOf: () => '/own' },
    library: { course: async () => ({ chapters: [] }) },
    lessonMode: { isOn: false },
    complain: (error: unknown) => expect.unreachable(String(error)),
  };
  const trials = new WindowTrials(tools as never);
  onTestFinished(() => trials.dispose());
  const click = async (...clicks: TrialPanelMessage[]): Promise<void> => {
    for (const each of clicks) panels.at(-1)?.click(each);
    await settle();
  };
  const end = async (result: Partial<TrialResult>, ...scenarios: ScenarioResult[]): Promise<void> => {
    const verdict = scenarios.some((each) => each.verdict === 'failed') ? 'failed' : 'passed';
    const keys = scenarios.map(({ record }) => record.key);
    thread.say({ type: 'trial-event', event: { type: 'planned', targets: [], scenarios: keys } });
    for (const each of scenarios) thread.say({ type: 'trial-event', event: { type: 'scenario', result: each } });
    thread.say({ type: 'trial-done', result: { verdict, targets: [], scenarios, notes: [], ...result } });
    await settle();
  };
  return {
    tools,
    trials,
    thread,
    click,
    end,
    requests: () => thread.sent.flatMap((sent) => (sent.type === 'trial' ? [sent.request] : [])),
    async start() {
      await trials.start(Uri.file(app));
      await click({ type: 'ready' });
    },
  };
}

/** What the page shows now. */
function page() {
  const posts = panels.at(-1)?.posted.filter((each) => each.type === 'trial') ?? [];
  let scenarios: readonly (ScenarioView | undefined)[] = [];
  for (const post of posts) scenarios = post.scenarios.map((each, index) => each ?? scenarios[index]);
  return { ...posts.at(-1)?.trial, scenarios };
}

it('fixes the files, repeats one scenario, and passes only after a whole trial', async () => {
  const window = openWindow();
  await window.start();
  await window.end({}, resultOf(rollout, fix), resultOf(drain, fix));
  expect(page().scenarios[0]?.findings[0]?.fix?.hunks).toEqual([
    { place: 'app.yaml:2', lines: ['-replicas: 1', '+replicas: 2'] },
    { place: 'budget.yaml:2', lines: ['+b: 1'] },
  ]);

  const fixFirst = { type: 'fix', scenario: 0, finding: 0 } as const;
  await window.click(fixFirst, fixFirst);
  expect(Object.fromEntries(files.saved)).toEqual({ [app]: 'a: 1\nreplicas: 2\n', [budget]: 'a: 1\nb: 1\n' });
  expect(window.requests().map(({ scenario }) => scenario)).toEqual([undefined, rollout]);
  await window.end({}, resultOf(rollout));
  expect(page()).toMatchObject({
    status: 'partial',
    scenarios: [
      { state: 'passed', staleness: undefined, before: [message('6 of 9')] },
      { state: 'failed', staleness: 'edit', findings: [{ fix: undefined }] },
    ],
  });

  await window.click({ type: 'fix', scenario: 1, finding: 0 });
  expect(window.requests()).toHaveLength(2);
  await window.click({ type: 'tryAgain', scenario: 1 });
  await window.end({}, resultOf(drain));
  expect(page()).toMatchObject({ status: 'partial', scenarios: [{ staleness: 'repeat' }, { state: 'passed' }] });
  await window.click({ type: 'runAll' });
  await window.end({}, resultOf(rollout), resultOf(drain));
  expect(page().status).toBe('passed');
});

it.each([
  { file: app, text: 'mine\n' },
  { file: budget, text: 'mine\n' },
  { file: budget, text: undefined },
])('edits nothing if $file is now $text', async ({ file, text }) => {
  const window = openWindow();
  await window.start();
  await window.end({}, resultOf(rollout, fix));
  if (text === undefined) files.open.delete(file);
  else files.open.set(file, text);
  await window.click({ type: 'fix', scenario: 0, finding: 0 });
  expect([files.saved.size, window.requests().length]).toEqual([0, 1]);
  expect(page()).toMatchObject({
    refusal: { scenario: 0, reason: `${path.basename(file)} has changed meanwhile. Try again.` },
    scenarios: [{ findings: [{ fix: undefined }] }],
  });
});

it('compares the lost requests, also if another finding remains', async () => {
  const losing = (...losses: boolean[]): ScenarioResult => {
    const result = resultOf(rollout, fix);
    const requests = losses.map((isLost) => ({
      target: 0,
      atMs: 0,
      durationMs: 1,
      result: isLost ? 503 : 200,
      isLost,
    }));
    return { ...result, record: { ...result.record, requests } };
  };
  const window = openWindow();
  await window.start();
  await window.end({}, losing(true, true, false));
  await window.click({ type: 'tryAgain', scenario: 0 });
  await window.end({}, losing(false));
  expect(page().scenarios).toMatchObject([{ state: 'failed', lost: { before: 2, after: 0 } }]);

  await window.click({ type: 'tryAgain', scenario: 0 });
  await window.end({}, losing());
  expect(page().scenarios[0]?.lost, 'no request was sent').toBeUndefined();
});

it('tells the scenario that was stopped from those that have not begun', async () => {
  const window = openWindow();
  await window.start();
  window.thread.say({ type: 'trial-event', event: { type: 'planned', targets: [], scenarios: [rollout, drain] } });
  window.thread.say({ type: 'trial-event', event: { type: 'progress', record: resultOf(rollout).record } });
  await window.click({ type: 'stop' });
  window.thread.say({ type: 'trial-done', result: { verdict: 'cancelled', targets: [], scenarios: [], notes: [] } });
  await settle();
  expect(page().scenarios).toMatchObject([{ state: 'stopped' }, { state: 'not-run' }]);
});

it('tells of side effects before it edits', async () => {
  const window = openWindow();
  await window.start();
  await window.end({}, resultOf(rollout, { ...fix, sideEffects: [message('prod changes too')] }));
  const details: unknown[] = [];
  answerQuestionsWith(({ detail }) => void details.push(detail));
  await window.click({ type: 'fix', scenario: 0, finding: 0 });
  expect([details, files.saved.size, page().status]).toEqual([['Add a replica\n\nprod changes too'], 0, 'failed']);
});

it('keeps the old result of a repeat that is stopped, and asks no question twice', async () => {
  const window = openWindow();
  const choices = [{ title: message('Build'), flag: '' }];
  const question = { type: 'choice', text: message('Build?'), details: [], choices } as const;
  const answer = vi.fn(() => 'Build');
  answerQuestionsWith(answer);
  await window.start();
  window.thread.say({ type: 'question', question });
  await settle();
  await window.end({}, resultOf(rollout, fix));
  await window.click({ type: 'tryAgain', scenario: 0 });
  window.thread.say({ type: 'question', question });
  await settle();
  await window.click({ type: 'stop' });
  expect(page().status).toBe('stopping');
  await window.end({ verdict: 'cancelled' });
  expect(window.thread.sent.map(({ type }) => type)).toEqual(['trial', 'answer', 'trial', 'answer', 'cancel']);
  expect(page()).toMatchObject({ status: 'cancelled', scenarios: [{ state: 'failed', staleness: 'repeat' }] });

  await window.click({ type: 'runAll' });
  window.thread.say({ type: 'question', question });
  await settle();
  expect(answer).toHaveBeenCalledOnce();
});

it('runs one trial at a time, and ends its thread after the lab when the panel is closed', async () => {
  const window = openWindow();
  await window.start();
  await window.trials.start(Uri.file(budget));
  expect([panels.length, window.requests().length]).toEqual([1, 1]);
  panels[0]?.dispose();
  await settle();
  expect([window.thread.sent.at(-1), window.thread.isEnded]).toEqual([{ type: 'cancel' }, false]);
  await window.end({ verdict: 'cancelled' });
  expect(window.thread.isEnded).toBe(true);
});

it('lets the user choose among too many workloads, until the number fits', async () => {
  const window = openWindow();
  await window.start();
  await window.end({ verdict: 'untried', tooMany: { names: ['a', 'b', 'c'], workloadsMax: 2 } });
  expect(page()).toMatchObject({ status: 'untried', workloads: [] });
  checks.push(['a', 'b', 'c'], [], ['a', 'c']);
  await window.click({ type: 'chooseWorkloads' });
  expect(window.requests().map(({ workloads }) => workloads)).toEqual([undefined, ['a', 'c']]);
});

it('could not try the app if its thread crashes', async () => {
  const window = openWindow();
  await window.start();
  window.thread.crash(new Error('out of memory'));
  await settle();
  expect(page()).toMatchObject({ status: 'untried', problem: { reason: 'out of memory' } });
});

it('opens nothing in a lesson or an untrusted folder', async () => {
  const window = openWindow();
  workspace.isTrusted = false;
  await expect(window.start()).rejects.toThrow(NotTrusted);
  window.tools.lessonMode.isOn = true;
  await expect(window.start()).rejects.toThrow('Lessons and exams');
  expect(panels).toEqual([]);
});
