// @module-tag mocks-vscode
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { RequestListener } from 'node:http';
import path from 'node:path';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { stringify } from 'yaml';
import { Emitter, inEnglish } from '../../../../src/base/index.ts';
import { connectSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { manifestCommands } from '../../../../src/editor/extension/commands/manifest-commands.ts';
import { setFolderNamespace } from '../../../../src/editor/extension/editing/documents/file-namespace.ts';
import { createApplyProblems } from '../../../../src/editor/extension/editing/manifests/apply-problems.ts';
import { createManifestActions } from '../../../../src/editor/extension/editing/manifests/manifest-actions.ts';
import { createRefusedManifests } from '../../../../src/editor/extension/editing/manifests/refused-manifests.ts';
import { createProjectTargets } from '../../../../src/editor/extension/editing/targets/project-targets.ts';
import { createRenderedViews } from '../../../../src/editor/extension/editing/targets/rendered-views.ts';
import { sourceOfObject } from '../../../../src/editor/extension/editing/targets/source-of-object.ts';
import { answerQuestionsWith, type Question } from '../../../../src/editor/extension/ui/ask.ts';
import { createTexts } from '../../../../src/editor/extension/ui/read-only-texts.ts';
import { createManifestLenses } from '../../../../src/editor/extension/views/lenses/manifest-lenses.ts';
import { applyFix } from '../../../../src/editor/extension/views/why/apply-fix.ts';
import { createLanguageWorkspace, type FieldProblem } from '../../../../src/editor/language/index.ts';
import {
  answerOrigin,
  answerRender,
  fieldAt,
  resultOfRendering,
} from '../../../../src/editor/language/project/answer-requests.ts';
import { Renderings } from '../../../../src/editor/language/project/renderings.ts';
import { loadApiSchema } from '../../../../src/editor/language/schema/api-schema.ts';
import { createTextFile } from '../../../../src/editor/language/text-file.ts';
import { runTool } from '../../../../src/editor/language/tool-files/node/run-tool.ts';
import type { ProjectSource } from '../../../../src/formats/messages/index.ts';
import { resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import { screen } from '../../../support/fake-vscode.ts';
import { startGitServer } from '../../../add-ons/argo-cd/repo-server/git-server.ts';
import { runHere } from '../../../support/run-here.ts';
import { startLabServer } from '../cluster/other-cluster/lab-server.ts';
import { shopFiles } from '../editing/targets/shop.ts';

const window = vi.hoisted(() => ({
  /** The labels that the user picks, and the lists that were shown. */
  picks: [] as string[],
  lists: [] as string[][],
  messages: [] as string[],
  /** As `name:line`. */
  cursor: '',
  /** So many of the next searches for sources fail. */
  failingSearches: 0,
  network: {} as Record<string, string>,
  marks: new Map<string, readonly { range: { start: { line: number } } }[]>(),
}));

vi.mock('vscode', async () => {
  const fake = await import('../../../support/fake-vscode.ts');
  const { readFile, stat } = await import('node:fs/promises');
  const { basename } = await import('node:path');
  const nothing = () => ({ dispose: () => undefined });
  const notify = async (message: string) => void window.messages.push(message);
  class Position {
    readonly line: number;
    constructor(line: number) {
      this.line = line;
    }
  }
  class Range {
    readonly start: Position;
    constructor(start: number | Position) {
      this.start = typeof start === 'number' ? new Position(start) : start;
    }
  }
  const joinPath = ({ fsPath }: { fsPath: string }, name: string) => fake.Uri.file(`${fsPath}/${name}`);
  Object.assign(fake.Uri, { joinPath });
  Object.assign(fake.Uri.prototype, {
    with(this: unknown) {
      return this;
    },
  });
  return {
    ...fake,
    Position,
    Range,
    Diagnostic: fake.CodeLens,
    CodeLens: class {
      readonly range: Range;
      readonly command: unknown;
      constructor(range: Range, command: unknown) {
        this.range = range;
        this.command = command;
      }
    },
    DiagnosticSeverity: {},
    QuickPickItemKind: {},
    FileType: { Directory: 2 },
    languages: {
      createDiagnosticCollection: () => ({
        ...nothing(),
        set: ({ path }: vscode.Uri, marks: []) => window.marks.set(basename(path), marks),
      }),
      getDiagnostics: () => [],
      onDidChangeDiagnostics: nothing,
      registerCodeLensProvider: vi.fn(nothing),
    },
    window: {
      ...fake.window,
      createStatusBarItem: () => ({ ...nothing(), show: nothing, hide: nothing }),
      onDidChangeActiveTextEditor: nothing,
      onDidChangeTextEditorVisibleRanges: nothing,
      showErrorMessage: notify,
      showWarningMessage: notify,
      showInformationMessage: notify,
      async showQuickPick(items: readonly { label: string }[]) {
        window.lists.push(items.map(({ label }) => label));
        const wanted = window.picks.shift();
        return items.find(({ label }) => label === wanted);
      },
      async showTextDocument(shown: vscode.Uri | vscode.TextDocument, { selection }: { selection: Range }) {
        const { path } = 'uri' in shown ? shown.uri : shown;
        window.cursor = `${basename(path)}:${selection.start.line + 1}`;
      },
    },
    workspace: {
      ...fake.workspace,
      openTextDocument: async (uri: vscode.Uri) => ({ uri }),
      onDidChangeTextDocument: nothing,
      onDidCloseTextDocument: nothing,
      createFileSystemWatcher: () => ({ ...nothing(), ...fake.workspace.createFileSystemWatcher() }),
      fs: {
        stat: async ({ fsPath }: vscode.Uri) => ({ size: 0, type: (await stat(fsPath)).isDirectory() ? 2 : 1 }),
        readFile: ({ fsPath }: vscode.Uri) => readFile(fsPath),
      },
    },
  };
});
vi.mock('../../../../src/editor/extension/settings.ts', () => ({
  readSettings: () => ({ editorHelp: true }),
  readNetworkVariables: () => window.network,
}));
vi.mock('../../../../src/editor/extension/commands/apply-target.ts', () => ({
  createLabQuestion: () => async () => true,
}));

const server = await startLabServer();
const session = await connectSession(server.home.write('lab', server.host.kubeconfig), 30_000, () => undefined);
afterAll(() => session.dispose());

const workspace = createLanguageWorkspace(loadApiSchema(), inEnglish);
const never = new Emitter<void>().event;
let count = 0;
/** Each test has its own folder, and its own name in place of `shop`. */
let shop = '';
let root = '';

function write(name: string, text: string): void {
  mkdirSync(path.dirname(path.join(root, name)), { recursive: true });
  writeFileSync(path.join(root, name), text);
}
const edit = (name: string, from: string, to: string) =>
  write(name, readFileSync(path.join(root, name), 'utf8').replace(from, to));
const uriOf = (name: string) => vscode.Uri.file(path.join(root, name));

beforeEach(() => {
  shop = `shop${++count}`;
  root = path.join(server.home.folder, shop);
  for (const [name, text] of Object.entries(shopFiles)) write(name, text.replaceAll('shop', shop));
  (vscode.workspace.workspaceFolders as unknown[])[0] = { uri: uriOf('') };
  Object.assign(window, { picks: [], lists: [], messages: [], cursor: '', failingSearches: 0, marks: new Map() });
});

/** The language server's own code, without its process. */
function createLanguage() {
  const late = { failure: { message: 'sources took more than 10 seconds', field: [] } };
  const run: typeof runTool = async (job) =>
    job.tool === 'sources' && window.failingSearches-- > 0 ? late : runTool(job);
  const renderings = new Renderings(run, () => new Map());
  const read = (text: string) => {
    const { rangeAt } = createTextFile(text);
    return workspace
      .contents(text, { isInChart: text.includes('{{ .'), isForApply: true })
      .manifests.map((each) => ({ ...each, range: rangeAt(each.range), titleRange: rangeAt(each.titleRange) }));
  };
  return {
    manifests: async (text: string) => ({ manifests: read(text), skipped: [] }),
    headers: async (document: vscode.TextDocument) => read(document.getText()),
    sourcesOf: ({ fsPath }: vscode.Uri, isForCommand = false) =>
      renderings.sourcesOf({ path: fsPath, root: vscode.workspace.workspaceFolders?.[0]?.uri.fsPath, isForCommand }),
    renderSource: (source: ProjectSource) => answerRender(renderings, { source }, read),
    downloadSource: async (source: ProjectSource, variables: Record<string, string>) =>
      resultOfRendering(await renderings.download(source, { variables, signal: new AbortController().signal }), read),
    originOf: (source: ProjectSource, object: never, field: never) =>
      answerOrigin(renderings, { source, object, path: field }, read),
    explain: async (text: string, index: number, problems: readonly FieldProblem[]) =>
      problems
        .map((problem) => workspace.explainRefusal(text, index, problem))
        .map(({ range, message }) => ({
          range: createTextFile(text).rangeAt(range),
          message,
          path: fieldAt(text, index, range.start),
        })),
    stringify: async (object: unknown) => stringify(object),
    yamlOf: async ({ kind, metadata }: any) => `${kind} ${metadata.name}\n`,
    clusterChanged: () => undefined,
    onDidCheck: never,
  } as never;
}

/** Opens a window on the test's folder. Each question gets the answer, or is cancelled. */
function openWindow(answer?: string, lessonCommands: readonly string[] = []) {
  const asked: Question[] = [];
  answerQuestionsWith((question) => (asked.push(question) ? answer : undefined));
  const stored = new Map<string, unknown>();
  const state = { get: (key: string) => stored.get(key), update: stored.set.bind(stored) } as never;
  const language = createLanguage();
  const chosen = { session, labId: undefined as string | undefined, onDidChange: never };
  const texts = createTexts(new vscode.EventEmitter());
  const problems = createApplyProblems(language);
  const refused = createRefusedManifests(problems.clear);
  const tools = { language, problems, refused, recreations: { run: vi.fn() }, warnOfOutage: () => false };
  const parts = {
    chosen,
    language,
    texts,
    targets: createProjectTargets(chosen as never, language, state),
    renderedViews: createRenderedViews(language, texts),
    manifests: createManifestActions(tools, texts),
    shownTask: { commands: lessonCommands, onDidChange: never },
    reasons: { of: () => undefined, onDidChange: never },
    charts: { applyChart: vi.fn(), deleteChart: vi.fn() },
    graph: { showNow: () => undefined },
    lessonMode: { isOn: false, onDidChange: new Emitter<void>().event },
    withSession: (run: (given: typeof session) => unknown) => run(session),
  };
  const lenses = createManifestLenses(parts as never);
  const provider = vi.mocked(vscode.languages.registerCodeLensProvider).mock.lastCall![1];
  onTestFinished(() => {
    for (const each of [lenses, problems, refused, parts.targets, parts.renderedViews]) each.dispose();
  });
  const commands = manifestCommands(parts as never);
  return {
    ...parts,
    asked,
    refused,
    commands,
    /** A command that is cancelled gives undefined. */
    run: (id: 'apply' | 'applyAll' | 'deleteManifests', name: string, at?: number) =>
      commands[`drydock.${id}`]([uriOf(name), at]).catch((error: unknown) => {
        if (!(error instanceof vscode.CancellationError)) throw error;
      }),
    /** Each row with its line, without the links that only make room or open a menu. */
    async rows(name: string): Promise<readonly string[]> {
      const text = readFileSync(path.join(root, name), 'utf8');
      const document = { uri: uriOf(name), languageId: 'yaml', getText: () => text } as never;
      const rows = new Map<number, string[]>();
      for (const { range, command } of (await provider.provideCodeLenses(document, {} as never)) ?? []) {
        if (/manifestMenu|showRendered/.test(command?.command ?? '') || command?.title === 'Diff') continue;
        const title = command?.title.replace(/^\$\(\S+\)\s/, '') ?? '';
        rows.set(range.start.line, [...(rows.get(range.start.line) ?? []), title]);
      }
      return [...rows].map(([line, titles]) => `${line + 1}: ${titles.join(' | ')}`);
    },
  };
}

/** The user's objects in a namespace, without the hashes of generated names. */
async function objectsIn(namespace: string): Promise<readonly string[]> {
  const resources = [resourceRefs.ConfigMap, resourceRefs.Deployment, resourceRefs.Service];
  const names = resources.map(async (resource) => {
    const { items } = await session.client.resource(resource as typeof resourceRefs.ConfigMap).list({ namespace });
    return items.map(({ metadata }) => `${resource.kind} ${metadata.name.replace(/-\w{10}$/, '')}`);
  });
  return (await Promise.all(names)).flat().filter((name) => !/ kube/.test(name));
}

const base = 'k8s/base/web.yaml';
const dev = 'k8s/overlays/dev/kustomization.yaml';
const prod = 'k8s/overlays/prod/kustomization.yaml';
const patch = 'k8s/overlays/prod/scale.yaml';
const wholeApp = ['ConfigMap settings', 'ConfigMap unused', 'Deployment web', 'Service web'];

describe('Apply in a kustomization', () => {
  it.each([dev, 'k8s/overlays/dev', 'k8s/overlays/dev/namespace.yaml'])('sends all of %s at once', async (name) => {
    const { run, asked } = openWindow();
    await run('apply', name);
    expect([await objectsIn(`${shop}-dev`), asked, window.lists]).toEqual([wholeApp, [], []]);
  });

  it('sends one rendered object with what it needs, and asks once for each cluster', async () => {
    const { run, chosen, rows } = openWindow();
    expect(await rows(base)).toEqual(['1: Choose a target… | Apply | Apply all', '15: Apply | Apply all']);
    await run('apply', base, 0);
    expect(await objectsIn(`${shop}-dev`)).toEqual([]);

    window.picks = ['dev'];
    await run('apply', base, 0);
    expect(await objectsIn(`${shop}-dev`)).toEqual(['ConfigMap settings', 'Deployment web']);
    await run('apply', prod);
    await run('apply', base, 1);
    expect(await objectsIn(`${shop}-dev`)).toContain('Service web');
    expect(await objectsIn('default')).toEqual([]);
    expect(window.lists).toEqual(Array(2).fill(['dev', 'prod', 'base']));

    chosen.labId = 'another';
    await run('apply', base, 1);
    expect(window.lists).toHaveLength(3);
  });

  it('follows the only live overlay, and shows the state of its objects', async () => {
    const { run, rows } = openWindow();
    await run('apply', prod);
    await expect
      .poll(() => rows(base))
      .toEqual([
        expect.stringMatching(/^1: prod \| Apply \|.* \d\/2 ready$/),
        expect.stringMatching(/^15: Apply \| Apply all \(5\) \| (?!not in)/),
      ]);
    await expect.poll(() => rows(prod)).toEqual(['1: prod | Apply | 5 of 5 in the cluster']);
    await expect.poll(() => rows(dev)).toEqual(['1: dev | Apply | not in the cluster']);
    await run('applyAll', base);
    expect([await objectsIn(`${shop}-dev`), window.lists]).toEqual([[], []]);
  });

  it('sends the patched object from its patch', async () => {
    await openWindow().run('apply', patch, 0);
    expect(await objectsIn(`${shop}-prod`)).toEqual(['ConfigMap prod-settings', 'Deployment prod-web']);
  });

  it('writes nothing if the source can’t be rendered, and shows the line', async () => {
    edit(dev, '../../base', '../../basis');
    const { run, rows } = openWindow();
    await run('apply', dev);
    expect(window.cursor).toBe('kustomization.yaml:4');
    expect(window.messages).toEqual([`dev can’t be rendered. ${dev}, line 4`]);
    expect(await rows(dev)).toEqual(['1: dev | Apply | can’t be rendered']);
    await expect(session.get({ apiVersion: 'v1', kind: 'Namespace', name: `${shop}-dev` })).rejects.toThrow(
      'not found',
    );
  });

  it('marks a refusal at the origin of the field', async () => {
    edit(patch, 'replicas: 2', 'replicas: -2');
    const { run, asked, refused } = openWindow('Apply the Rest');
    await run('apply', prod);
    expect(asked[0]?.detail).toContain(`Deployment prod-web · ${patch}, line 6: `);
    expect([...window.marks].map(([name, marks]) => [name, marks.map(({ range }) => range.start.line + 1)])).toEqual([
      ['scale.yaml', [6]],
    ]);
    expect(refused.reasons[0]?.proof?.parts.map(({ text }) => text).join('')).toBe('replicas: -2');
  });

  it('sends only the refused object again from Why?', async () => {
    edit(patch, 'replicas: 2', 'replicas: -2');
    const tools = openWindow('Apply the Rest');
    await tools.run('apply', prod);
    edit(patch, 'replicas: -2', 'replicas: 2');
    edit(base, 'port: 80', 'port: 81');
    await applyFix(session, tools as never, tools.refused.reasons[0]!.fixes[0]!);
    expect(await objectsIn(`${shop}-prod`)).toContain('Deployment prod-web');
    const service = { apiVersion: 'v1', kind: 'Service', name: 'prod-web', namespace: `${shop}-prod` };
    expect(await session.get(service)).toMatchObject({ spec: { ports: [{ port: 80 }] } });
  });

  it('sends a refused object again whose name was wrong', async () => {
    edit(base, 'Service\nmetadata:\n  name: web', 'Service\nmetadata:\n  name: Web');
    const tools = openWindow('Apply the Rest');
    await tools.run('apply', dev);
    edit(base, 'name: Web', 'name: web');
    await applyFix(session, tools as never, tools.refused.reasons[0]!.fixes[0]!);
    expect(await objectsIn(`${shop}-dev`)).toEqual(wholeApp);
  });

  it('stops if the cluster has changed while the user chose the target', async () => {
    const { run, chosen } = openWindow();
    vi.spyOn(vscode.window, 'showQuickPick').mockImplementationOnce(async (items) => {
      chosen.labId = 'another';
      return (await items)[0];
    });
    await expect(run('applyAll', base)).rejects.toThrow('You have switched to another cluster');
    expect(await objectsIn(`${shop}-dev`)).toEqual([]);
  });

  it('shows an outage at the origin of its object', async () => {
    const { run, rows, asked } = openWindow('Show the Problem');
    await run('apply', dev);
    await expect.poll(async () => (await rows(base)).join()).toContain('1/1 ready');
    edit(base, 'selector: { app: web }', 'selector: { app: other }');
    await run('apply', dev);
    expect([asked[0]?.message, window.cursor]).toEqual(['The Service web will stop serving.', 'web.yaml:15']);
  });

  it('shows a duplicate at its origin', async () => {
    write('k8s/overlays/copy/kustomization.yaml', `namespace: ${shop}-dev\nresources: [../../base]\n`);
    const { commands, asked } = openWindow('Show the Problem');
    const folders = ['k8s/overlays/dev', 'k8s/overlays/copy'].map(uriOf);
    await commands['drydock.apply']([folders[0], folders]);
    expect(asked[0]?.detail).toContain('Deployment web is defined again in web.yaml, line 1.');
    expect(window.cursor).toBe('web.yaml:1');
  });

  it('asks which part of a folder is meant', async () => {
    await openWindow().run('apply', '');
    expect(window.lists).toEqual([['dev', 'prod', 'base', 'banner', 'banner + values-prod.yaml']]);
  });

  it('leaves a manifest that nothing uses as it is', async () => {
    write('k8s/base/extra.yaml', `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${shop}-extra\n`);
    expect(await openWindow().run('apply', 'k8s/base/extra.yaml')).toMatchObject([{ result: 'created' }]);
  });
});

describe.each([
  ['an open folder that can’t be listed', () => (window.failingSearches = 1)],
  ['no open folder', () => (vscode.workspace.workspaceFolders as unknown[]).pop()],
])('in %s', (_, arrange) => {
  beforeEach(() => {
    write('.git/HEAD', '');
    arrange();
  });

  it.each([
    [base, ['dev', 'prod', 'base']],
    ['k8s/base', ['dev', 'prod', 'base']],
    ['banner/templates/page.yaml', ['banner', 'banner + values-prod.yaml']],
  ])('Apply still finds the targets of %s', async (name, targets) => {
    await openWindow().run('apply', name);
    expect([window.lists[0]?.slice(0, targets.length), await objectsIn('default')]).toEqual([targets, []]);
  });

  it('Apply sends a plain manifest, until a kustomization lists it', async () => {
    write('extra/a.yaml', `apiVersion: v1\nkind: Namespace\nmetadata:\n  name: ${shop}-extra\n`);
    const { run } = openWindow();
    expect(await run('apply', 'extra/a.yaml')).toMatchObject([{ result: 'created' }]);
    write('extra/kustomization.yaml', 'resources: [a.yaml]\nlabels: [{ pairs: { team: a } }]\n');
    expect(await run('apply', 'extra/a.yaml')).toMatchObject([{ result: 'configured' }]);
  });

  it('Apply stops if the overlays of a base may be among too many folders', async () => {
    for (let at = 0; at <= 2000; at++) mkdirSync(path.join(root, 'k8s', `data${at}`));
    await expect(openWindow().run('apply', base)).rejects.toThrow('Open only the folder of your project.');
    expect(await objectsIn('default')).toEqual([]);
  });
});

describe('a remote base', () => {
  async function useRemoteBase(other?: RequestListener) {
    const git = await startGitServer(other);
    git.commit('first', { 'kustomization.yaml': 'resources: [web.yaml]', 'web.yaml': shopFiles[base] ?? '' });
    // The suites switch downloads off. These go only to the test's own server.
    window.network = { ...git.network, DRYDOCK_DOWNLOADS: 'on' };
    edit(prod, '../../base', git.url);
    return git;
  }

  it('is downloaded once by Apply and by Delete, and never for the links', async () => {
    const { requests } = await useRemoteBase();
    const { run, rows } = openWindow('Delete');
    expect([await rows(prod), requests]).toEqual([['1: prod | Apply | needs a download'], []]);
    await run('apply', prod);
    expect(await objectsIn(`${shop}-prod`)).toEqual(['Deployment prod-web', 'Service prod-web']);
    await run('deleteManifests', prod);
    await expect.poll(() => objectsIn(`${shop}-prod`)).toEqual([]);
    await rows(prod);
    expect(requests.filter((line) => line.startsWith('POST'))).toHaveLength(2);
  });

  it('keeps the origins of local fields', async () => {
    await useRemoteBase();
    edit(patch, 'replicas: 2', 'replicas: -2');
    const { run, asked } = openWindow();
    await run('apply', prod);
    expect(asked[0]?.detail).toContain(`Deployment prod-web · ${patch}, line 6: `);
  });

  it.each([
    ['Downloads are switched off', { DRYDOCK_DOWNLOADS: 'off' }],
    ['it is on this computer or in a private network', { DRYDOCK_GIT_HOSTS: '' }],
  ])('is refused with: %s', async (text, variables) => {
    const { requests } = await useRemoteBase();
    window.network = { ...window.network, ...variables };
    await openWindow().run('apply', prod);
    expect([window.messages, window.cursor, requests]).toEqual([
      [expect.stringContaining(text)],
      'kustomization.yaml:4',
      [],
    ]);
  });

  it('is not downloaded in Restricted Mode', async () => {
    const { requests } = await useRemoteBase();
    Object.assign(vscode.workspace, { isTrusted: false });
    onTestFinished(() => void Object.assign(vscode.workspace, { isTrusted: true }));
    await expect(openWindow().run('apply', prod)).rejects.toThrow('Restricted Mode');
    expect(requests).toEqual([]);
  });

  it('writes and says nothing after Cancel', async () => {
    const { url, host } = await useRemoteBase((_, response) => {
      screen.cancelProgress();
      response.end(shopFiles[base]);
    });
    edit(prod, url, `https://${host}/web.yaml`);
    await openWindow().run('apply', prod);
    expect([window.messages, await objectsIn(`${shop}-prod`)]).toEqual([[], []]);
  });
});

it('keeps the links of a file whose target can’t be found, and stops their command', async () => {
  window.failingSearches = Infinity;
  const { run, rows } = openWindow();
  expect(await rows(base)).toHaveLength(2);
  await expect(run('apply', base)).rejects.toThrow('can’t tell whether a kustomization or a chart uses web.yaml');
  expect(await objectsIn('default')).toEqual([]);
});

it('deletes only the objects of a base file, and keeps generated ones', async () => {
  const { run } = openWindow('Delete');
  await run('apply', dev);
  await run('deleteManifests', base);
  await expect.poll(() => objectsIn(`${shop}-dev`)).toEqual(['ConfigMap settings', 'ConfigMap unused']);
});

it('deletes nothing for a base file whose objects the overlay removes', async () => {
  const extra = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: extra\n';
  write('k8s/base/extra.yaml', extra);
  edit('k8s/base/kustomization.yaml', '- web.yaml', '- web.yaml\n  - extra.yaml');
  write('k8s/overlays/dev/drop.yaml', `${extra}$patch: delete\n`);
  edit(dev, 'images:', 'patches: [{ path: drop.yaml }]\nimages:');
  const { run, asked } = openWindow();
  await run('apply', dev);
  await run('deleteManifests', 'k8s/base/extra.yaml');
  expect([asked, window.messages]).toEqual([[], ['dev has no object of extra.yaml, so there is nothing to delete.']]);
});

it.each([
  ['apply', dev],
  ['apply', 'banner/values-prod.yaml'],
  ['deleteManifests', dev],
] as const)('refuses to %s a chart together with %s', async (id, name) => {
  write('banner/values-dev.yaml', 'text: hi\n');
  const { commands, charts, asked } = openWindow();
  const selected = [uriOf('banner/values-dev.yaml'), uriOf(name)];
  await expect(commands[`drydock.${id}`]([selected[0], selected])).rejects.toThrow('Select one chart');
  const calls = [...charts.applyChart.mock.calls, ...charts.deleteChart.mock.calls];
  expect([await objectsIn(`${shop}-dev`), asked, calls]).toEqual([[], [], []]);
});

it('takes no random text or time of a chart for a change', async () => {
  const template = 'banner/templates/secret.yaml';
  write(
    template,
    `apiVersion: v1
kind: Secret
metadata:
  name: {{ .Release.Name }}
  namespace: ${shop}
  annotations: { day: "{{ now | date "2006-01-02" }}", time: "{{ now }}", text: {{ .Values.text }} }
data: { key: {{ genPrivateKey "ecdsa" | b64enc }} }
stringData: { password: "{{ randAlphaNum 16 }}" }
`,
  );
  const env = { KUBECONFIG: server.home.write('lab', server.host.kubeconfig) };
  const install = ['helm', 'install', 'banner', 'banner', '-n', shop, '--create-namespace'];
  expect(await runHere(install, { cwd: root, env, startMs: 0 })).toMatchObject({ exitCode: 0 });
  const visibleRanges = [{ start: { line: 0 }, end: { line: 9 } }];
  const editors = [{ document: { uri: uriOf(template) }, visibleRanges }];
  Object.assign(vscode.window, { visibleTextEditors: editors });
  onTestFinished(() => void Object.assign(vscode.window, { visibleTextEditors: [] }));
  const { rows } = openWindow();
  const isChanged = async () => (await rows(template)).join().includes('changes not applied');

  // A comparison ends later than the row, so only the way back shows that it has found nothing.
  edit('banner/values.yaml', 'hello', 'bye');
  await expect.poll(isChanged).toBe(true);
  edit('banner/values.yaml', 'bye', 'hello');
  await expect.poll(isChanged).toBe(false);
});

describe('after a generator’s literal has changed', () => {
  const generator = 'k8s/base/kustomization.yaml';

  it('Apply says what has changed in a Job, and recreates it', async () => {
    const container = { name: 'seed', image: 'busybox', envFrom: [{ configMapRef: { name: 'settings' } }] };
    const spec = { template: { spec: { restartPolicy: 'Never', containers: [container] } } };
    write('k8s/base/seed.yaml', stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'seed' }, spec }));
    edit(generator, '- web.yaml', '- web.yaml\n  - seed.yaml');
    const { run, asked } = openWindow('Delete and Recreate');
    const job = () => session.get({ apiVersion: 'batch/v1', kind: 'Job', name: 'seed', namespace: `${shop}-dev` });
    await run('apply', dev);
    const before = await job();
    edit(generator, 'hello', 'hi');
    await run('apply', dev);
    expect(asked[0]?.detail?.replace(/settings-\w+/g, 'settings-HASH').split('\n\n')).toEqual([
      `Job seed: the pod template of an existing Job can’t be changed.
spec.containers[0].envFrom[0].configMapRef.name: settings-HASH → settings-HASH
A generated ConfigMap or Secret gets a new name when its content changes.`,
      expect.stringMatching(/^Apply the Rest: /),
      'Delete and Recreate: This deletes Job seed with its pods and their logs. The new Job runs from the start.',
    ]);
    expect((await job()).metadata.uid).not.toBe(before.metadata.uid);
  });

  it('Delete takes what the target has applied, and names nothing that is not there', async () => {
    const { run, asked } = openWindow('Delete');
    edit(dev, '  - namespace.yaml\n', '');
    await run('apply', `${path.dirname(dev)}/namespace.yaml`);
    await run('apply', dev);
    await run('apply', prod);
    const { items } = await session.client.resource(resourceRefs.ConfigMap).list({ namespace: `${shop}-dev` });
    const live = items.map(({ metadata }) => metadata.name).filter((name) => name.startsWith('settings'));
    edit(generator, 'hello', 'hi');
    await run('deleteManifests', dev);
    expect([asked[0]?.detail?.match(/settings-\w+/g), window.messages]).toEqual([live, []]);
    await expect.poll(() => objectsIn(`${shop}-dev`)).toEqual([]);
    expect(await objectsIn(`${shop}-prod`)).toHaveLength(wholeApp.length);

    await run('deleteManifests', dev);
    expect([asked.length, window.messages]).toEqual([1, ['Nothing to delete: these objects are not in the cluster.']]);
  });
});

it('finds the overlay of a live object', async () => {
  const ref = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'prod-web', namespace: `${shop}-prod` };
  const tools = openWindow();
  expect((await sourceOfObject(tools, session, ref))?.source.folder).toBe(path.dirname(path.join(root, prod)));
  expect(await sourceOfObject(tools, session, { ...ref, namespace: 'default' })).toBeUndefined();
});

it('names the step’s command in a lesson, as its page shows it, and applies nothing', async () => {
  setFolderNamespace(root, () => 'default');
  const { run, rows } = openWindow(undefined, ['kubectl apply ___ k8s/overlays/dev', 'kubectl get pods']);
  expect(await rows(base)).toEqual(['1: kubectl apply ___ k8s/overlays/dev']);
  expect(await rows('banner/templates/page.yaml')).toEqual(['1: Use the step’s command']);
  await run('applyAll', base);
  expect(window.messages).toEqual([expect.stringMatching(/: kubectl apply ___ k8s\/overlays\/dev$/)]);
  expect([await objectsIn('default'), window.lists]).toEqual([[], []]);
});
