// @module-tag mocks-vscode
// @module-tag also-long
import * as fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { stringify } from 'yaml';
import { inEnglish } from '../../../../src/base/index.ts';
import { connectSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { manifestCommands } from '../../../../src/editor/extension/commands/manifest-commands.ts';
import { setFolderNamespace } from '../../../../src/editor/extension/editing/documents/file-namespace.ts';
import { createLanguageAnswers } from '../../../../src/editor/extension/editing/language/language-answers.ts';
import { createApplyProblems } from '../../../../src/editor/extension/editing/manifests/apply-problems.ts';
import { createManifestActions } from '../../../../src/editor/extension/editing/manifests/manifest-actions.ts';
import { createRefusedManifests } from '../../../../src/editor/extension/editing/manifests/refused-manifests.ts';
import { type Answer, answerQuestionsWith, type Question } from '../../../../src/editor/extension/ui/ask.ts';
import { checkReplacement, recreate, recreationFrom } from '../../../../src/project/apply/send/recreate.ts';
import { createLanguageWorkspace, type FieldProblem } from '../../../../src/editor/language/index.ts';
import { loadApiSchema } from '../../../../src/editor/language/schema/api-schema.ts';
import { createTextFile } from '../../../../src/editor/language/text-file.ts';
import { listRequests } from '../../../../src/editor/lessons/checks/request.ts';
import { resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../../../src/kubernetes/client/index.ts';
import { countOf } from '../../../support/gate-sample.ts';
import { apply } from '../cluster/other-cluster/any-server.ts';
import { startLabServer } from '../cluster/other-cluster/lab-server.ts';

const window = vi.hoisted(() => ({
  text: '',
  marks: [] as readonly { source: string; message: string }[],
  onEdit: new Set<(event: unknown) => void>(),
}));

vi.mock('vscode', () => {
  const nothing = () => ({ dispose: () => undefined });
  class Uri {
    readonly path: string;
    constructor(path: string) {
      this.path = path;
    }
    toString = () => `file://${this.path}`;
    static file = (path: string) => new Uri(path);
  }
  return {
    Uri,
    Range: class {
      readonly start: { readonly line: number };
      constructor(line: number) {
        this.start = { line };
      }
    },
    Diagnostic: class {
      readonly message: string;
      readonly range: unknown;
      constructor(range: unknown, message: string) {
        this.range = range;
        this.message = message;
      }
    },
    CancellationError: class extends Error {},
    DiagnosticSeverity: {},
    FileType: { Directory: 2 },
    l10n: { t: (text: string, ...values: string[]) => text.replace(/\{(\d)\}/g, (_, at) => values[Number(at)] ?? '') },
    commands: { executeCommand: async () => undefined },
    languages: {
      createDiagnosticCollection: () => ({ ...nothing(), set: (_: Uri, marks: []) => (window.marks = marks) }),
      getDiagnostics: () => [],
      onDidChangeDiagnostics: nothing,
    },
    window: {
      activeTextEditor: { document: { uri: new Uri('/app.yaml') } },
      setStatusBarMessage: nothing,
      showErrorMessage: async () => undefined,
      showWarningMessage: async () => undefined,
    },
    workspace: {
      isTrusted: true,
      textDocuments: [],
      fs: { stat: async () => ({ type: 1 }) },
      getWorkspaceFolder: () => undefined,
      openTextDocument: async () => undefined,
      createFileSystemWatcher: () => ({ ...nothing(), onDidChange: nothing, onDidDelete: nothing }),
      onDidChangeTextDocument(listener: () => void) {
        window.onEdit.add(listener);
        return { dispose: () => window.onEdit.delete(listener) };
      },
    },
  };
});
vi.mock('../../../../src/editor/extension/ui/user-text.ts', () => ({
  readUserText: async () => window.text,
  replacementCharacter: '\ufffd',
}));
vi.mock('../../../../src/editor/extension/ui/editor-column.ts', () => ({
  editorColumn: () => 1,
  showDocument: async () => undefined,
}));
vi.mock('../../../../src/editor/extension/ui/local-files.ts', () => ({ fileUri: (path: string) => `file://${path}` }));
vi.mock('../../../../src/editor/extension/commands/apply-target.ts', () => ({
  createLabQuestion: () => async () => true,
}));

const server = await startLabServer();
const session = await connectSession(server.home.write('lab', server.host.kubeconfig), 30_000, () => undefined);
afterAll(() => session.dispose());
await session.objects.informer(resourceRefs.Deployment).waitForSync();

const workspace = createLanguageWorkspace(loadApiSchema(), inEnglish);
const language = {
  async manifests(text: string) {
    const { rangeAt, placeAt } = createTextFile(text);
    const { manifests, skipped } = workspace.contents(text, { isInChart: false, isForApply: true });
    const placed = manifests.map((each) => ({
      ...each,
      range: rangeAt(each.range),
      titleRange: rangeAt(each.titleRange),
    }));
    return {
      manifests: placed,
      skipped: skipped.map(({ offset, ...why }) => ({ line: placeAt(offset).line + 1, ...why })),
    };
  },
  explain: async (text: string, index: number, problems: readonly FieldProblem[]) =>
    problems
      .map((problem) => workspace.explainRefusal(text, index, problem))
      .map(({ range, message }) => ({ range: createTextFile(text).rangeAt(range), message })),
  stringify: async (object: unknown) => stringify(object),
  yamlOf: async ({ kind, spec, data }: any) => stringify({ kind, replicas: spec?.replicas, data }),
  clusterChanged: () => undefined,
} as never;

const uri = vscode.Uri.file('/app.yaml');
let count = 0;
/** The name of all objects of one test. */
let name = '';
beforeEach(() => void (name = `app-${++count}`));

const workload = (app: string, more: object = {}, container: object = {}, kind = 'Deployment') => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name },
  spec: {
    replicas: 0,
    selector: { matchLabels: { app: name + app } },
    template: {
      metadata: { labels: { app: name + app } },
      spec: { containers: [{ name: 'web', image: 'nginx', ...container }] },
    },
    ...more,
  },
});
const service = (app: string, ports: readonly object[] = [{ name: 'http', port: 80 }]) => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { selector: { app: name + app }, ports },
});
const configMap = (a: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { a } });
const inOwnNamespace = (object: object) => ({ ...object, metadata: { name, namespace: name } });
const namespace = () => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });

