// @module-tag mocks-vscode
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { inEnglish, message } from '../../../../../src/base/index.ts';
import { type ClusterSession, connectSession } from '../../../../../src/editor/extension/cluster/connection/session.ts';
import { createManifestActions } from '../../../../../src/editor/extension/editing/manifests/manifest-actions.ts';
import { readAppliedSources } from '../../../../../src/editor/extension/editing/manifests/record-applied-files.ts';
import {
  applyChart,
  deleteChart,
  diffChart,
  hasUnappliedEdits,
} from '../../../../../src/editor/extension/editing/releases/chart-actions.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { applyFix } from '../../../../../src/editor/extension/views/why/apply-fix.ts';
import { createLanguageWorkspace, type FieldProblem } from '../../../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../../../src/editor/language/schema/api-schema.ts';
import { createTextFile } from '../../../../../src/editor/language/text-file.ts';
import type { ChartSource } from '../../../../../src/formats/messages/index.ts';
import { unlessGone } from '../../../../../src/kubernetes/client/index.ts';
import type { ProvenFix } from '../../../../../src/project/index.ts';
import { createNodeFiles } from '../../../../../src/tools/shared/index.ts';
import { runHere } from '../../../../support/run-here.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { open } from '../../cluster/other-cluster/any-server.ts';
import { startLabServer } from '../../cluster/other-cluster/lab-server.ts';
import { runJob } from './run-job.ts';

const window = vi.hoisted(() => ({ told: [] as string[], unsaved: [] as object[], cancel: (): void => undefined }));

vi.mock('vscode', () => {
  const show = async (text: string) => void window.told.push(text);
  const token = { onCancellationRequested: (cancel: () => void) => (window.cancel = cancel) };
  return {
    CancellationError: class extends Error {},
    ProgressLocation: {},
    Position: class {},
    Range: class {},
    l10n: { t: (text: string, ...values: string[]) => text.replace(/\{(\d)\}/g, (_, at) => values[Number(at)] ?? '') },
    commands: { executeCommand: async () => undefined },
    languages: { getDiagnostics: () => [] },
    window: {
      setStatusBarMessage: show,
      showTextDocument: async () => undefined,
      showErrorMessage: show,
      showWarningMessage: show,
      withProgress: (_: unknown, run: (...args: unknown[]) => unknown) => run({}, token),
    },
    workspace: {
      isTrusted: true,
      textDocuments: window.unsaved,
      asRelativePath: ({ path: file }: { path: string }) => file.split(/[\\/]/).at(-1),
    },
  };
});
vi.mock('../../../../../src/editor/extension/ui/editor-column.ts', () => ({
  editorColumn: () => 1,
  columnForText: () => 1,
}));
vi.mock('../../../../../src/editor/extension/ui/local-files.ts', () => ({
  fileUri: (file: string) => ({ path: file, fsPath: file }),
  isLocalFile: () => true,
}));
vi.mock('../../../../../src/editor/extension/views/why/change-source.ts', () => ({
  async planSourceChange(_: unknown, __: unknown, { valuesFiles: [file] }: ChartSource) {
    return { edits: [{ file, before: 'size: 2', after: 'size: 3' }] };
  },
  askAboutSourceChange: async () => 'cluster',
  async editSource({ edits }: ProvenFix) {
    for (const { file, after } of edits) writeFileSync(file, after);
  },
}));

const server = await startLabServer();
const kubeconfig = server.home.write('lab', server.host.kubeconfig);
const lab = await connectSession(kubeconfig, 30_000, () => undefined);
afterAll(() => lab.dispose());
server.home.setContexts({ admin: server.admin });

const workspace = createLanguageWorkspace(loadApiSchema(), inEnglish);
const language = {
  explain: async (text: string, index: number, problems: readonly FieldProblem[]) =>
    problems
      .map((problem) => workspace.explainRefusal(text, index, problem))
      .map(({ range, message }) => ({ range: createTextFile(text).rangeAt(range), message })),
  originOf: async () => ({}),
  clusterChanged: () => undefined,
};

