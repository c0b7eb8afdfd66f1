// @module-tag mocks-vscode
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { Emitter, message } from '../../../../../src/base/index.ts';
import type { FromRunThread, ToRunThread } from '../../../../../src/editor/extension/runtime/run-thread.ts';
import { runtime, setRuntime } from '../../../../../src/editor/extension/runtime/runtime.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { NotTrusted } from '../../../../../src/editor/extension/ui/require-trust.ts';
import { LabRuns } from '../../../../../src/editor/extension/views/run/lab-runs.ts';
import type { ProjectSource, RunOutcome, RunQuestion } from '../../../../../src/formats/messages/index.ts';
import { screen, Uri, workspace } from '../../../../support/fake-vscode.ts';
import { edits, newShown, shown } from './run-window.ts';

vi.mock('vscode', async () => (await import('./run-window.ts')).fakeVsCode);

const root = path.resolve('/board');
const at = (file: string) => path.join(root, file);
const api = { kind: 'Deployment', name: 'api', namespace: 'board' };
const service = { ...api, kind: 'Service' };
const ready: RunOutcome = {
  type: 'ready',
  hasChanged: true,
  addresses: [{ object: service, url: 'http://localhost:8080/' }],
};
const place = { file: at('api/Dockerfile'), line: 2, column: 1 };
const failed: RunOutcome = { type: 'failed', reason: message('no such file'), place };
const dev: ProjectSource = { type: 'kustomization', folder: at('k8s/dev') };
const front: ProjectSource = { type: 'chart', folder: at('front'), release: 'front', valuesFiles: [] };
const choice: RunQuestion = {
  type: 'choice',
  text: message('Delete the old Service?'),
  details: [],
  choices: ['Delete', 'Keep'].map((title) => ({ title: message(title), flag: '' })),
};

const settle = (ms = 0) => vi.advanceTimersByTimeAsync(ms);
const desktop = runtime();

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  Object.assign(shown, newShown());
  Object.assign(workspace, { isTrusted: true, textDocuments: [], workspaceFolders: [{ uri: Uri.file(root) }] });
});
afterEach(() => {
  vi.useRealTimers();
  setRuntime(desktop);
  answerQuestionsWith(undefined);
});

/** A window whose test plays the thread of the runs. */
function openWindow() {
  const thread = {
    sent: [] as ToRunThread[],
    started: 0,
    ended: 0,
    say: (_: FromRunThread) => {},
    crash: (_: Error) => {},
  };
  setRuntime({
    ...desktop,
    startRunThread(_, variables, { onMessage, onCrash }) {
      Object.assign(thread, { variables, started: thread.started + 1, say: onMessage, crash: onCrash });
      return { send: (sent) => thread.sent.push(sent), terminate: () => thread.ended++ };
    },
  });
  const resources = [
    { group: 'apps', version: 'v1', kind: 'Deployment' },
    { group: '', version: 'v1', kind: 'Service' },
  ];
  const newSession = () => ({ kubeconfigPath: '/own/kubeconfig', discovery: { resources } });
  const changes = new Emitter<void>();
  const own = {
    state: 'stopped',
    session: undefined as object | undefined,
    start: async () => Object.assign(own, { state: 'running', session: own.session ?? newSession() }).session,
    onDidChange: changes.event,
  };
  const tools = {
    context: { extensionPath: '', workspaceState: { get: () => [{ cluster: 'lab/', folder: root, source: dev }] } },
    cluster: { own, exerciseId: undefined, folderOf: (id?: string) => id ?? '/own' },
    chosen: { other: undefined as object | undefined, choose: vi.fn(async () => newSession()) },
    lessonMode: { isOn: false, onDidChange: changes.event },
    objects: { logs: vi.fn(), openInBrowser: vi.fn() },
    forwards: { openInBrowser: vi.fn() },
    graph: { show: vi.fn(), showNamespaces: vi.fn(), explain: vi.fn(), closeAnswer: vi.fn() },
    report: (run: () => unknown) => run(),
    complain: (error: unknown) => expect.unreachable(String(error)),
  };
  const runs = new LabRuns(tools as never);
  onTestFinished(() => runs.dispose());
  return {
    ...tools,
    own,
    runs,
    thread,
    announce: () => changes.fire(),
    requests: () => thread.sent.flatMap((sent) => (sent.type === 'run' ? [sent.request] : [])),
    async begin(file = 'api/Dockerfile') {
      void runs.run(Uri.file(at(file)));
      await settle();
    },
    async say(...messages: FromRunThread[]) {
      for (const each of messages) thread.say(each);
      await settle();
    },
    async end(outcome: RunOutcome, inputs = ['api', 'k8s/dev/kustomization.yaml']) {
      thread.say({ type: 'done', result: { outcome, workloads: [api], inputs: inputs.map(at) } });
      await settle(1);
    },
  };
}