const live = ({ apiVersion, kind, metadata }: any): Promise<any> =>
  unlessGone(session.get({ apiVersion, kind, ...metadata }));
const store = async (...objects: readonly object[]) => {
  for (const object of objects) await apply(session, object);
};
const selected = async () =>
  [(await live(workload(''))).spec.selector.matchLabels, (await live(service(''))).spec.selector].map(({ app }) =>
    app.slice(name.length),
  );

const serve = async (deployment: object, ...others: readonly object[]) => {
  await store(deployment, ...others);
  await expect.poll(async () => (await live(deployment)).status.readyReplicas).toBe(1);
};
const scale = (replicas: number) =>
  session.client
    .resource(resourceRefs.Deployment)
    .patch({ namespace: 'default', name }, { spec: { replicas } }, { fieldManager: 'kubectl' });
const named = <T extends object>(suffix: string, object: T) => ({ ...object, metadata: { name: name + suffix } });
const withNodePort = (suffix: string, nodePort: number) => {
  const { spec, ...rest } = service('a', [{ port: 80, nodePort }]);
  return named(suffix, { ...rest, spec: { ...spec, type: 'NodePort' } });
};

/** The requests from now on that change the cluster. */
function watchWrites(): () => readonly string[] {
  const spy = vi.spyOn(session.transport, 'request');
  onTestFinished(() => spy.mockRestore());
  const from = spy.mock.calls.length;
  return () =>
    spy.mock.calls
      .slice(from)
      .filter(([{ verb, query }]) => verb !== 'get' && verb !== 'list' && query?.dryRun === undefined)
      .map(([{ verb, resource }]) => `${verb} ${resource}`);
}