const object = (kind: string, name: string, rest = '', annotation = '') =>
  `apiVersion: v1\nkind: ${kind}\nmetadata:\n  name: ${name}\n${annotation && `  annotations: {${annotation}}\n`}${rest}\n`;
const settings = object('ConfigMap', 'settings', 'data: {color: "{{ .Values.color }}", size: "{{ .Values.size }}"}');
const claim = (name: string, annotation = '') =>
  object(
    'PersistentVolumeClaim',
    name,
    'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}',
    annotation,
  );
let count = 0;

type Action = (...args: Parameters<typeof diffChart>) => Promise<unknown>;

/** A chart with a namespace of its own, and a window whose user gives the answers in order. */
async function openChart(files: Record<string, string> = {}, more: Partial<ChartSource> = {}) {
  const folder = path.join(temporaryFolder(), 'shop');
  const write = (name: string, text: string): void => {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    writeFileSync(path.join(folder, name), text);
  };
  const all = {
    'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
    'values.yaml': 'color: red\nsize: 1\n',
    'templates/settings.yaml': settings,
    ...files,
  };
  for (const [name, text] of Object.entries(all)) write(name, text);
  const namespace = more.namespace ?? `chart-${++count}`;
  const run = async (line: string): Promise<string> => {
    const words = [...line.split(' '), '-n', namespace];
    const { exitCode, output } = await runHere(words, { cwd: folder, env: { KUBECONFIG: kubeconfig }, startMs: 0 });
    if (exitCode !== 0) throw new Error(output);
    return output.trim();
  };
  if (more.namespace === undefined) await run(`kubectl create namespace ${namespace}`);
  const valuesFiles = 'dev.yaml' in files ? [path.join(folder, 'dev.yaml')] : [];
  const source: ChartSource = { type: 'chart', folder, release: 'web', namespace, valuesFiles, ...more };

  const shown: string[] = [];
  const texts = { show: (name: string, text: string) => shown.push(text) && { path: `/${name}` } } as never;
  const ignore = () => undefined;
  const problems = { clear: ignore, report: async () => [] };
  const refused = { removeOfFile: ignore, remove: ignore, add: ignore };
  const manifests = createManifestActions({ language, problems, refused, warnOfOutage: () => false } as never, texts);
  onTestFinished(() => {
    answerQuestionsWith(undefined);
    window.unsaved.length = 0;
  });

  /** Returns what the user was asked and told. It checks that nothing is written before a question. */
  const act = async (action: Action, answers: (string | undefined)[], session: ClusterSession = lab) => {
    const writes: string[] = [];
    const { relay, request } = session.transport;
    const spies = [
      vi.spyOn(session.transport, 'relay').mockImplementation((sent) => {
        if (sent.method !== 'GET') writes.push(sent.path);
        return relay(sent);
      }),
      vi.spyOn(session.transport, 'request').mockImplementation((sent, accept) => {
        if (!['get', 'list'].includes(sent.verb) && !sent.query?.dryRun) writes.push(sent.resource);
        return request(sent, accept);
      }),
    ];
    window.told.length = 0;
    answerQuestionsWith(({ message, detail, choices }) => {
      expect(writes).toEqual([]);
      window.told.push(`${message}\n${detail}\n[${choices.join('] [')}]`);
      return answers.shift();
    });
    await action({ language, manifests, texts, runJob }, session, source).catch((error: Error) =>
      window.told.push(`error: ${error.message}`),
    );
    for (const spy of spies) spy.mockRestore();
    return { told: window.told.join('\n').replaceAll(namespace, 'NS'), writes };
  };
  return {
    source,
    shown,
    write,
    run,
    act,
    apply: async (...answers: (string | undefined)[]) => (await act(applyChart, answers)).told,
    live: (kind: string, name: string): Promise<any> =>
      unlessGone(lab.get({ apiVersion: 'v1', kind, name, namespace })),
    values: async () => JSON.parse(await run('helm get values web -o json')),
    history: async (): Promise<string[]> =>
      JSON.parse(await run('helm history web -o json')).map(({ status }: { status: string }) => status),
  };
}

