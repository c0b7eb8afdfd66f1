import { spawn } from 'node:child_process';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type CodeAction, createMessageConnection, type PublishDiagnosticsParams } from 'vscode-languageserver/node';
import { root } from '../../../scripts/root.ts';
import { autoscaler, deployment } from './project.ts';

it('makes the fix for another file from the text that this file has now', async () => {
  const server = spawn(process.execPath, [path.join(root, 'dist', 'language-server.js'), '--stdio']);
  const client = createMessageConnection(server.stdout, server.stdin);
  onTestFinished(() => {
    client.dispose();
    server.kill();
  });
  client.onRequest(() => ({ texts: {} }));
  const warned = new Promise<PublishDiagnosticsParams>((resolve) =>
    client.onNotification('textDocument/publishDiagnostics', (params: PublishDiagnosticsParams) => {
      if (params.diagnostics.length > 0) resolve(params);
    }),
  );
  client.listen();
  await client.sendRequest('initialize', { capabilities: {} });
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