/** Opens a file with these objects. Each question gets the answer, or is cancelled. */
function open(objects: readonly object[] | string, answer?: string | Answer, lessonChecks: readonly object[] = []) {
  window.text = typeof objects === 'string' ? objects : objects.map((object) => stringify(object)).join('---\n');
  window.marks = [];
  const asked: Question[] = [];
  answerQuestionsWith((question) => {
    asked.push(question);
    return typeof answer === 'function' ? answer(question) : answer;
  });
  const problems = createApplyProblems(language);
  const refused = createRefusedManifests(problems.clear);
  onTestFinished(() => [problems, refused].forEach((each) => each.dispose()));
  const sides: string[] = [];
  const texts = { show: (_: string, text: string) => sides.push(text) } as never;
  const commands = manifestCommands({
    language,
    targets: { forCommand: async () => ({ type: 'plain' }) },
    graph: { showNow: () => undefined },
    manifests: createManifestActions(
      { language, problems, refused, recreations: { run: recreate }, warnOfOutage: () => false },
      texts,
    ),
    withSession: (run: (given: typeof session) => unknown) => run(session),
    lessonPanel: { lessonId: 'lesson' },
    library: { progressOf: () => ({ doneSteps: [] }), find: async () => ({ steps: [{ checks: lessonChecks }] }) },
  } as never);
  const click = async () => {
    await commands['drydock.applyAll']([]);
    return asked.map(({ choices }) => choices.join(' | '));
  };
  return { commands, click, asked, refused, sides };
}

describe('Apply all after a label was renamed', () => {
  beforeEach(() => store(workload('old'), service('old')));
  const renamed = () => [service('new'), workload('new')];

  it.each([undefined, 'Show the Problem'])('asks first, and changes nothing after %s', async (answer) => {
    const { click, asked, refused } = open(renamed(), answer);
    const requests = () => listRequests(session.client, { user: 'kubernetes-admin' } as never);
    const before = await requests();
    expect(await click()).toEqual(['Show the Problem | Apply the Rest | Delete and Recreate']);
    expect(await requests()).toEqual(before);
    expect(asked[0]?.message).toBe(`Deployment ${name} can’t be applied.`);
    expect(asked[0]?.detail).toMatch(
      /Only this is applied: Service.*all its pods.*rollout history.*ephemeral volumes\.$/s,
    );
    expect([await selected(), refused.reasons]).toEqual([['old', 'old'], []]);
  });

  it('applies the rest if the user wants it, and marks the refusal', async () => {
    await open(renamed(), 'Apply the Rest').click();
    expect(await selected()).toEqual(['old', 'new']);
    expect(window.marks).toMatchObject([{ source: 'kube-apiserver', message: expect.stringContaining('immutable') }]);
  });

  it('recreates the workload if the user wants it', async () => {
    await open(renamed(), 'Delete and Recreate').click();
    expect([await selected(), window.marks]).toEqual([['new', 'new'], []]);
  });

  it('could put the old workload back', async () => {
    const ref = { apiVersion: 'apps/v1', kind: 'Deployment', namespace: 'default', name };
    const recreation = recreationFrom(ref, await session.get(ref), workload('new') as never);
    await expect(
      checkReplacement(session, { ...recreation, replacement: recreation.original }),
    ).resolves.toBeUndefined();
  });

  it.each(['drydock.apply', 'drydock.applyAll'] as const)('%s asks, and returns the outcomes', async (id) => {
    const { commands, asked } = open(renamed(), 'Apply the Rest');
    expect(await commands[id]([uri])).toMatchObject([{ result: 'configured' }, { result: 'failed' }]);
    expect(asked).toHaveLength(1);
  });

  it('names a Service that would lose its pods', async () => {
    await serve(workload('old', { replicas: 1 }));
    const { click, asked } = open([workload('new', { replicas: 1 })]);
    expect(await click()).toEqual(['Show the Problem | Delete and Recreate']);
    expect(asked[0]?.detail).toContain(`The Service ${name} has ready pods now, and will select none.`);
  });

  it('offers no recreation if the new object, or another one, would be refused too', async () => {
    const badPort = { ports: [{ containerPort: 70_000 }] };
    const { click, asked } = open([service('new'), workload('new', {}, badPort)]);
    expect(await click()).toEqual(['Show the Problem | Apply the Rest']);
    expect(asked[0]?.detail).toContain('A port is a number from 1 to 65535.');
    const badService = service('new', [{ port: 70_000 }]);
    expect(await open([configMap('1'), badService, workload('new')]).click()).toEqual([
      'Show the Problem | Apply the Rest',
    ]);
  });

  it('offers no recreation while a lesson waits for the refusal, and lets the lesson see it', async () => {
    setFolderNamespace('/lesson', () => 'default');
    const { commands, asked } = open(renamed(), 'Apply the Rest', [{ kind: 'request', code: 422 }]);
    await commands['drydock.apply']([vscode.Uri.file('/lesson/app.yaml')]);
    expect(asked.map(({ choices }) => choices)).toEqual([['Show the Problem', 'Apply the Rest']]);
    const requests = await listRequests(session.client, { name, resource: 'deployments' } as never);
    expect(requests.at(-1)?.status.code).toBe(422);
  });

  it('forgets the refusal when the object is deleted', async () => {
    const { click, refused } = open(renamed(), 'Apply the Rest');
    await click();
    expect([refused.reasons.length, window.marks.length]).toEqual([1, 1]);
    await session.client.resource(resourceRefs.Deployment).delete({ namespace: 'default', name });
    await expect.poll(() => [refused.reasons, window.marks]).toEqual([[], []]);
  });

  it('forgets the refusal when the file is edited', async () => {
    const { click, refused } = open(renamed(), 'Apply the Rest');
    await click();
    expect(refused.reasons).toHaveLength(1);
    for (const listener of window.onEdit) listener({ document: { uri }, contentChanges: [{}] });
    expect(refused.reasons).toEqual([]);
  });
});

