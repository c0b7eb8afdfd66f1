// @module-tag mocks-vscode
import type { WebviewPanel } from 'vscode';
import { expect, it, vi } from 'vitest';
import { Emitter } from '../../../../../src/base/index.ts';
import { GraphHost, type GraphTools } from '../../../../../src/editor/extension/views/graph/graph-host.ts';

vi.mock('vscode', () => ({ Uri: { joinPath: () => '' }, l10n: { t: (text: string) => text } }));

it('removes all its listeners when the panel is closed', () => {
  let listenerCount = 0;
  const listen = () => {
    listenerCount++;
    return { dispose: () => listenerCount-- };
  };
  const closed = new Emitter<void>();
  let isClosed = false;
  const panel = {
    webview: { onDidReceiveMessage: listen, asWebviewUri: String },
    onDidChangeViewState: listen,
    onDidDispose: closed.event,
    get visible() {
      if (isClosed) throw new Error('Webview is disposed'); // as in VS Code
      return true;
    },
  };
  const source = { onDidChange: listen };
  const tools = { context: {}, chosen: source, trust: source, reasons: source, planes: source, places: source };
  new GraphHost(tools as unknown as GraphTools, panel as unknown as WebviewPanel, () => []);
  expect(listenerCount).toBeGreaterThan(0);

  isClosed = true;
  closed.fire();
  expect(listenerCount).toBe(0);
});
