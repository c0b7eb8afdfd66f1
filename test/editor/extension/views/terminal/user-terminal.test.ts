// @module-tag mocks-vscode
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type * as vscode from 'vscode';
import { root } from '../../../../../scripts/root.ts';
import { Emitter } from '../../../../../src/base/index.ts';
import { terminalPlaceOf } from '../../../../../src/editor/extension/course/workplace/lesson-workplace.ts';
import { Terminals } from '../../../../../src/editor/extension/views/terminal/terminals.ts';
import { CommandQueue } from '../../../../../src/editor/extension/views/terminal/command-queue.ts';
import { needsPosix } from '../../../../support/needs.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const { settings, listeners, opened } = vi.hoisted(() => ({
  settings: new Map<string, string>(),
  listeners: new Map<string, (event: unknown) => void>(),
  opened: [] as { readonly creationOptions: vscode.TerminalOptions; readonly typed: string[]; isClosed: boolean }[],
}));

vi.mock('vscode', () => {
  const listen = (name: string) => (listener: (event: unknown) => void) => {
    listeners.set(name, listener);
    return { dispose: () => undefined };
  };
  return {
    ThemeIcon: class {},
    commands: { executeCommand: async () => undefined },
    env: { shell: '/bin/sh' },
    l10n: { t: (text: string) => text },
    window: {
      createTerminal(creationOptions: vscode.TerminalOptions) {
        writeFileSync(creationOptions.env?.['DRYDOCK_READY'] ?? '', '');
        const terminal = {
          creationOptions,
          typed: [] as string[],
          isClosed: false,
          shellIntegration: {},
          show: () => undefined,
          sendText: (text: string) => terminal.typed.push(text),
          dispose: () => Object.assign(terminal, { isClosed: true }),
        };
        opened.push(terminal);
        return terminal;
      },
      terminals: opened,
      tabGroups: { onDidChangeTabs: listen('tabs') },
      showWarningMessage: async () => undefined,
      onDidChangeActiveTerminal: listen('active'),
      onDidOpenTerminal: listen('open'),
      onDidCloseTerminal: listen('close'),
      onDidStartTerminalShellExecution: listen('start'),
      onDidEndTerminalShellExecution: listen('end'),
    },
    workspace: {
      isTrusted: true,
      getConfiguration: () => settings,
      onDidChangeWorkspaceFolders: listen('folders'),
      textDocuments: [],
      onDidOpenTextDocument: listen('folders'),
      onDidChangeTextDocument: listen('folders'),
      onDidSaveTextDocument: listen('folders'),
      onDidCloseTextDocument: listen('folders'),
      onDidChangeConfiguration: listen('folders'),
      onDidGrantWorkspaceTrust: listen('trust'),
    },
  };
});

/** Terminals on the system's shell, in a lesson with a repository. */
async function setUp(setting: readonly [string, string] = ['terminal', 'system']) {
  const folder = temporaryFolder();
  settings.clear();
  settings.set('kubectl', 'builtin').set(...setting);
  opened.length = 0;
  const session = {
    kubeconfigPath: path.join(folder, 'kubeconfig'),
    credentials: { server: 'https://127.0.0.1:1', certificateAuthority: 'CA' },
  };
  const removed = new Emitter<string>();
  const cluster = {
    start: async () => session,
    onDidChange: () => ({ dispose: () => undefined }),
    onDidRemove: removed.event,
    onDidPrepare: new Emitter().event,
    folderOf: (id = '') => path.join(folder, id, 'lab'),
  } as never;
  const context = { extensionPath: root, globalStorageUri: { fsPath: folder }, workspaceState: new Map() };
  const terminals = new Terminals(context as never, cluster, {} as never);
  onTestFinished(() => {
    terminals.dispose();
    vi.unstubAllEnvs();
  });
  const library = { folderOf: async () => folder, progressOf: () => ({ isCleanedUp: false }) } as never;
  const lesson = { id: 'gitops', title: 'GitOps', namespace: 'gitops', repository: true } as never;
  return { terminals, folder, cluster, removed, place: await terminalPlaceOf({ cluster, library }, lesson) };
}

const tell = (name: 'start' | 'end', value: string, exitCode?: number) =>
  listeners.get(name)?.({ terminal: opened[0], execution: { commandLine: { value } }, exitCode });
const typed = () => opened.map((terminal) => terminal.typed);

it('closes the terminal of a lesson with a repository only when another lesson is opened', async () => {
  const { terminals, place } = await setUp();
  await terminals.openChecked(place);
  terminals.leaveOtherLessons('gitops');
  expect(opened[0]?.isClosed).toBe(false);
  terminals.leaveOtherLessons('pods');
  expect(opened[0]?.isClosed).toBe(true);
});