describe('Apply all', () => {
  it('never offers to recreate what holds data', async () => {
    const claim = (app: string) => ({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name },
      spec: {
        accessModes: ['ReadWriteOnce'],
        resources: { requests: { storage: '1Mi' } },
        selector: { matchLabels: { app } },
      },
    });
    const policy = { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } };
    for (const make of [claim, (app: string) => workload(app, policy, {}, 'StatefulSet')]) {
      await store(make('old'));
      expect(await open([make('new'), configMap('1')]).click()).toEqual(['Show the Problem | Apply the Rest']);
    }
  });

  it('recreates a StatefulSet whose claims stay', async () => {
    const set = (app: string) => workload(app, {}, {}, 'StatefulSet');
    await store(set('old'));
    await open([set('new')], 'Delete and Recreate').click();
    expect(await live(set('new'))).toMatchObject(set('new'));
  });

  it('asks nothing about what an earlier manifest provides', async () => {
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name },
      spec: { serviceAccountName: name, nodeSelector: { no: 'node' }, containers: [{ name: 'a', image: 'nginx' }] },
    };
    const account = { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } };
    const schema = { openAPIV3Schema: { type: 'object' } };
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'caps.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { kind: 'Cap', plural: 'caps' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    };
    const cap = { apiVersion: 'example.com/v1', kind: 'Cap', metadata: { name } };
    const { click } = open([definition, cap, namespace(), inOwnNamespace(configMap('1')), account, pod]);
    expect([await click(), window.marks]).toEqual([[], []]);
  });

  it('finds a mistake in a namespace that does not exist yet', async () => {
    expect(await open([namespace(), inOwnNamespace(workload('a', { replicas: -1 }))]).click()).toHaveLength(1);
    expect(await live(namespace())).toBeUndefined();
  });

  it.each([
    ['networking.k8s.io/v1beta1', 'Ingress'],
    ['networking.k8s.io/v1', 'Ingres'],
  ])('asks about %s %s, which no new namespace can bring', async (apiVersion, kind) => {
    const ingress = { apiVersion, kind, metadata: { name: 'a' } };
    expect(await open([namespace(), inOwnNamespace(ingress)]).click()).toHaveLength(1);
    expect(await live(namespace())).toBeUndefined();
  });

  it('asks nothing if everything fails, and forgets that when the namespace comes', async () => {
    await session.objects.informer(resourceRefs.Namespace).waitForSync();
    setFolderNamespace('/lesson', () => 'default');
    const objects = [configMap('1'), service('a')].map(inOwnNamespace);
    const { commands, asked, refused } = open(objects, undefined, [{ kind: 'request', code: 404 }]);
    await commands['drydock.apply']([vscode.Uri.file('/lesson/app.yaml')]);
    expect([asked, refused.reasons.length]).toEqual([[], 2]);
    await store(namespace());
    await expect.poll(() => refused.reasons).toEqual([]);
  });

  it('asks about a missing "---", and does not blame the API server for it', async () => {
    const text = `${stringify(service('a'))}${stringify(workload('a'))}---\n${stringify(configMap('1'))}`;
    const { click, asked } = open(text, 'Apply the Rest');
    await click();
    expect(asked[0]?.detail).toContain('"---"');
    expect(window.marks).toMatchObject([{ source: 'drydock', message: expect.stringContaining('"---"') }]);
  });
});