describe('Apply of a chart in the lab', () => {
  it('makes a release with one click, with hooks, unsaved texts, a history and a rollback', async () => {
    const hook = object(
      'ConfigMap',
      'hook',
      'data: {at: "{{ .Release.Revision }}"}',
      'helm.sh/hook: "pre-install,pre-upgrade"',
    );
    const { apply, run, live, history, source } = await openChart({ 'templates/hook.yaml': hook });
    expect(await apply()).toBe('Release web installed');

    const uri = { fsPath: path.join(source.folder, 'values.yaml') };
    window.unsaved.push({ uri, isDirty: true, getText: () => 'color: blue\nsize: 1\n' });
    expect(await apply()).toBe('Release web upgraded to revision 2');
    expect([(await live('ConfigMap', 'settings')).data.color, (await live('ConfigMap', 'hook')).data.at]).toEqual([
      'blue',
      '2',
    ]);

    await run('helm rollback web');
    expect((await live('ConfigMap', 'settings')).data.color).toBe('red');
    expect(await history()).toEqual(['superseded', 'superseded', 'deployed']);
  });

  it('makes no revision if nothing has changed, also with generated values, but repairs a deleted object', async () => {
    const data = 'stringData: {a: {{ randAlpha 20 }}, b: "{{ now | unixEpoch }}", c: "{{ .Release.Revision }}"}';
    const { apply, act, run, live, write } = await openChart({
      'templates/secret.yaml': object('Secret', 'login', data),
    });
    await apply();
    const password = (await live('Secret', 'login')).data.a;
    expect(await act(applyChart, [])).toEqual({ told: 'Release web is unchanged, at revision 1', writes: [] });

    await run('kubectl delete configmap settings');
    expect(await apply()).toBe('Release web upgraded to revision 2');
    expect([(await live('ConfigMap', 'settings')).data.color, (await live('Secret', 'login')).data.a]).toEqual([
      'red',
      password,
    ]);
    write('values.yaml', 'color: blue');
    expect(await apply()).toBe('Release web upgraded to revision 3');
  });

  it('keeps the values of --set and of other files, and records them with the source', async () => {
    const { apply, run, write, values, live, source } = await openChart({
      'dev.yaml': 'size: 2',
      'other.yaml': 'color: green',
    });
    await run('helm install web . -f dev.yaml -f other.yaml --set size=1000000');
    expect(await apply()).toBe('Release web is unchanged, at revision 1 · Other supplied values stay: color, size');
    write('templates/more.yaml', object('ConfigMap', 'more'));
    expect(await apply()).toBe('Release web upgraded to revision 2');
    expect(await values()).toEqual({ color: 'green', size: 1_000_000 });
    expect((await live('ConfigMap', 'settings')).data).toEqual({ color: 'green', size: '1000000' });
    expect((await readAppliedSources(lab)).at(-1)).toEqual({
      source: { ...source, values: { color: 'green', size: 1_000_000 } },
      objects: ['more', 'settings'].map((name) => ({
        group: '',
        kind: 'ConfigMap',
        name,
        namespace: source.namespace,
      })),
    });
    expect(await run('helm status web -o json')).not.toContain('values_files');
  });

  it('looks for the origin of a refused field with the values that the release keeps', async () => {
    const { apply, run, write, source } = await openChart();
    await run('helm install web . --set port=99999');
    write('templates/a.yaml', object('Service', 'a', 'spec: {ports: [{port: {{ .Values.port }} }]}'));
    const originOf = vi.spyOn(language, 'originOf');
    onTestFinished(() => originOf.mockRestore());

    expect(await apply()).toContain('Service a can’t be applied.');
    const withValues = { ...source, values: { port: 99_999 } };
    expect(originOf).toHaveBeenCalledWith(withValues, expect.anything(), expect.anything());
  });

  it('keeps the files of reused values in the record of the built-in helm', async () => {
    const { run } = await openChart({ 'dev.yaml': 'size: 2', 'other.yaml': 'color: green' });
    const recordAfter = async (line: string) => {
      await run(line);
      const recorded = (await readAppliedSources(lab)).at(-1)?.source as ChartSource;
      return recorded.valuesFiles.map((file) => path.basename(file));
    };
    expect(await recordAfter('helm install web . -f dev.yaml')).toEqual(['dev.yaml']);
    expect(await recordAfter('helm upgrade web . --reuse-values -f other.yaml')).toEqual(['dev.yaml', 'other.yaml']);
    expect(await recordAfter('helm upgrade web . -f other.yaml')).toEqual(['other.yaml']);
  });

  it('lists edited, added and removed values without secrets, and writes nothing after Cancel', async () => {
    const secret = object('Secret', 'login', 'data: {a: {{ .Values.phrase | b64enc }}}');
    const { act, apply, run, write, values } = await openChart({
      'dev.yaml': 'color: green\nsize: 2\ndb: {password: hunter2}\nphrase: sesame',
      'templates/secret.yaml': secret,
    });
    await run('helm install web . -f dev.yaml --set mine=1');
    const added = 'url: "postgres://me:hunter4@db/x"\nenv: [{name: A, value: hunter5}]';
    write('dev.yaml', `color: blue\ndb: {password: hunter3}\nphrase: simsim\n${added}`);
    const { told, writes } = await act(applyChart, [undefined]);
    expect(told).toMatchInlineSnapshot(`
      "Upgrade web with other values?
      Supplied values that change:
      color: "green" becomes "blue"
      db.password: *** becomes ***
      env: […] is added
      phrase: *** becomes ***
      size: 2 is removed
      url: *** is added

      Other supplied values stay: mine
      [Upgrade]"
    `);
    expect(writes).toEqual([]);
    await apply('Upgrade');
    expect(Object.keys(await values())).toEqual(['color', 'db', 'env', 'mine', 'phrase', 'url']);
  });

  it('learns the files of a release that does not know them, without a revision', async () => {
    const { apply, run, write, values } = await openChart({ 'dev.yaml': 'size: 2' });
    await run('helm install web . --set size=2');
    expect(await apply()).toBe('Release web is unchanged, at revision 1');
    write('dev.yaml', '');
    await apply('Upgrade');
    expect(await values()).toBeNull();
  });

  it('says that a supplied value hides an edit of values.yaml, and drops it on request', async () => {
    const { apply, run, write, values, live } = await openChart({ 'dev.yaml': 'size: 2' });
    await run('helm install web . -f dev.yaml --set color=green');
    write('values.yaml', 'color: blue\nsize: 3');
    expect(await apply('Use values.yaml')).toMatchInlineSnapshot(`
      "An edit of values.yaml has no effect on web.
      color: values.yaml now says "blue", but the supplied value "green" wins.
      size: values.yaml now says 3, but 2 of dev.yaml wins.

      Use values.yaml: Drops these supplied values, unless a file of the target has them, and upgrades.
      [Upgrade] [Use values.yaml]
      Release web upgraded to revision 2"
    `);
    expect([await values(), (await live('ConfigMap', 'settings')).data]).toEqual([
      { size: 2 },
      { color: 'blue', size: '2' },
    ]);
  });

  it('asks before it upgrades the release of a chart in another folder', async () => {
    const namespace = 'two-charts';
    const first = await openChart({}, { namespace });
    await first.run(`kubectl create namespace ${namespace}`);
    await first.apply();
    const second = await openChart({ 'values.yaml': 'color: blue\nsize: 1\n' }, { namespace });
    expect(await second.apply()).toMatch(/^The release web may be another project’s\.\nIt was made from .*shop\./);
    expect((await first.live('ConfigMap', 'settings')).data.color).toBe('red');
  });

  it('asks once about another chart, deleted objects and fields of others', async () => {
    const { apply, run, write, live } = await openChart({
      'templates/claims.yaml': `${claim('data')}---\n${claim('kept', 'helm.sh/resource-policy: keep')}`,
    });
    await apply();
    await run('kubectl patch configmap settings -p {"data":{"color":"pink"}}');
    write('templates/claims.yaml', '');
    write('Chart.yaml', 'apiVersion: v2\nname: blog\nversion: 1.0.0\n');
    expect(await apply('Force')).toMatchInlineSnapshot(`
      "Other managers own fields that ConfigMap settings sets.
      ConfigMap settings · data.color: last set by kubectl-patch
      These fields will get the values of the manifest.

      The chart blog will replace the chart shop in this release.

      Deleted, because the chart no longer has them: PersistentVolumeClaim data
      Claims that are deleted, and whose data may be lost: NS/data
      [Force]
      Release web upgraded to revision 2"
    `);
    expect((await live('ConfigMap', 'settings')).data.color).toBe('red');
  });

  it('creates a missing namespace and the definitions only after the answer', async () => {
    const definition = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: toys.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Toy, plural: toys}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]`;
    const toy =
      '{{ if .Capabilities.APIVersions.Has "example.com/v1" }}{apiVersion: example.com/v1, kind: Toy, metadata: {name: ball}}{{ end }}';
    const { act, apply, run } = await openChart(
      { 'crds/toy.yaml': definition, 'templates/toy.yaml': toy },
      { namespace: 'fresh' },
    );
    expect((await act(applyChart, [undefined])).writes).toEqual([]);
    expect(await apply('Create the namespace and apply')).toMatchInlineSnapshot(`
      "There is no namespace NS.
      Missing namespaces will be created: NS
      [Create the namespace and apply]
      Release web installed"
    `);
    expect(await run('kubectl get toys -o name')).toBe('toy.example.com/ball');
  });

  it('can be cancelled during a hook, and then names the failed revision', async () => {
    const pod = object(
      'Pod',
      'wait',
      'spec: {nodeName: none, containers: [{name: a, image: nginx}]}',
      'helm.sh/hook: pre-upgrade',
    );
    const { apply, write, live, history } = await openChart();
    await apply();
    write('templates/hook.yaml', pod);
    const applying = apply();
    await expect.poll(() => live('Pod', 'wait')).toBeDefined();
    const told: string[] = [];
    window.cancel();
    told.push(await applying);
    write('templates/hook.yaml', '');
    told.push(await apply('Upgrade'));
    expect(told.join('\n')).toMatchInlineSnapshot(`
      "error: pre-upgrade hooks failed: context canceled
      The last revision of web has failed.
      Revision 2: Upgrade "web" failed: pre-upgrade hooks failed: context canceled
      The upgrade starts from revision 1, with its values.
      [Upgrade]
      Release web upgraded to revision 3"
    `);
    expect(await history()).toEqual(['superseded', 'failed', 'deployed']);
  });

  it('writes nothing if the release has changed while the question was open', async () => {
    const { apply, run, write, source, history } = await openChart({ 'dev.yaml': 'size: 2' });
    await apply();
    write('dev.yaml', 'size: 3');
    const place = {
      files: createNodeFiles(source.folder),
      transport: lab.transport,
      namespace: source.namespace ?? '',
    };
    const prepared = await runJob(place, 'prepareRelease', source, []);
    await run('helm uninstall web --keep-history');
    await expect(runJob(place, 'writeRelease', (prepared as any).draft, {})).rejects.toThrow('Nothing was written');
    expect([await apply(), await history()]).toEqual(['Release web installed', ['superseded', 'deployed']]);
  });

  it('writes nothing while a revision is pending', async () => {
    const pod = object(
      'Pod',
      'wait',
      'spec: {nodeName: none, containers: [{name: a, image: nginx}]}',
      'helm.sh/hook: pre-upgrade',
    );
    const { act, apply, write, live, history, source } = await openChart();
    await apply();
    write('templates/hook.yaml', pod);
    const stop = new AbortController();
    const { folder, namespace = '' } = source;
    const place = { files: createNodeFiles(folder), transport: lab.transport, namespace, signal: stop.signal };
    const prepared = await runJob(place, 'prepareRelease', source, []);
    const writing = runJob(place, 'writeRelease', (prepared as any).draft, {});
    await expect.poll(() => live('Pod', 'wait')).toBeDefined();
    write('templates/hook.yaml', '');
    const { told } = await act(applyChart, []);
    expect(told).toMatch(/another operation .* is in progress\nRevision 2 is pending-upgrade.*helm rollback web 1/);
    expect(await history()).toEqual(['deployed', 'pending-upgrade']);
    stop.abort();
    await expect(writing).rejects.toThrow('context canceled');
  });

  it('makes the edit of a fix only after the last answer', async () => {
    const { act, apply, source, values } = await openChart({ 'dev.yaml': 'size: 2' });
    await apply();
    const fix: Action = (tools, session) => {
      const charts = { applyChart: applyChart.bind(0, tools), hasUnappliedEdits: hasUnappliedEdits.bind(0, tools) };
      const ref = { apiVersion: 'v1', kind: 'ConfigMap', name: 'settings', namespace: source.namespace ?? '' };
      const changes = [{ path: ['data', 'size'], value: '3' }];
      return applyFix(session, { charts } as never, { kind: 'change', title: message('Three'), object: ref, changes });
    };
    const state = async () => [readFileSync(source.valuesFiles[0] ?? '', 'utf8'), await values()];
    expect((await act(fix, [undefined])).told).toContain('size: 2 becomes 3');
    expect(await state()).toEqual(['size: 2', { size: 2 }]);
    await act(fix, ['Upgrade']);
    expect(await state()).toEqual(['size: 3', { size: 3 }]);
  });

  it('writes nothing of a chart that can not be applied whole', async () => {
    const { act, run, write } = await openChart();
    const results: string[] = [];
    const attempt = async (file: string, text: string, after = '') => {
      write(file, text);
      const { told, writes } = await act(applyChart, []);
      expect(writes, told).toEqual([]);
      results.push(told);
      write(file, after);
    };
    await attempt('templates/a.yaml', '\n{{ .Values.no.such }}');
    await attempt('templates/a.yaml', object('Service', 'a', 'spec: {ports: [{port: 99999}]}'));
    await attempt('templates/a.yaml', object('Service', 'a', 'spec: {ports: [{port: 80, nmae: a}]}'));
    await attempt('templates/a.yaml', object('Pod', 'a', 'spec: {containers: []}', 'helm.sh/hook: post-install'));
    const chart = 'apiVersion: v2\nname: shop\nversion: 1.0.0\n';
    await attempt('Chart.yaml', `${chart}dependencies: [{name: db, version: 1.0.0}]`, chart);
    await run('kubectl create configmap settings');
    await attempt('templates/a.yaml', '');
    await run('helm install blog . --take-ownership');
    await attempt('templates/a.yaml', '');
    expect(results.join('\n\n')).toMatchInlineSnapshot(`
      "web can’t be rendered. a.yaml, line 2: shop/templates/a.yaml:2:10 executing "shop/templates/a.yaml" at <.Values.no.such>: nil pointer evaluating interface {}.such

      Service a can’t be applied.
      Service a, line 14: A port is a number from 1 to 65535.
      [Show the Problem]

      Service a can’t be applied.
      Service a, line 14: ServicePort has no field "nmae". Did you mean "name"?
      [Show the Problem]

      Pod a can’t be applied.
      Pod a, line 15: containers is missing
      [Show the Problem]

      web can’t be rendered. Chart.yaml, line 1: You may need to run 'helm dependency build' to fetch missing dependencies: found in Chart.yaml, but missing in charts/ directory: db

      error: These objects exist, and the release web has not created them: ConfigMap settings. Nothing was changed. Delete them, give yours other names, or run helm upgrade --install with --take-ownership.

      error: ConfigMap settings belongs to the release blog in the namespace NS. Nothing was changed. Choose that release as the target, or give the object another name."
    `);
  });
});

it('Diff shows the release beside the new rendering, and Delete uninstalls it', async () => {
  const extra = [claim('data'), claim('kept', 'helm.sh/resource-policy: keep'), object('Namespace', 'shop-extra')];
  const { act, apply, run, write, shown } = await openChart({
    'dev.yaml': 'size: 2',
    'templates/z.yaml': extra.join('---\n'),
  });
  await apply();
  write('dev.yaml', 'size: 3');
  expect(await act(diffChart, [])).toEqual({ told: '', writes: [] });
  const [before = '', after] = shown.slice(-2);
  expect(after).toBe(`# size: 2 becomes 3\n${before.replace('size: "2"', 'size: "3"')}`);

  write('templates/z.yaml', '{{ broken');
  expect((await act(deleteChart, [undefined])).writes).toEqual([]);
  expect((await act(deleteChart, ['Delete'])).told).toMatchInlineSnapshot(`
    "Uninstall the release web?
    shop-1.0.0 · Namespace NS · revision 1 · deployed

    Namespaces that are deleted, with all that is in them: shop-extra
    Claims that are deleted, and whose data may be lost: NS/data
    Deleted: Namespace shop-extra, ConfigMap settings, PersistentVolumeClaim data
    Kept by their resource policy: PersistentVolumeClaim kept
    Its history and its supplied values are deleted too, so no rollback is possible.
    [Delete]
    Release web uninstalled"
  `);
  expect(await run('helm list -q')).toBe('');
  expect((await act(deleteChart, [])).told).toBe('error: There is no release web in the namespace NS.');
});

