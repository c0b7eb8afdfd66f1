import path from 'node:path';
import { expect, it } from 'vitest';
import { createTranslate, displayWidth, inEnglish, message } from '../../../src/base/index.ts';
import { korean } from '../../../src/base/korean.ts';
import type { Finding, ScenarioKey, ScenarioResult, TrialResult } from '../../../src/formats/messages/index.ts';
import { printReport } from '../../../src/project/trial/command/print-report.ts';
import { createProgress } from '../../../src/project/trial/command/progress.ts';
import { reportOf } from '../../../src/project/trial/command/report.ts';
import { createNodeMachine, type Machine } from '../../../src/tools/shared/index.ts';

const computer = createNodeMachine();
const file = path.join(computer.workingFolder, 'k8s', 'app.yaml');
const cart = { kind: 'Deployment', namespace: 'default', name: 'cart' };
const long = { ...cart, kind: 'StatefulSet', name: 'a-database-whose-name-is-as-long-as-kubernetes-allows-it-to-be' };

const finding: Finding = {
  weakness: { type: 'lost-requests', workload: cart, lost: 1, sent: 2, durationMs: 100 },
  measurement: message('{0}', 'It lost a request.'),
  cause: {
    id: 'late',
    sentence: message(
      '{0}',
      'New pods got requests before they listened, because nothing told the Service to wait for them.',
    ),
    advice: message('{0}', 'Add a probe.\u001b[2J'),
    place: { file, line: 2, column: 1 },
    lesson: 'probes/readiness',
    fix: {
      title: message('{0}', 'Add it'),
      edits: [{ file, before: 'a:\n  b: 1\n', after: 'a:\n  b: 1\n  probe: {}\n' }],
      object: cart,
      sideEffects: [message('{0}', 'It changes prod too.')],
    },
  },
};

function scenarioOf(key: ScenarioKey, verdict: ScenarioResult['verdict'], ...losses: boolean[]): ScenarioResult {
  const requests = losses.map((isLost) => ({ target: 0, atMs: 0, durationMs: 1, result: 200, isLost }));
  return {
    record: { key, durationMs: 12_300.4, requests, pods: [], actions: [] },
    verdict,
    findings: verdict === 'failed' ? [finding] : [],
    notes: verdict === 'not-tried' ? [message('{0}', 'It is a placeholder.')] : [],
  };
}

const rollout = scenarioOf({ kind: 'rollout', workload: cart }, 'failed', true, false);
const result: TrialResult = {
  verdict: 'failed',
  targets: [{ url: 'http://cart.default/', workloads: [cart] }],
  workloads: [cart, long],
  scenarios: [
    rollout,
    scenarioOf({ kind: 'drain' }, 'failed', true, false),
    scenarioOf({ kind: 'data', workload: long }, 'not-tried'),
  ],
  notes: [message('{0}', 'A note.')],
};

/** What reaches a terminal of 80 columns, or a file. */
async function printed(print: (machine: Machine) => Promise<void>, isTerminal: boolean, t = inEnglish) {
  let text = '';
  const stream = {
    ...computer.output,
    isTerminal,
    columns: 80,
    t,
    write: async (data: unknown) => void (text += data),
  };
  await print({ ...computer, environment: {}, output: stream, errors: stream });
  return text;
}

it('prints a table, each advice once, and the notes', async () => {
  expect(await printed((machine) => printReport(machine, result), true)).toMatchInlineSnapshot(`
    "
    Scenario                                          Result     Lost requests  Time
    Rollout of cart                                   FAILED     1 / 2          12 s
    Drain of the nodes                                FAILED     1 / 2          12 s
    Data of a-database-whose-name-is-as-long-as-kub…  not tried  -              12 s

    Rollout of cart
      It lost a request.
        New pods got requests before they listened, because nothing told the Service
        to wait for them.
        k8s/app.yaml:2: Add a probe. [2J
        Fix: Add it
          k8s/app.yaml
          @@ -1,2 +1,3 @@
           a:
             b: 1
          +  probe: {}
        It changes prod too.
      To try only this again, add: --scenario rollout/cart

    Drain of the nodes
      It lost a request.
        New pods got requests before they listened, because nothing told the Service
        to wait for them.
        k8s/app.yaml:2: See the advice above.
      To try only this again, add: --scenario drain

    Data of a-database-whose-name-is-as-long-as-kubernetes-allows-it-to-be
      It is a placeholder.

    A note.
    The app has failed. Scenarios with a weakness: 2 of 3.
    "
  `);
});