describe('the one question', () => {
  const withPort = (port: string) =>
    [
      service('a', [{ port: 80, targetPort: port }]),
      workload('a', { replicas: 1 }, { ports: [{ name: port, containerPort: 80 }] }),
    ] as const;

  /** Cancels, and returns the buttons and the text. */
  async function cancel(objects: readonly object[] | string) {
    const writes = watchWrites();
    const { click, asked } = open(objects);
    const [buttons, ...others] = await click();
    expect([writes(), others]).toEqual([[], []]);
    return `${buttons}\n${asked[0]?.message}\n${asked[0]?.detail}`.replaceAll(name, 'app');
  }

  it('comes before the Service is written, if another manager owns a field of the Deployment', async () => {
    await store(...withPort('http'));
    await scale(0);
    expect(await cancel(withPort('web'))).toMatchInlineSnapshot(`
      "Force
      Other managers own fields that Deployment app sets.
      Deployment app · spec.replicas: last set by kubectl
      These fields will get the values of the manifest.
      Deployment app: 0 pods become 1."
    `);
    await open(withPort('web'), 'Force').click();
    expect((await live(workload('a'))).spec.replicas).toBe(1);
  });

  it('gives no right to fields that were taken while it was open', async () => {
    await store(workload('a'));
    const original = session.transport.request;
    const { commands } = open(
      [workload('a', { minReadySeconds: 1 }), inOwnNamespace(configMap('1'))],
      ({ choices }) => {
        const scaled = scale(2);
        const spy = vi.spyOn(session.transport, 'request');
        onTestFinished(() => spy.mockRestore());
        spy.mockImplementation((request) => scaled.then(() => original(request)));
        return choices[0];
      },
    );
    expect(await commands['drydock.apply']([uri])).toMatchObject([{ result: 'failed' }, { result: 'created' }]);
    expect((await live(workload('a'))).spec.replicas).toBe(2);
    await scale(0);
  });

  it('names a stray "---", also for the link above the object', async () => {
    await store(configMap('1'));
    const text = stringify(configMap('2')).replace('\ndata:', '\n---\ndata:');
    expect(await cancel(text)).toMatchInlineSnapshot(`
      "Show the Problem | Apply the Rest
      Not everything can be applied.
      Skipped the document in app.yaml, line 6: This is not a manifest, because it has no apiVersion and kind. If it is a part of ConfigMap app, remove the "---" above it. Otherwise that object loses these fields."
    `);
    const { commands, asked } = open(text);
    await commands['drydock.apply']([uri, 0]);
    expect([asked.length, (await live(configMap(''))).data]).toEqual([1, { a: '1' }]);
  });

  it('names two Services that ask for one node port, also in a new namespace', async () => {
    const both = [withNodePort('-a', 30_101), withNodePort('-b', 30_101)];
    expect(await cancel(both)).toMatchInlineSnapshot(`
      "Show the Problem | Apply the Rest
      Service app-b can’t be applied.
      Service app-b, line 22: Service app-a asks for nodePort: 30101 too, and only one can have it.

      Apply the Rest: Only this is applied: Service app-a. An app can stop working when a part of it is applied."
    `);
    const moved = both.map((each) => ({ ...each, metadata: { ...each.metadata, namespace: name } }));
    expect(await cancel([namespace(), ...moved])).toContain('Service app-a asks for nodePort: 30101 too');
  });

  it('is not asked for a node port that an earlier Service gives up, but for one that it keeps', async () => {
    await store(withNodePort('-a', 30_102));
    const changed = { ...withNodePort('-a', 30_102), metadata: { name: `${name}-a`, labels: { new: 'label' } } };
    expect(await cancel([changed, withNodePort('-b', 30_102)])).toContain('Service app-b can’t be applied.');
    expect([await open([withNodePort('-a', 30_103), withNodePort('-b', 30_102)]).click(), window.marks]).toEqual([
      [],
      [],
    ]);
  });

  it('names an object that is there twice, unless the copies are equal', async () => {
    expect(await cancel([configMap('1'), configMap('2')])).toMatchInlineSnapshot(`
      "Show the Problem | Apply Anyway
      ConfigMap app is defined more than once.
      ConfigMap app is defined again in app.yaml, line 8. Only the last definition stays."
    `);
    const twice = [withNodePort('', 30_104), withNodePort('', 30_104)];
    expect([await open(twice).click(), window.marks]).toEqual([[], []]);
  });

  it('names what exceeds a quota only together', async () => {
    const quota = inOwnNamespace({ apiVersion: 'v1', kind: 'ResourceQuota', spec: { hard: { services: '1' } } });
    await store(namespace(), quota);
    await expect.poll(async () => (await live(quota)).status?.used).toBeDefined();
    const services = ['a', 'b'].map((own) => ({ ...service('a'), metadata: { name: own, namespace: name } }));
    expect(await cancel(services)).toContain('Service b, line 16: The objects before it leave too little services');
  });

  it('names a serving Service that would lose its pods, and no other', async () => {
    const [oldService, oldWorkload] = withPort('http');
    const [newService, newWorkload] = withPort('web');
    await serve(oldWorkload, oldService, named('-idle', service('none')));
    expect(await cancel([service('typo')])).toMatchInlineSnapshot(`
      "Show the Problem | Apply Anyway
      The Service app will stop serving.
      The Service app has ready pods now, and will select none."
    `);
    expect(await cancel([workload('a', { replicas: 0 })])).toContain('app has ready pods now, and will select none');
    expect(await cancel([newService])).toContain('none will have a port named web');
    expect(await cancel([newWorkload])).toContain('none will have a port named http');
    expect(await open([named('-idle', service('other')), newService, newWorkload]).click()).toEqual([]);
    await expect.poll(async () => (await live(newWorkload)).status.readyReplicas).toBeGreaterThan(0);
    const green = named('-green', workload('green', { replicas: 1 }));
    expect(await open([service('green'), green]).click()).toEqual([]);
  });

  it('offers a missing namespace, but none that can’t be created', async () => {
    const objects = [inOwnNamespace(configMap('1'))];
    expect(await cancel(objects)).toMatchInlineSnapshot(`
      "Create the namespace and apply
      There is no namespace app.
      Missing namespaces will be created: app"
    `);
    await open(objects, 'Create the namespace and apply').click();
    expect(await live(objects[0])).toBeDefined();
    expect(await open([{ ...configMap('1'), metadata: { name, namespace: 'Capital' } }]).click()).toEqual([]);
    expect(window.marks).toHaveLength(1);
  });

  it('offers the add-on of a kind, and then applies the object', async () => {
    const gatewayClass = {
      apiVersion: 'gateway.networking.k8s.io/v1',
      kind: 'GatewayClass',
      metadata: { name },
      spec: { controllerName: 'example.com/none' },
    };
    expect(await cancel([gatewayClass])).toMatch(/^Install Gateway API and apply\n/);
    await open([gatewayClass], 'Install Gateway API and apply').click();
    expect(await live(gatewayClass)).toBeDefined();
  });

  it('names an object for which the server fails, as with a webhook that is down', async () => {
    const rules = [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['configmaps'] }];
    const webhook = {
      name: 'down.example.com',
      clientConfig: { service: { namespace: 'default', name: 'absent' } },
      objectSelector: { matchLabels: { checked: name } },
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      rules,
    };
    const kind = { apiVersion: 'admissionregistration.k8s.io/v1', kind: 'ValidatingWebhookConfiguration' };
    await store({ ...kind, metadata: { name }, webhooks: [webhook] });
    const checked = { ...configMap('1'), metadata: { name, labels: { checked: name } } };
    await expect
      .poll(() => apply(session, checked, { dryRun: 'All' }).catch(String))
      .toEqual(expect.stringContaining('webhook'));
    expect(await cancel([service('a'), checked])).toMatch(
      /Apply Anyway\nThe dry run of ConfigMap app.*failed calling webhook/s,
    );
  });

  it('names a kind that nothing defines, although the set has a Namespace', async () => {
    const monitor = inOwnNamespace({ apiVersion: 'example.org/v1', kind: 'Monitor' });
    expect(await cancel([namespace(), monitor])).toContain('Monitor app can’t be applied.');
  });

  it('is not asked if the Namespace and the definition come last in the set', async () => {
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const definition = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'hats.example.com' },
      spec: { group: 'example.com', scope: 'Namespaced', names: { kind: 'Hat', plural: 'hats' }, versions },
    };
    const hat = inOwnNamespace({ apiVersion: 'example.com/v1', kind: 'Hat' });
    const { commands, asked } = open([hat, inOwnNamespace(configMap('1')), definition, namespace()]);
    const outcomes = (await commands['drydock.apply']([uri])) ?? [];
    expect([asked, outcomes.map((each) => `${each.name.split('/')[0]} ${each.result}`)]).toEqual([
      [],
      ['hat.example.com', 'configmap', 'customresourcedefinition.apiextensions.k8s.io', 'namespace'].map(
        (kind) => `${kind} created`,
      ),
    ]);
  });

  it('comes before every write, for any set and any answer', async () => {
    let port = 30_200;
    const parts: Readonly<Record<string, () => Promise<readonly (object | string)[]>>> = {
      clean: async () => [named('-clean', configMap('1')), named('-clean', service('a'))],
      invalid: async () => [named('-invalid', service('a', [{ port: 70_000 }]))],
      stray: async () => ['data: { a: b }\n'],
      twice: async () => [configMap('1'), configMap('2')],
      nodePorts: async () => [withNodePort('-a', ++port), withNodePort('-b', port)],
      homeless: async () => [inOwnNamespace(configMap('1'))],
      namespace: async () => [namespace()],
      scaled: () =>
        store(workload('a', { replicas: 1, paused: true }))
          .then(() => scale(0))
          .then(() => [workload('a', { replicas: 1, paused: true })]),
      selector: () => store(named('-set', workload('old'))).then(() => [named('-set', workload('new'))]),
    };
    const sets = fc.shuffledSubarray(Object.keys(parts), { minLength: 1, maxLength: 4 });
    const law = fc.property(sets, fc.nat(3), async (names, button) => {
      name = `law-${++count}`;
      const documents: (object | string)[] = [];
      for (const each of names) documents.push(...((await parts[each]?.()) ?? []));
      const text = documents.map((each) => (typeof each === 'string' ? each : stringify(each))).join('---\n');
      const writes = watchWrites();
      const before: string[] = [];
      const { commands, asked } = open(text, ({ choices }) => {
        before.push(...writes());
        return choices[button];
      });
      const outcomes = (await commands['drydock.apply']([uri])) ?? [];

      expect([before, asked.slice(1)]).toEqual([[], []]);
      const answer = asked[0]?.choices[button];
      const hasAgreed = asked.length === 0 || (answer !== undefined && answer !== 'Show the Problem');
      if (!hasAgreed) expect(writes()).toEqual([]);
      // Only one button applies a part of a set.
      const failures = outcomes.filter(({ result }) => result === 'failed');
      if (answer !== 'Apply the Rest') expect([0, outcomes.length]).toContain(failures.length);
    });
    await fc.assert(law, { numRuns: countOf(15, 400) });
  });
});

