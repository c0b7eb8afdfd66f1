import assert from 'node:assert/strict';
import * as vscode from 'vscode';
import { configMaps, namespaces, resourceQuotas } from '../../../src/kubernetes/api/index.ts';
import type { DrydockApi } from '../../../src/editor/extension/main.ts';
import { eventually, extension, file, openText, replace } from './support.ts';

const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: editor
spec:
  selector:
    matchLabels:
      app: editor
  template:
    metadata:
      labels:
        app: editor
    spec:
      containers:
        - name: web
          image: nginx
`;

const problemsOf = ({ uri }: vscode.TextDocument) => vscode.languages.getDiagnostics(uri);

describe('the editor, before anything is applied', () => {
  let api: DrydockApi;
  const client = async () => (await api.whenReady()).client;

  before(async () => {
    api = await extension.activate();
    await api.start();
  });

  it('asks the API server about each change, and stores nothing', async () => {
    const store = await client();
    await store.resource(namespaces).create({ metadata: { name: 'small' }, spec: {} });
    await store
      .resource(resourceQuotas)
      .create({ metadata: { name: 'few', namespace: 'small' }, spec: { hard: { configmaps: '1' } } });
    await eventually(
      'the quota counts',
      async () =>
        (await store.resource(resourceQuotas).get({ namespace: 'small', name: 'few' })).status?.used?.['configmaps'] ===
        '1',
    );
    const document = await openText(
      'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: second\n  namespace: default\ndta:\n  a: b\n',
    );
    await eventually('the document is checked', () => problemsOf(document).length > 0);
    await replace(document, 'dta:', 'data:');
    await eventually('it has no problem', () => problemsOf(document).length === 0);
    const startedMs = performance.now();
    await replace(document, 'namespace: default', 'namespace: small');
    const [problem] = await eventually(
      'the quota’s answer',
      () => problemsOf(document).length > 0 && problemsOf(document),
    );
    const tookMs = performance.now() - startedMs;
    console.log(`      ${tookMs.toFixed(0)} ms from the edit to the API server’s answer`);
    assert.match(problem?.message ?? '', /^This exceeds the namespace’s quota few\.\n.*exceeded quota: few/);
    const { items } = await store.resource(configMaps).list({ namespace: 'small' });
    assert.deepEqual(
      items.map((item) => item.metadata.name),
      ['kube-root-ca.crt'],
    );
    await replace(document, 'namespace: small', 'namespace: default');
    await eventually('no problem is left', () => problemsOf(document).length === 0);
  });

  it('explains a mistake in the language that was chosen last', async () => {
    const document = await openText(deployment.replace('image:', 'imgae:'));
    const choose = (language: string | undefined) =>
      vscode.workspace.getConfiguration('drydock').update('language', language, vscode.ConfigurationTarget.Global);
    const isKorean = () => problemsOf(document).map(({ message }) => /[가-힣]/.test(message))[0];
    await eventually('English', () => isKorean() === false);
    try {
      await choose('ko');
      await eventually('Korean', () => isKorean() === true);
    } finally {
      await choose(undefined);
    }
    await eventually('English again', () => isKorean() === false);
  });

  it('finds a mistake on its line, and one click mends it', async () => {
    const document = await openText(
      deployment.replace('        app: editor\n    spec', '        app: editro\n    spec'),
    );
    const [problem] = await eventually('a problem', () => problemsOf(document).length > 0 && problemsOf(document));
    assert.equal(problem?.range.start.line, 10);
    const [action] = await vscode.commands.executeCommand<vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      document.uri,
      problem.range,
      vscode.CodeActionKind.QuickFix.value,
    );
    assert.equal(action?.title, 'Give the pods the labels of the selector');
    assert.ok(action.edit !== undefined && (await vscode.workspace.applyEdit(action.edit)));
    assert.equal(document.getText(), deployment);
  });

  it('forgets the problems of a file that is deleted', async () => {
    const uri = file('gone.yaml');
    const watcher = vscode.workspace.createFileSystemWatcher('**/gone.yaml');
    const created = new Promise((resolve) => watcher.onDidCreate(resolve));
    await vscode.workspace.fs.writeFile(uri, Buffer.from(deployment.replace('image:', 'imaeg:')));
    await created; // otherwise the two events cancel each other
    watcher.dispose();
    const document = await vscode.workspace.openTextDocument(uri);
    await eventually('a problem', () => problemsOf(document).length > 0);
    await vscode.workspace.fs.delete(uri);
    await eventually('no problem is left', () => problemsOf(document).length === 0);
  });

  it('fixes all problems at once', async () => {
    const document = await openText(
      deployment.replace('  name: editor\n', '\tname: editor\n').replace('image:', 'imaeg:'),
    );
    await eventually('a problem', () => problemsOf(document).length > 0);
    const [action] = await vscode.commands.executeCommand<vscode.CodeAction[]>(
      'vscode.executeCodeActionProvider',
      document.uri,
      new vscode.Range(0, 0, 0, 0),
      'source.fixAll.drydock',
    );
    assert.ok(action?.edit !== undefined && (await vscode.workspace.applyEdit(action.edit)));
    assert.equal(document.getText(), deployment);
  });

  it('knows the pods of the cluster, and renames a label everywhere', async () => {
    const service = (label: string) =>
      `apiVersion: v1\nkind: Service\nmetadata:\n  name: editor\nspec:\n  selector:\n    app: ${label}\n  ports:\n    - port: 80\n`;
    const document = await openText(`${service('nobody-has-this')}`);
    const [problem] = await eventually('a warning', () => problemsOf(document).length > 0 && problemsOf(document));
    assert.equal(problem?.message, 'This Service has no endpoints yet: no pod has the label app: nobody-has-this.');
    const both = await openText(`${deployment}---\n${service('editor')}`);
    const edit = await vscode.commands.executeCommand<vscode.WorkspaceEdit>(
      'vscode.executeDocumentRenameProvider',
      both.uri,
      both.positionAt(both.getText().lastIndexOf('editor') + 1),
      'author',
    );
    assert.ok(await vscode.workspace.applyEdit(edit));
    assert.equal(both.getText(), `${deployment.replaceAll('app: editor', 'app: author')}---\n${service('author')}`);
  });

  it('finds the base of a patch beyond 200 nearer files', async () => {
    const write = (name: string, text: string) =>
      vscode.workspace.fs.writeFile(file(`crowd/${name}`), Buffer.from(text));
    try {
      await Promise.all(Array.from({ length: 210 }, (_, index) => write(`prod/${index}.yaml`, 'a: b')));
      await write('base/Kustomization', 'resources: [web.yml]');
      await write('base/web.yml', deployment);
      await write('prod/kustomization.yaml', 'resources: [../base]\npatches: [{path: patch.yaml}]');
      await write('prod/patch.yaml', deployment.replace(/spec:[^]*/, 'spec: {replicas: 2}'));
      const patch = await vscode.workspace.openTextDocument(file('crowd/prod/patch.yaml'));
      await eventually('the base', async () => {
        const found = await vscode.commands.executeCommand<vscode.Location[]>(
          'vscode.executeDefinitionProvider',
          patch.uri,
          new vscode.Position(3, 9),
        );
        return found.some(({ uri }) => uri.path.endsWith('base/web.yml'));
      });
      await eventually('no problem', () => problemsOf(patch).length === 0);
    } finally {
      await vscode.workspace.fs.delete(file('crowd'), { recursive: true });
    }
  });

  it('fades the status of a live object, and describes an object again when it changes', async () => {
    const store = await client();
    const uri = vscode.Uri.parse('drydock:/cluster/namespaces/default.yaml');
    const document = await vscode.workspace.openTextDocument(uri);
    const [problem] = await eventually(
      'the faded status',
      () => problemsOf(document).length > 0 && problemsOf(document),
    );
    assert.deepEqual(problem?.tags, [vscode.DiagnosticTag.Unnecessary]);
    assert.equal(document.lineAt(problem.range.start).text, 'status:');
    const map = await store
      .resource(configMaps)
      .create({ metadata: { name: 'told', namespace: 'default' }, data: { a: 'old' } });
    await vscode.commands.executeCommand('drydock.describe', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      namespace: 'default',
      name: 'told',
    });
    const text = () => vscode.window.activeTextEditor?.document.getText() ?? '';
    await eventually('the description', () => text().includes('old'));
    // The watch starts after the description, and may miss the first change.
    let latest = map;
    await eventually('the new description', async () => {
      latest = await store
        .resource(configMaps)
        .update({ ...latest, data: { a: `new ${latest.metadata.resourceVersion}` } });
      return text().includes('new');
    });
  });
});