it('Diff shows which values of a Secret change, and none of them', async () => {
  const secret = (password: string): string =>
    `apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {user: shopkeeper}\ndata:\n  password: {{ b64enc "${password}" }}\n`;
  const { act, apply, write, shown } = await openChart({ 'templates/db.yaml': secret('hunter2') });
  await apply();
  write('templates/db.yaml', secret('hunter3'));
  await act(diffChart, []);
  const sides = shown.slice(-2);
  expect(sides.map((side) => side.match(/(?:password|user): .*/g))).toEqual([
    ["password: '***1'", "user: '***2'"],
    ["password: '***3'", "user: '***2'"],
  ]);
  expect(sides.join()).not.toMatch(/shopkeeper|aHVudGVy/);
});

it('never writes over a release of another cluster', async () => {
  const { session } = await open(server, 'admin');
  const { act, run, write, source, live, shown } = await openChart({ 'dev.yaml': 'size: 2' });
  await run('helm install web .');
  const results = [await act(applyChart, [], session), await act(deleteChart, [], session)];
  results.push(await act((tools, other) => applyChart(tools, other, { ...source, release: 'other' }), [], session));
  expect(results.flatMap(({ writes }) => writes)).toEqual([]);
  expect(results.map(({ told }) => told).join('\n')).toMatchInlineSnapshot(`
    "error: web is a Helm release in admin, so nothing was changed. Run this in an ordinary terminal: helm upgrade web shop --reset-then-reuse-values -f dev.yaml -n NS --kube-context admin
    error: web is a Helm release in admin, so nothing was changed. Run this in an ordinary terminal: helm uninstall web -n NS --kube-context admin
    error: ConfigMap settings belongs to the Helm release web in admin, so nothing was changed. Change its chart or its values, and run: helm upgrade web CHART --reset-then-reuse-values -n NS --kube-context admin"
  `);
  await act(diffChart, [], session);
  expect(shown.at(-1)).toContain('size: "2"');
  await expect(
    session.transport.relay({ method: 'DELETE', path: '/api/v1/namespaces/none', headers: {} }),
  ).rejects.toThrow('only reads');

  await run('helm uninstall web');
  write('values.yaml', 'color: blue');
  await act(applyChart, [], session);
  expect([(await live('ConfigMap', 'settings')).data.color, await run('helm list -q')]).toEqual(['blue', '']);
});

it('sends only one object of a chart to another cluster on request', async () => {
  const { session } = await open(server, 'admin');
  const { act, live, source } = await openChart({ 'templates/more.yaml': object('ConfigMap', 'more') });
  const only = { apiVersion: 'v1', kind: 'ConfigMap', name: 'more', namespace: source.namespace ?? '' };
  await act((...args) => applyChart(...args, { only }), [], session);
  expect([(await live('ConfigMap', 'more'))?.kind, await live('ConfigMap', 'settings')]).toEqual([
    'ConfigMap',
    undefined,
  ]);
});