it('Delete names the Namespaces that go, and the claims, also those that no manifest has', async () => {
  const claim = (own: string, place: string) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { name: own, namespace: place },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
  });
  await store(namespace(), claim('inside', name), claim('listed', 'default'), claim('staying', 'default'));
  const { commands, asked } = open([namespace(), claim('listed', 'default'), claim('never-created', 'default')]);
  await commands['drydock.deleteManifests']([uri]);
  expect(asked[0]?.detail?.split('\n\n')[0]?.split('\n')).toEqual([
    `Namespaces that are deleted, with all that is in them: ${name}`,
    `Claims that are deleted, and whose data may be lost: ${name}/inside, default/listed`,
  ]);
});

describe('a list item that only the cluster has', () => {
  const patch = (resource: object, body: readonly object[]) =>
    session.transport.request({
      verb: 'patch',
      ...resource,
      namespace: 'default',
      name,
      patchType: 'application/json-patch+json',
      body,
    } as never);

  it.each([
    [{ name: 'http', port: 80 }, 'ports {name: http, port: 83, protocol: TCP}'],
    [{ port: 80 }, 'ports {port: 83, protocol: TCP}'],
  ])('is named if it clashes with %o, and removed if the user agrees', async (port, words) => {
    const manifest = service('a', [port]);
    await store(manifest);
    await patch(resourceRefs.Service, [{ op: 'replace', path: '/spec/ports/0/port', value: 83 }]);
    const answers = createLanguageAnswers({ session } as never);
    onTestFinished(() => answers.dispose());
    const { problems = [] } = await answers.dryRun({ manifest, uri: uri.toString() });
    expect(problems.map((problem) => workspace.explainRefusal(stringify(manifest), 0, problem).message)).toEqual([
      expect.stringContaining(`The object in the cluster also has ${words}, which clashes`),
    ]);
    expect(await open([manifest], 'Remove and Apply').click()).toEqual(['Show the Problem | Remove and Apply']);
    expect((await live(manifest)).spec.ports).toMatchObject([port]);
  });

  it('stays if it clashes with nothing', async () => {
    await store(workload('a', {}, { ports: [{ name: 'http', containerPort: 80 }] }));
    const path = '/spec/template/spec/containers/0';
    const [env, metrics] = [[{ name: 'DEBUG', value: '1' }], { name: 'metrics', containerPort: 9090 }];
    await patch(resourceRefs.Deployment, [
      { op: 'add', path: `${path}/env`, value: env },
      { op: 'add', path: `${path}/ports/-`, value: metrics },
      { op: 'add', path: `${path}/ports/-`, value: { name: 'admin', containerPort: 83 } },
    ]);
    const ports = [{ name: 'admin', containerPort: 81 }];
    const { click, asked } = open([workload('a', {}, { ports })], 'Remove and Apply');
    await click();
    expect(asked[0]?.detail).toContain('This removes ports {name: admin, containerPort: 83, protocol: TCP} from');
    expect((await live(workload('a'))).spec.template.spec.containers).toMatchObject([
      { env, ports: [...ports, metrics] },
    ]);
  });
});

describe('Diff', () => {
  it('shows the whole file without arguments, and the first object with them', async () => {
    await store(configMap('1'), workload('a'));
    const { commands, sides } = open([configMap('2'), workload('a', { replicas: 2 })]);
    await commands['drydock.diff']([]);
    await commands['drydock.diff']([uri]);
    const map = (a: number) => `kind: ConfigMap\ndata:\n  a: "${a}"\n`;
    const both = (a: number, replicas: number) => `${map(a)}---\nkind: Deployment\nreplicas: ${replicas}\n`;
    expect(sides).toEqual([both(1, 0), both(2, 2), map(1), map(2)]);
  });

  it('says which object is refused, and shows one of a new namespace as it is written', async () => {
    const { commands, sides } = open([namespace(), inOwnNamespace(configMap('1')), workload('a', { replicas: -1 })]);
    await commands['drydock.diff']([]);
    expect(sides).toEqual([
      '',
      expect.stringMatching(/Namespace.*as it is written.*ConfigMap.*# Deployment \S+ can’t be applied/s),
    ]);
  });
});
