// @module-tag mocks-vscode
import { execFileSync } from 'node:child_process';
import { readdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import manifest from '../../../../package.json' with { type: 'json' };
import { root } from '../../../../scripts/root.ts';
import { createReportTool, helpCommands } from '../../../../src/editor/extension/commands/help-commands.ts';
import { lessonTaskOf } from '../../../../src/editor/extension/course/panel/lesson-task.ts';
import { registerLazyTool } from '../../../../src/editor/extension/register-tool.ts';
import { answerQuestionsWith, type Question } from '../../../../src/editor/extension/ui/ask.ts';
import { keepExamMark, writeExamMark } from '../../../../src/editor/extension/views/terminal/exam-mark.ts';
import { subjectOfQuestion } from '../../../../src/editor/extension/views/why/help-subject.ts';
import { hiddenNamespacesOf } from '../../../../src/editor/extension/views/why/why-sources.ts';
import { availableContributions } from '../../../../src/editor/web/available.ts';
import { hiddenNamespacesIn, isExam } from '../../../../src/tools/why/index.ts';
import { needsPosix } from '../../../support/needs.ts';
import { screen } from '../../../support/fake-vscode.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';
import { reportOf, withoutNotes } from '../../../tools/why/show-parts.ts';

const { runTool, lm } = vi.hoisted(() => ({
  runTool: vi.fn<(place: unknown, args: unknown, variables: Record<string, string>) => Promise<string>>(),
  lm: {} as { registerTool?: unknown },
}));
vi.mock('vscode', async () => {
  const fake = await import('../../../support/fake-vscode.ts');
  class Holder {
    value: unknown;
    constructor(value: unknown) {
      this.value = value;
    }
  }
  return {
    ...fake,
    lm,
    languages: { registerCodeLensProvider: () => ({}) },
    workspace: { ...fake.workspace, openTextDocument: async (uri: unknown) => uri },
    MarkdownString: Holder,
    LanguageModelToolResult: Holder,
    LanguageModelTextPart: Holder,
  };
});
vi.mock('../../../../src/editor/extension/runtime/runtime.ts', () => ({
  runtime: () => ({ runTool, fileScheme: 'file' }),
}));
vi.mock('../../../../src/editor/extension/cluster/lab/window-lab.ts', () => ({
  findPlaces: (_context: unknown, _log: unknown, labId: string) => ({ cliPath: 'cli.js', dataDir: labId }),
}));

const token = undefined as never;

/** A window in a lesson's lab, whose terminal has a kubeconfig with this authority and user. */
function windowOf({ authority = 'lab', user = {}, isInExam = false } = {}) {
  const dataDir = temporaryFolder();
  const kubeconfig = path.join(dataDir, 'of-lesson');
  const cluster = { server: 'https://127.0.0.1:1', 'certificate-authority-data': btoa(authority) };
  writeFileSync(
    kubeconfig,
    JSON.stringify({
      clusters: [{ name: 'c', cluster }],
      users: [{ name: 'u', user }],
      contexts: [{ name: 'here', context: { cluster: 'c', user: 'u' } }],
      'current-context': 'here',
    }),
  );
  const session = { kubeconfigPath: path.join(dataDir, 'kubeconfig'), credentials: { certificateAuthority: 'lab' } };
  return {
    cluster: { exerciseId: dataDir, session },
    chosen: {},
    reasons: { disclosure: { hidden: [] } },
    practiceStore: { isInExam: () => isInExam },
    shownTask: { json: '{"step":"one"}' },
    terminal: {
      currentPlace: { lesson: { id: 'first' }, folder: '/first', kubeconfig },
      workingFolderIn: (id?: string) => id && `/${id}/app`,
    },
    lessonPanel: { lessonId: 'first', terminalPlace: async () => undefined, showText: vi.fn() },
    texts: { show: (name: string, text: () => string) => ({ name, text }), refresh: vi.fn() },
    keep: (item: unknown) => item,
    withLab: (run: (session: unknown) => unknown) => run(session),
  };
}
const ask = (window: object, ...args: unknown[]) => helpCommands(window as never)['drydock.askForHelp'](args);
const invoke = async (window: object, input: unknown = {}) =>
  createReportTool(window as never).invoke({ input, toolInvocationToken: undefined }, token);

beforeEach(() => {
  const report = reportOf([{ body: 'A=zebra B=quokka', reading: 'script' }]);
  runTool.mockReset();
  runTool.mockImplementation(async (_place, _args, { DRYDOCK_REPORT_FORMAT: format }) =>
    format === 'json' ? JSON.stringify(report) : 'the report',
  );
  screen.messages.length = 0;
  Object.assign(vscode.workspace, { isTrusted: true });
});

describe('Ask for help', () => {
  it('shows what drydock why --report prints in the lesson’s terminal', async () => {
    const window = windowOf();
    await ask(window, { ref: { apiVersion: 'v1', kind: 'Pod', name: 'web', namespace: 'shop' } });
    const { kubeconfig: kubeconfigPath } = window.terminal.currentPlace;
    expect(runTool).toHaveBeenCalledExactlyOnceWith(
      { cliPath: 'cli.js', dataDir: window.cluster.exerciseId, kubeconfigPath, workingFolder: '/first/app' },
      ['why', '--report', '--namespace=shop', 'Pod/web'],
      {
        DRYDOCK_LANGUAGE: 'en',
        DRYDOCK_REPORT_FORMAT: 'json',
        DRYDOCK_HIDDEN_NAMESPACES: '',
        DRYDOCK_LESSON_TASK: '{"step":"one"}',
        DRYDOCK_TUNNEL_KUBECONFIG: kubeconfigPath,
      },
    );
    expect(window.lessonPanel.showText).toHaveBeenCalledWith({ name: 'drydock-report.md', text: expect.any(Function) });
  });

  it('reveals the values that the user checks, and hides them again, without a new report', async () => {
    const window = windowOf();
    await ask(window);
    const [shown] = window.lessonPanel.showText.mock.calls[0] ?? [];
    Object.assign(vscode.window, { activeTextEditor: { document: { uri: shown } } });
    const check = async (labels: readonly string[] | undefined) => {
      const choose = async (items: readonly vscode.QuickPickItem[]) =>
        labels && items.filter(({ label }) => labels.includes(label));
      vi.spyOn(vscode.window, 'showQuickPick').mockImplementationOnce(choose as never);
      await helpCommands(window as never)['drydock.revealReportValues']([]);
      return /^A=.*/m.exec(withoutNotes(shown.text()))?.[0];
    };
    expect(await check(['Value 2'])).toBe('A=*** B=quokka');
    expect(await check(undefined)).toBe('A=*** B=quokka');
    expect(await check([])).toBe('A=*** B=***');
    expect(window.texts.refresh.mock.calls).toEqual([[shown], [shown]]);
    expect(runTool).toHaveBeenCalledOnce();
  });

  it('marks a secret, and asks once before it reveals it', async () => {
    runTool.mockResolvedValue(JSON.stringify(reportOf([{ body: 'A=zebra DB_PASSWORD=quokka', reading: 'script' }])));
    const window = windowOf();
    await ask(window);
    const [shown] = window.lessonPanel.showText.mock.calls[0] ?? [];
    Object.assign(vscode.window, { activeTextEditor: { document: { uri: shown } } });
    const questions: Question[] = [];
    let labels: readonly string[] = [];
    onTestFinished(() => answerQuestionsWith(undefined));
    const checkAll = async (answer: string | undefined) => {
      answerQuestionsWith((question) => {
        questions.push(question);
        return answer;
      });
      const choose = async (items: readonly vscode.QuickPickItem[]) => {
        labels = items.map(({ label }) => label);
        return items;
      };
      vi.spyOn(vscode.window, 'showQuickPick').mockImplementationOnce(choose as never);
      await helpCommands(window as never)['drydock.revealReportValues']([]);
      return /^A=.*/m.exec(withoutNotes(shown.text()))?.[0];
    };
    expect(await checkAll(undefined)).toBe('A=*** DB_PASSWORD=***');
    expect(labels).toEqual(['Value 1', '$(lock) Value 2 (secret)']);
    expect(questions[0]?.detail).toMatch(/Value 2: .*DB_PASSWORD=\*{3}$/);
    expect(await checkAll('Keep secrets hidden')).toBe('A=zebra DB_PASSWORD=***');
    expect(await checkAll('Reveal secrets too')).toBe('A=zebra DB_PASSWORD=quokka');
    expect(await checkAll(undefined)).toBe('A=zebra DB_PASSWORD=quokka');
    expect(questions).toHaveLength(3);
  });

  it('ignores the terminal of a lesson that is closed', async () => {
    const window = windowOf();
    await ask({ ...window, lessonPanel: { ...window.lessonPanel, lessonId: undefined } });
    expect(runTool.mock.calls[0]?.[0]).toMatchObject({
      kubeconfigPath: window.cluster.session.kubeconfigPath,
      workingFolder: homedir(),
    });
  });

  it('takes the URL and the sender of a question', async () => {
    const from = { apiVersion: 'v1', kind: 'Pod', name: 'web', namespace: 'shop' };
    await ask(windowOf(), subjectOfQuestion({ type: 'send', url: 'http://api', from }));
    expect(runTool.mock.calls[0]?.[1]).toEqual(['why', '--report', '--namespace=shop', '--from=Pod/web', 'http://api']);
  });

  it.each([
    [{ user: { exec: { command: 'login' } } }, 'only if you trust this folder'],
    [{ authority: 'other' }, 'which is not the lab'],
  ])('does not use the kubeconfig %j in a folder that is not trusted', async (kubeconfig, refusal) => {
    Object.assign(vscode.workspace, { isTrusted: false });
    await expect(ask(windowOf(kubeconfig))).rejects.toThrow(refusal);
    expect(runTool).not.toHaveBeenCalled();
  });

  it('has a step’s text and unmet checks, but no hint, command or target of a link', () => {
    const step = {
      title: 'Fix it',
      body: 'See [the file](files/web.yaml#image (wrong)).',
      task: 'Make it run.',
      hints: ['a hint'],
      commands: [{ run: 'kubectl apply' }],
      result: 'the solution',
      checks: [
        { text: 'It exists', isPassed: true },
        { text: '[web](#pod) is ready', isPassed: false, missing: 'It is pending.' },
      ],
    };
    expect(lessonTaskOf({ title: 'Pods', step: step as never })).toEqual({
      lesson: 'Pods',
      step: 'Fix it',
      text: 'See the file.\n\nMake it run.',
      unmet: ['web is ready: It is pending.'],
    });
    const long = { ...step, body: 'word '.repeat(10_000) };
    expect(lessonTaskOf({ title: 'Pods', step: long as never }).text).toBe('… Make it run.');
  });
});

describe('the chat’s tool', () => {
  it('asks for consent, and then returns the report', async () => {
    const window = windowOf();
    const input = { subject: 'deploy/web' };
    const prepared = await createReportTool(window as never).prepareInvocation({ input }, token);
    expect(prepared?.confirmationMessages?.message).toEqual({
      value: expect.stringMatching(/your last commands.*a log may still have a secret.*deploy\/web/s),
    });
    expect(runTool).not.toHaveBeenCalled();
    expect(await invoke(window, input)).toMatchObject({ value: [{ value: 'the report' }] });
    expect(runTool.mock.calls[0]?.[1]).toEqual(['why', '--report', 'deploy/web']);
  });

  it.each<[string, () => object, unknown]>([
    ['mock exam', () => windowOf({ isInExam: true }), {}],
    ['prod is chosen', () => ({ ...windowOf(), chosen: { other: { choice: { context: 'prod' } } } }), {}],
    ['which is not the lab', () => windowOf({ authority: 'other' }), {}],
    ['The lab does not run', () => ({ ...windowOf(), cluster: {} }), {}],
    ['Name one object', windowOf, { subject: '--context=prod' }],
    ['Name one object', windowOf, { namespace: ['a'] }],
  ])('refuses with “%s”', async (refusal, window, input) => {
    await expect(invoke(window(), input)).rejects.toThrow(refusal);
    expect(runTool).not.toHaveBeenCalled();
  });

  it('is registered under the manifest’s name without loading, but not on the site or in a fork without the API', () => {
    const load = vi.fn();
    const register = (contributes: object) => {
      const context = { extension: { packageJSON: { contributes } }, subscriptions: [] };
      registerLazyTool(context as never, load);
      return context.subscriptions;
    };
    expect(register(manifest.contributes)).toEqual([]);
    lm.registerTool = (name: string) => name;
    expect(register(availableContributions(manifest.contributes))).toEqual([]);
    expect(register(manifest.contributes)).toEqual(manifest.contributes.languageModelTools.map(({ name }) => name));
    expect(load).not.toHaveBeenCalled();
  });
});

describe('an exam', () => {
  it('turns the command off', async () => {
    await ask(windowOf({ isInExam: true }));
    expect(screen.messages).toEqual(['There is no report during a mock exam. End the exam first.']);
    expect(runTool).not.toHaveBeenCalled();
  });

  it.each([undefined, { askedBy: 'step' }, { askedBy: 'leftExercise', namespaces: ['puzzle'] }])(
    'alone gives the lab’s terminal its sign, with the hidden cause %j',
    (hiddenCause) => {
      const reasons = { disclosure: { hidden: hiddenCause ? [hiddenCause] : [] } } as never;
      const hasSign = (isInExam: boolean) =>
        isExam(hiddenNamespacesOf({ reasons, practiceStore: { isInExam: () => isInExam } }));
      expect([true, false].map(hasSign)).toEqual([true, false]);
    },
  );

  it('loses its mark in a window that has not seen it begin', async () => {
    const bin = temporaryFolder();
    const update = keepExamMark(bin, () => false);
    await update();
    await keepExamMark(bin, () => true)();
    expect(readdirSync(bin)).toEqual(['in-exam']);
    await update();
    expect(readdirSync(bin)).toEqual([]);
  });

  // Windows has drydock.cmd, and no sh.
  it('gives an open shell of the system its sign until it ends', needsPosix, async () => {
    const bin = temporaryFolder();
    const node = path.join(bin, 'node');
    writeFileSync(node, '#!/bin/sh\nprintf %s "$DRYDOCK_HIDDEN_NAMESPACES"\n', { mode: 0o755 });
    const env = { DRYDOCK_KUBECONFIG: path.join(bin, 'kubeconfig'), DRYDOCK_BIN: bin, DRYDOCK_NODE: node };
    const signs: boolean[] = [];
    for (const isInExam of [false, true, false]) {
      await writeExamMark(bin, isInExam);
      const value = execFileSync('/bin/sh', [path.join(root, 'media', 'terminal', 'drydock'), 'why'], { env });
      signs.push(isExam(hiddenNamespacesIn({ DRYDOCK_HIDDEN_NAMESPACES: String(value) })));
    }
    expect(signs).toEqual([false, true, false]);
  });
});