async function click(button: string): Promise<void> {
  expect(shown.toasts.at(-1)?.buttons).toContain(button);
  shown.toasts.at(-1)?.click(button);
  await settle();
}

async function save(...files: string[]): Promise<void> {
  for (const file of files) edits.saved.fire({ uri: Uri.file(at(file)) });
  await settle();
}

const dirtyFile = (file: string) => ({
  uri: Uri.file(file),
  isDirty: true,
  encoding: 'utf8',
  getText: () => '',
  save: vi.fn(async () => true),
});

describe('Run in the Lab', () => {
  it('saves the project, starts the lab, prints the steps, and ends with the address, the logs and the graph', async () => {
    const window = openWindow();
    const [inside, outside] = [dirtyFile(at('api/server.js')), dirtyFile(path.resolve('/other/a.js'))];
    Object.assign(workspace, { textDocuments: [inside, outside] });
    await window.begin();
    expect([inside.save.mock.calls.length, outside.save.mock.calls.length]).toEqual([1, 0]);
    expect(window.thread).toMatchObject({
      sent: [{ request: { root, start: at('api/Dockerfile') } }],
      variables: { DRYDOCK_LAB: '/own', KUBECONFIG: '/own/kubeconfig' },
    });

    await window.say(
      { type: 'event', event: { type: 'step', title: message('Building'), command: ['docker', 'build', 'api'] } },
      { type: 'event', event: { type: 'output', text: 'a \x1b]8;;https://x\x07link\n' } },
      { type: 'event', event: { type: 'note', text: message('About {0}', 'a\x1b[2J') } },
    );
    await window.end(ready);
    expect(screen.terminal.split('\r\n')).toEqual([
      '',
      '\x1b[36mRunning board in your lab\x1b[0m',
      expect.stringMatching(/\$ '?docker'? '?build'? '?api/),
      'a  ]8;;https://x link',
      'About a [2J',
      'board is ready.',
      '  Service api: http://localhost:8080/',
      '',
    ]);
    expect(shown.progress).toEqual(['Running board in your lab', 'Starting the cluster', '', 'Building']);
    expect(shown.toasts).toMatchObject([
      { text: 'board is ready. http://localhost:8080/', buttons: ['Open in Browser', 'Logs', 'Run on Save'] },
    ]);
    expect(window.graph.showNamespaces).toHaveBeenCalledExactlyOnceWith(['board']);
    await click('Open in Browser');
    expect(window.forwards.openInBrowser).toHaveBeenCalledWith('localhost:8080/');
  });

  it('forwards to a Service without an address, and offers no page for a database', async () => {
    const window = openWindow();
    const database = { object: { ...service, name: 'db' }, port: 5432 };
    await window.begin();
    await window.end({ ...ready, addresses: [database, { object: service, port: 80 }] });
    expect(screen.terminal).toContain(
      'To reach api at localhost:8080: kubectl port-forward service/api 8080:80 -n board',
    );
    await click('Open in Browser');
    expect(window.objects.openInBrowser).toHaveBeenCalledWith(window.own.session, { apiVersion: 'v1', ...service });
  });

  it('uses the user’s lab while another cluster is chosen, and says so', async () => {
    const window = openWindow();
    window.chosen.other = { choice: { context: 'prod' } };
    await window.begin();
    await window.end(ready);
    const notice = 'Run uses only your own lab. This window shows “prod”, where nothing changes.';
    expect([screen.terminal, shown.toasts[0]?.text]).toEqual(
      [notice, notice].map((text) => expect.stringContaining(text)),
    );
    expect(window.graph.showNamespaces).not.toHaveBeenCalled();
    await click('Logs');
    expect(window.objects.logs).toHaveBeenCalledWith(window.own.session, { apiVersion: 'apps/v1', ...api });
  });

  it('refuses in a lesson, in Restricted Mode and outside the open folders, and starts nothing', async () => {
    const { runs, lessonMode, own } = openWindow();
    await expect(runs.run(Uri.file(path.resolve('/other')))).rejects.toThrow('Open the folder of your project');
    workspace.isTrusted = false;
    await expect(runs.run(undefined)).rejects.toThrow(NotTrusted);
    lessonMode.isOn = true;
    await expect(runs.runOnSave(undefined)).rejects.toThrow('Lessons and exams');
    expect([own.state, shown.terminalCount, shown.status]).toEqual(['stopped', 0, undefined]);
  });

  it('opens and marks the line of a failure, until the next run', async () => {
    const window = openWindow();
    await window.begin();
    await window.end(failed);
    expect(shown.opened).toEqual(['api/Dockerfile:2']);
    expect(shown.marks).toEqual(['api/Dockerfile:2: no such file']);
    expect(shown.toasts[0]?.text).toBe('The run has failed. api/Dockerfile, line 2: no such file');
    await window.begin();
    expect([shown.marks, shown.terminalCount, window.thread.started]).toEqual([[], 1, 1]);
  });

  it('shows the outcome of each folder, and keeps its mark', async () => {
    const window = openWindow();
    const other = Uri.file(path.resolve('/other'));
    Object.assign(workspace, { workspaceFolders: [{ uri: Uri.file(root) }, { uri: other }] });
    await window.begin();
    void window.runs.run(other);
    await settle();
    expect(window.thread.sent.map(({ type }) => type)).toEqual(['run']);
    await window.end(failed);
    await window.end(ready);
    expect(shown.toasts.map(({ text }) => text.split('.')[0])).toEqual(['The run has failed', 'other is ready']);
    expect(shown.marks).toHaveLength(1);
  });

  it('shows only the last of several failures', async () => {
    const window = openWindow();
    for (const reason of ['first', 'second']) {
      await window.begin();
      await window.end({ type: 'failed', reason: message(reason) });
    }
    expect(shown.toasts.slice(shown.hiddenToastCount)).toMatchObject([{ text: 'The run has failed. second' }]);
  });

  it('leads from an app that is not ready to its card, which goes once it is ready', async () => {
    const window = openWindow();
    await window.begin();
    await window.end({ type: 'not-ready', object: api, cause: message('It crashes.') });
    expect(shown.toasts[0]?.text).toBe('Deployment api is not ready. It crashes.');
    await click('Why?');
    expect(window.graph.explain).toHaveBeenCalledWith({ type: 'object', ref: { apiVersion: 'apps/v1', ...api } });
    expect(window.graph.closeAnswer).not.toHaveBeenCalled();
    await window.begin();
    await window.end(ready);
    expect(window.graph.closeAnswer).toHaveBeenCalledOnce();
  });

  it('offers the sources, and takes a changed release name and namespace', async () => {
    const window = openWindow();
    const answers = ['web', 'team'];
    answerQuestionsWith(() => answers.shift());
    screen.picks = ['Change the Release Name…'];
    const lists: string[][] = [];
    shown.inList = (list) => {
      lists.push(list.items.map((item) => `${list.selectedItems.includes(item) ? '✓ ' : ''}${item.detail}`));
      [() => list.pressGear('front'), () => list.pressGear('dev'), list.accept][lists.length - 1]?.();
    };
    await window.begin();
    await window.say({ type: 'question', question: { type: 'sources', found: [front, dev], chosen: [1] } });
    expect([lists[0], lists[2]]).toEqual([
      ['Helm · front · Release front', '✓ Kustomize · k8s/dev'],
      ['✓ Helm · front · Release web', '✓ Kustomize · k8s/dev · Namespace team'],
    ]);
    const value = [
      { ...dev, namespace: 'team' },
      { ...front, release: 'web' },
    ];
    expect(window.thread.sent.at(-1)).toEqual({ type: 'answer', value });
  });

  it('answers a choice with its index, and a closed list with a cancel', async () => {
    const window = openWindow();
    answerQuestionsWith(() => 'Keep');
    shown.inList = (list) => list.escape();
    await window.begin();
    await window.say({ type: 'question', question: choice });
    await window.say({ type: 'question', question: { type: 'sources', found: [dev], chosen: [0] } });
    expect(window.thread.sent.slice(1)).toEqual([1, undefined].map((value) => ({ type: 'answer', value })));
  });

  it('shows choices that are no buttons as a list', async () => {
    const window = openWindow();
    screen.picks = ['Keep'];
    await window.begin();
    await window.say({ type: 'question', question: { ...choice, isList: true } });
    expect(window.thread.sent.at(-1)).toEqual({ type: 'answer', value: 1 });
  });

  it.each([
    ['3000', 3000],
    ['0', undefined],
    ['65536', undefined],
  ])('answers a question for a port, in which the user has typed %s', async (typed, value) => {
    const window = openWindow();
    answerQuestionsWith(() => typed);
    await window.begin();
    await window.say({ type: 'question', question: { type: 'port', text: message('Which port?'), flag: '' } });
    expect(window.thread.sent.at(-1)).toEqual({ type: 'answer', value });
  });

  it.each([
    ['Cancel', () => screen.cancelProgress()],
    ['Ctrl-C', () => screen.type('\x03')],
    ['closing its terminal', () => shown.closeTerminal()],
  ])('is cancelled by %s, and a thread that does not stop is ended', async (_, cancel) => {
    const window = openWindow();
    await window.begin();
    cancel();
    expect(window.thread.sent.at(-1)).toEqual({ type: 'cancel' });
    await settle(10_000);
    await window.begin();
    expect([window.thread.ended, window.thread.started, shown.toasts]).toEqual([1, 2, []]);
  });

  it('starts a new thread after a crash, a restart of the lab and a long rest', async () => {
    const window = openWindow();
    await window.begin();
    window.thread.crash(new Error('out of memory'));
    await settle();
    expect(shown.toasts[0]?.text).toBe('The run has failed. out of memory');
    await window.begin();
    await window.end(ready);
    window.own.session = undefined;
    await window.begin();
    await window.end(ready);
    expect(window.thread).toMatchObject({ started: 3, ended: 2 });
    await settle(600_000);
    expect(window.thread.ended).toBe(3);
  });
});

describe('Run on Save', () => {
  /** After a first run and a click in its notification. */
  async function turnedOn() {
    const window = openWindow();
    await window.begin();
    await window.end(ready);
    void window.runs.runOnSave(Uri.file(at('api/Dockerfile')));
    await settle();
    await window.end(ready);
    expect([shown.toasts.length, window.requests().length]).toEqual([1, 2]);
    Object.assign(shown, { toasts: [], progress: [], terminalShows: [] });
    window.thread.sent.length = 0;
    return window;
  }

  it('is off until it is chosen', async () => {
    const window = openWindow();
    await window.begin();
    await window.end(ready);
    await save('api/server.js');
    expect([window.requests().length, shown.status]).toEqual([1, undefined]);
  });

  it('stays off if the user cancels its first run', async () => {
    const window = openWindow();
    void window.runs.runOnSave(undefined);
    await settle();
    expect(shown.status).toBeDefined();
    await window.end({ type: 'cancelled' });
    expect(shown.status).toBeUndefined();
  });

  it('runs at once after a save of an input, and shows only in the status bar', async () => {
    const window = await turnedOn();
    await save('README.md', 'api-docs/a.md');
    expect(window.requests()).toEqual([]);
    await save('api/new/file.js');
    expect(window.requests()).toEqual([
      { root, start: at('api/Dockerfile'), targets: [dev], isRepeat: true, isAfterSave: true },
    ]);
    expect(shown.status?.text).toBe('$(sync~spin) Run on Save: running');
    await window.end(ready);
    expect(shown).toMatchObject({
      status: { text: '$(play-circle) Run on Save' },
      toasts: [],
      progress: [],
      terminalShows: [],
    });
  });

  it.each([
    ['a new file', () => edits.created.fire({ files: [Uri.file(at('api/b.js'))] })],
    ['a deleted folder', () => edits.deleted.fire({ files: [Uri.file(at('k8s'))] })],
    [
      'a moved file',
      () => edits.renamed.fire({ files: [{ oldUri: Uri.file(at('api/a')), newUri: Uri.file(at('a')) }] }),
    ],
  ])('runs after %s', async (_, change) => {
    const window = await turnedOn();
    change();
    await settle();
    expect(window.requests()).toHaveLength(1);
  });

  it('runs once for Save All', async () => {
    const window = await turnedOn();
    const second = dirtyFile(at('api/b.js'));
    Object.assign(workspace, { textDocuments: [second] });
    await save('api/a.js');
    await settle(20);
    second.isDirty = false;
    await save('api/b.js');
    expect(window.requests()).toHaveLength(1);
    await window.end(ready);
    await settle(1000);
    expect(window.requests()).toHaveLength(1);
  });

  it('runs exactly once more for the saves during a run, also for an input that this run has found', async () => {
    const window = await turnedOn();
    for (let count = 0; count < 4; count++) await save('api/server.js');
    expect(window.thread.sent.map(({ type }) => type)).toEqual(['run', 'outdate']);
    await window.end({ type: 'cancelled' });
    expect(screen.terminal).not.toContain('Stopped');
    expect(window.requests()).toHaveLength(2);
    await save('web/index.html');
    await window.end(ready, ['api', 'web']);
    await window.end(ready);
    await settle(1000);
    expect(window.requests()).toHaveLength(3);
  });

  it('notifies of the end of a manual run that saves have taken over', async () => {
    const window = await turnedOn();
    await window.begin();
    for (let count = 0; count < 2; count++) {
      await save('api/server.js');
      await window.end({ type: 'cancelled' });
    }
    await window.end(ready);
    await save('api/server.js');
    await window.end(ready);
    expect(shown.toasts).toMatchObject([{ text: 'board is ready. http://localhost:8080/' }]);
  });

  it('does not run again for the saves that Run itself has made', async () => {
    const window = await turnedOn();
    const file = dirtyFile(at('api/a.js'));
    file.save.mockImplementation(async () => {
      file.isDirty = false;
      edits.saved.fire({ uri: file.uri });
      return true;
    });
    Object.assign(workspace, { textDocuments: [file] });
    await window.begin();
    await window.end(ready);
    await settle(1000);
    expect(window.requests()).toHaveLength(1);
  });

  it('marks a failure without opening anything, notifies once, and keeps the inputs', async () => {
    const window = await turnedOn();
    for (let count = 0; count < 2; count++) {
      await save('api/server.js');
      await window.end(failed, ['k8s']);
    }
    expect(window.requests()).toHaveLength(2);
    expect(shown).toMatchObject({ marks: ['api/Dockerfile:2: no such file'], opened: [], terminalShows: [] });
    expect([shown.toasts.length, shown.status?.text]).toEqual([1, '$(error) Run on Save: failed']);
    expect(shown.hiddenToastCount).toBe(0);
    await click('Show the Problem');
    expect(shown.opened).toEqual(['api/Dockerfile:2']);
  });

  it('opens no dialog, and says what it would have asked', async () => {
    const window = await turnedOn();
    answerQuestionsWith(() => 'Delete');
    await save('api/server.js');
    await window.say({ type: 'question', question: choice });
    expect(window.thread.sent.at(-1)).toEqual({ type: 'answer', value: undefined });
    await window.end({ type: 'cancelled' });
    expect(shown.toasts[0]?.text).toContain('Delete the old Service? Run on Save asks nothing.');
  });

  it('pauses in a lesson and while the lab is stopped', async () => {
    const window = await turnedOn();
    for (const [isOn, state] of [
      [true, 'running'],
      [false, 'stopped'],
    ] as const) {
      window.lessonMode.isOn = isOn;
      window.own.state = state;
      window.announce();
      await save('api/server.js');
      expect([shown.status?.text, window.requests()]).toEqual(['$(debug-pause) Run on Save: paused', []]);
    }
    window.own.state = 'running';
    await save('api/server.js');
    expect(window.requests()).toHaveLength(1);
  });

  it('is stopped from its menu, with the run that waits', async () => {
    const window = await turnedOn();
    await save('api/server.js');
    await save('api/server.js');
    screen.picks = ['$(debug-stop) Stop Run on Save'];
    await window.runs.runOnSave(undefined);
    await window.end(ready);
    await save('api/server.js');
    expect([shown.status, window.requests().length]).toEqual([undefined, 1]);
  });
});

describe('Run on a Real Cluster', () => {
  beforeEach(() => {
    vi.stubEnv('KUBECONFIG', path.resolve('/no-such-home/config'));
    vi.stubEnv('DOCKER_HOST', 'tcp://builder:2376');
    onTestFinished(() => void vi.unstubAllEnvs());
  });

  async function beginOnKind(window: ReturnType<typeof openWindow>): Promise<void> {
    void window.runs.run(Uri.file(at('api/Dockerfile')), { context: 'kind-study' });
    await vi.waitFor(() => expect(window.requests()).toHaveLength(1));
  }

  it('needs no lab, and shows the cluster from the first write on', async () => {
    const window = openWindow();
    await beginOnKind(window);
    expect(window.requests()).toMatchObject([{ context: 'kind-study', isAfterSave: false }]);
    expect([window.own.state, window.chosen.choose.mock.calls]).toEqual(['stopped', []]);
    await window.say({ type: 'writing' });
    expect(window.chosen.choose.mock.calls).toEqual([[{ context: 'kind-study' }]]);
    expect(window.graph.show).toHaveBeenCalled();
  });

  it('is left for the lab also by a run that a save takes over', async () => {
    const window = openWindow();
    void window.runs.runOnSave(Uri.file(at('api/Dockerfile')), 'kind-study');
    await vi.waitFor(() => expect(window.requests()).toHaveLength(1));
    await window.end(ready);
    void window.runs.run(Uri.file(at('api/Dockerfile')));
    await vi.waitFor(() => expect(window.requests()).toHaveLength(2));
    await save('api/server.js');
    await window.say({ type: 'writing' });
    await window.end({ type: 'cancelled' });
    await vi.waitFor(() => expect(window.requests()[2]).toMatchObject({ context: undefined, isAfterSave: true }));
  });

  it('names the cluster and the Docker in the status bar, and a save runs there', async () => {
    const window = openWindow();
    await beginOnKind(window);
    await window.end(ready);
    void window.runs.runOnSave(Uri.file(at('api/Dockerfile')), 'kind-study');
    await vi.waitFor(() => expect(window.requests()).toHaveLength(2));
    await window.end(ready);
    expect(shown.status?.text).toMatch(/Run on Save · kind-study · builder:2376$/);
    await save('api/server.js');
    await vi.waitFor(() => expect(window.requests()[2]).toMatchObject({ context: 'kind-study', isAfterSave: true }));
  });
});