it('prints the whole of a long edit', async () => {
  const added = Array.from({ length: 30 }, (_, at) => `key${at}: 1\n`);
  const edits = [{ file, before: '', after: added.join('') }];
  const cause = finding.cause?.fix && { ...finding.cause, fix: { ...finding.cause.fix, edits } };
  const scenarios = [{ ...rollout, findings: [{ ...finding, cause }] }];
  expect(await printed((machine) => printReport(machine, { ...result, scenarios }), false)).toContain(
    added.map((line) => `      +${line}`).join(''),
  );
});

it('logs a step once, although each source of a folder announces it', async () => {
  const show = (machine: Machine): Promise<void> => {
    const progress = createProgress(machine);
    for (const folder of ['k8s', 'k8s', 'db', 'k8s'])
      progress.event({ type: 'run', event: { type: 'step', title: message('Applying {0}', folder) } });
    return progress.end(result);
  };
  expect(await printed(show, false)).toBe('Applying k8s\nApplying db\n');
});

it('keeps a sentence on one line in a log', async () => {
  expect(await printed((machine) => printReport(machine, result), false)).toContain(
    '    New pods got requests before they listened, because nothing told the Service to wait for them.\n',
  );
});

it('names a scenario in full if a workload that was not chosen has the same name', async () => {
  const workloads = [cart, { ...cart, namespace: 'staging' }];
  expect(await printed((machine) => printReport(machine, { ...result, workloads }), false)).toContain(
    '--scenario rollout/default/deployment/cart\n',
  );
});

it('aligns the table in Korean', async () => {
  const text = await printed((machine) => printReport(machine, result), true, createTranslate(korean));
  const table = text.split('\n').slice(1, 5);
  expect(new Set(table.map((line) => displayWidth(line.slice(0, line.lastIndexOf('  '))))).size).toBe(1);
  expect(Math.max(...text.split('\n').map(displayWidth))).toBe(80);
});

it('shows progress in one line at a terminal, and in a log once for each step', async () => {
  const show = (machine: Machine): Promise<void> => {
    const progress = createProgress(machine);
    const step = { type: 'step', title: message('Applying {0}', 'k8s'), command: ['kubectl', 'apply'] } as const;
    progress.event({ type: 'run', event: step });
    progress.event({ type: 'run', event: { type: 'output', text: 'deployment.apps/cart created\n' } });
    progress.event({ type: 'planned', targets: [], scenarios: [rollout.record.key] });
    progress.event({ type: 'progress', record: { ...rollout.record, durationMs: 0, requests: [] } });
    progress.event({ type: 'progress', record: rollout.record });
    progress.event({ type: 'scenario', result: rollout });
    return progress.end(result);
  };
  expect(await printed(show, false)).toBe('Applying k8s\n[1/1] Rollout of cart\n[1/1] Rollout of cart: FAILED\n');
  expect((await printed(show, true)).split('\r\u001b[K').filter(Boolean)).toEqual([
    'Applying k8s',
    '[1/1] Rollout of cart: 0 s, 0 of 0 requests lost',
    '[1/1] Rollout of cart: 12 s, 1 of 2 requests lost',
    '[1/1] Rollout of cart: FAILED\n',
  ]);
});

// Programs read this. Add fields, and change none.
it('has the documented JSON', async () => {
  expect(await reportOf(computer, { ...result, scenarios: [rollout] })).toEqual({
    version: 1,
    verdict: 'failed',
    problem: null,
    urls: ['http://cart.default/'],
    scenarios: [
      {
        id: 'rollout/default/deployment/cart',
        kind: 'rollout',
        workload: cart,
        title: 'Rollout of cart',
        verdict: 'failed',
        durationMs: 12_300,
        sent: 2,
        lost: 1,
        findings: [
          {
            type: 'lost-requests',
            workload: cart,
            measurement: 'It lost a request.',
            sent: 2,
            lost: 1,
            cause: {
              id: 'late',
              sentence: expect.stringMatching(/^New pods/),
              advice: expect.stringMatching(/^Add a probe/),
              place: { file: 'k8s/app.yaml', line: 2 },
              lesson: 'probes/readiness',
              fix: {
                title: 'Add it',
                edits: [{ file: 'k8s/app.yaml', diff: '@@ -1,2 +1,3 @@\n a:\n   b: 1\n+  probe: {}\n' }],
                sideEffects: ['It changes prod too.'],
              },
            },
          },
        ],
        notes: [],
      },
    ],
    notes: ['A note.'],
  });
});