it('reports no command of another lab’s shell, and closes that shell with its lab', async () => {
  const { terminals, place, folder, cluster, removed } = await setUp();
  await terminals.openChecked(place);
  const events: unknown[] = [];
  terminals.onCommand((event) => events.push(event));
  terminals.onToolInOtherLab(() => events.push('other lab'));
  Object.assign(cluster, { exerciseId: 'lesson-labs/pods' });
  for (const line of ['ls', 'cat a.yaml | kubectl apply -f -']) {
    tell('start', line);
    tell('end', line, 0);
  }
  expect(events).toEqual(['other lab']);
  removed.fire(path.join(folder, 'lesson-labs', 'pods', 'lab'));
  expect(opened[0]?.isClosed).toBe(false);
  removed.fire(path.join(folder, 'lab'));
  expect(opened[0]?.isClosed).toBe(true);
});

it.each([
  ['ls 2>&1 && pwd', 'has ended', true],
  ['kubectl get pods -w', 'runs', false],
  ['kubectl proxy &', 'has ended', false],
])('when a lesson is closed and “%s” %s, its system shell closes: %s', async (command, state, isClosed) => {
  const { terminals, place } = await setUp();
  await terminals.openChecked(place);
  tell('start', command);
  if (state === 'has ended') tell('end', command, 0);
  const undocked = Promise.resolve();
  terminals.leaveClosedLesson(() => true, undocked);
  await undocked;
  expect(opened[0]?.isClosed).toBe(isClosed);
});

it('keeps a button’s command from the password prompt of the one before it, and tells each exit code', async () => {
  const { terminals, place } = await setUp();
  const events: unknown[] = [];
  terminals.onCommand((event) => events.push(event));
  await terminals.run('docker login', place);
  await expect.poll(typed).toEqual([['docker login']]);
  tell('start', 'docker login');
  const add = vi.spyOn(CommandQueue.prototype, 'add');
  onTestFinished(() => add.mockRestore());
  void terminals.run('docker push', place);
  await expect.poll(() => add.mock.calls).toHaveLength(1);
  expect(typed()).toEqual([['docker login']]);
  tell('end', 'docker login', 1);
  await expect.poll(typed).toEqual([['docker login', 'docker push']]);
  expect(events).toEqual([
    { type: 'started', command: 'docker login' },
    { type: 'ended', command: 'docker login', exitCode: 1 },
  ]);
});

it('types no command that administers the computer, also not as input for a program that may have ended', async () => {
  const { terminals, place } = await setUp();
  await terminals.openChecked(place);
  Object.assign(opened[0] ?? {}, { shellIntegration: undefined });
  const refused = ['sudo ufw disable', 'ls && A=b swapoff -a', 'cat <<E | sudo tee f\na\nE', 'if ls; then reboot; fi'];
  const allowed = ['cat <<E\nRUN a && apt update\nE', 'drydock ssh node-1 "ls; sudo ls"', 'kubectl get \\\n service'];
  for (const line of [...refused, ...allowed]) await terminals.run(line, place);
  await expect.poll(typed).toEqual([allowed]);
  for (const line of ['systemctl stop kubelet', 'exit']) terminals.sendInput(line, 'gitops', () => true);
  expect(typed()).toEqual([[...allowed, 'exit']]);
});

it('goes back to the lab if the context was switched while a button’s command waited', async () => {
  const { terminals, place, folder } = await setUp();
  await terminals.run('sleep 9', place);
  await expect.poll(typed).toEqual([['sleep 9']]);
  void terminals.run('kubectl delete pod --all', place);
  const own = path.join(folder, '.kubeconfig-gitops');
  writeFileSync(own, readFileSync(own, 'utf8').replace('current-context: drydock', 'current-context: prod'));
  tell('end', 'sleep 9', 0);
  await expect.poll(typed).toEqual([['sleep 9', 'kubectl delete pod --all']]);
  expect(readFileSync(own, 'utf8')).toContain('current-context: drydock');
});

it('takes another terminal while the learner’s own program runs, and starts a watch only once', async () => {
  const { terminals, place } = await setUp();
  await terminals.openChecked(place);
  tell('start', 'vi notes');
  await terminals.run('kubectl get pods', place);
  const own = { ...place, name: 'kubectl proxy', role: 'program' } as const;
  await Promise.all([terminals.run('kubectl proxy', own), terminals.run('kubectl proxy', own)]);
  await expect.poll(typed).toEqual([[], ['kubectl get pods'], ['kubectl proxy']]);
});

it.each([
  ['kubectl', 'path', 'DRYDOCK_KUBECTL'],
  ['docker', 'installed', 'DRYDOCK_DOCKER'],
])('gives the system’s shell to a user who has set drydock.%s to %s', needsPosix, async (name, value, variable) => {
  const { terminals, folder } = await setUp([name, value]);
  writeFileSync(path.join(folder, name), readFileSync(path.join(root, 'LICENSE')), { mode: 0o755 });
  vi.stubEnv('PATH', folder);
  await terminals.open();
  expect(opened[0]?.creationOptions.env?.[variable]).toBe(path.join(folder, name));
});

it.each(['open', 'openChecked'] as const)(
  '%s does not cover a program that was started after the request',
  async (open) => {
    const { terminals, place } = await setUp();
    await terminals.openChecked(place);
    const request = terminals[open](place);
    tell('start', 'kubectl get pods -w');
    await request;
    expect(opened).toHaveLength(1);
    await terminals[open](place);
    expect(opened).toHaveLength(2);
  },
);
