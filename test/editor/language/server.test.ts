import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it, onTestFinished } from 'vitest';
import { type CodeAction, createMessageConnection, type PublishDiagnosticsParams } from 'vscode-languageserver/node';
import { root } from '../../../scripts/root.ts';
import { createDeferred } from '../../../src/base/index.ts';
import { type FileParams, questions, requests } from '../../../src/editor/language/index.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { autoscaler, deployment } from './project.ts';

async function startServer(answer: (method: string, params: Partial<FileParams>) => object) {
  const server = spawn(process.execPath, [path.join(root, 'dist', 'language-server.js'), '--stdio']);
  const client = createMessageConnection(server.stdout, server.stdin);
  onTestFinished(() => {
    client.dispose();
    server.kill();
  });
  client.onRequest((method, params) => answer(method, params as Partial<FileParams>));
  client.listen();
  await client.sendRequest('initialize', { capabilities: {} });
  return client;
}

it('makes the fix for another file from the text that this file has now', async () => {
  const client = await startServer(() => ({ texts: {} }));
  const warned = new Promise<PublishDiagnosticsParams>((resolve) =>
    client.onNotification('textDocument/publishDiagnostics', (params: PublishDiagnosticsParams) => {
      if (params.diagnostics.length > 0) resolve(params);
    }),
  );
  const other = { uri: 'file:///d.yaml', text: deployment('web', 'app: web', 'resources: {}') };
  for (const textDocument of [other, { uri: 'file:///h.yaml', text: autoscaler }])
    await client.sendNotification('textDocument/didOpen', { textDocument });
  const { uri, diagnostics } = await warned;
  const editedLines = async (text: string) => {
    await client.sendNotification('textDocument/didChange', { textDocument: other, contentChanges: [{ text }] });
    const actions = await client.sendRequest<CodeAction[]>('textDocument/codeAction', {
      textDocument: { uri },
      context: { diagnostics },
    });
    return actions.map(({ edit }) => text.split('\n')[edit?.changes?.[other.uri]?.[0]?.range.start.line ?? 0]?.trim());
  };
  expect(await editedLines(`# one\n# two\n${other.text}`)).toEqual(['resources: {}']);
  expect(await editedLines(other.text.replace('{}', '{requests: {cpu: 1}}'))).toEqual([]);
}, 60_000);

it('marks a chart’s mistake once, where it was made, and leads from a live field to its value', async () => {
  const folder = temporaryFolder();
  const texts = {
    'Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
    'values.yaml': '# Of the Service.\ntype: NodePrt\n',
    'templates/web.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\nspec:\n  type: {{ .Values.type }}\n',
  };
  mkdirSync(path.join(folder, 'templates'));
  for (const [name, text] of Object.entries(texts)) writeFileSync(path.join(folder, name), text);
  const uriOf = (name: string): string => pathToFileURL(path.join(folder, name)).href;
  const files = Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, btoa(text)]));
  const client = await startServer((method, { uri = '' }) => {
    if (method === questions.chart)
      return { chart: { folder: uriOf(''), file: uri.slice(uriOf('').length + 1), files } };
    const source = { type: 'chart', folder, release: 'web', valuesFiles: [] };
    return method === questions.target ? { source, root: folder } : { texts: {} };
  });
  const marked = new Map<string, readonly number[]>();
  client.onNotification('textDocument/publishDiagnostics', ({ uri, diagnostics }: PublishDiagnosticsParams) => {
    marked.set(
      uri,
      diagnostics.map(({ range }) => range.start.line),
    );
  });
  const live = { uri: 'drydock:/web.yaml', text: texts['templates/web.yaml'].replace(/\{\{.*\}\}/, 'NodePort') };
  for (const textDocument of [{ uri: uriOf('templates/web.yaml'), text: texts['templates/web.yaml'] }, live])
    await client.sendNotification('textDocument/didOpen', { textDocument });
  await expect
    .poll(() => [marked.get(uriOf('values.yaml')), marked.get(uriOf('templates/web.yaml'))], { timeout: 30_000 })
    .toEqual([[1], []]);

  const at = { textDocument: live, position: { line: 4, character: 10 } };
  expect(JSON.stringify(await client.sendRequest('textDocument/hover', at))).toContain(
    '`web` renders `NodePrt` here, which comes from `values.yaml:2`',
  );
  expect(await client.sendRequest('textDocument/definition', at)).toMatchObject({
    uri: uriOf('values.yaml'),
    range: { start: { line: 1, character: 6 } },
  });
}, 60_000);

it('answers questions about a template that were asked while its chart was being read', async () => {
  const uri = 'file:///web/templates/web.yaml';
  const text = 'name: {{ .Values.name }}\n';
  const files = { 'Chart.yaml': btoa('name: web\n'), 'values.yaml': btoa('# Its title.\nname: web\n') };
  const disk = createDeferred<void>();
  const client = await startServer(async (method) => {
    if (method !== questions.chart) return { texts: {}, root: '/web' };
    await disk.promise;
    return { chart: { folder: 'file:///web', file: 'templates/web.yaml', files } };
  });
  await client.sendNotification('textDocument/didOpen', { textDocument: { uri, text } });

  const at = { textDocument: { uri }, position: { line: 0, character: 19 } };
  const answers = ['completion', 'hover', 'definition'].map((name) => client.sendRequest(`textDocument/${name}`, at));
  await client.sendRequest(requests.stringify, { object: {} }); // the server takes requests in order
  disk.resolve();

  const [completion, hover, definition] = await Promise.all(answers);
  expect(completion).toMatchObject([{ label: 'name' }]);
  expect(JSON.stringify(hover)).toContain('Its title.');
  expect(definition).toMatchObject({ uri: 'file:///web/values.yaml' });
});
