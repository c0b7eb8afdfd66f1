// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { editorColumn } from '../../../../src/editor/extension/ui/editor-column.ts';

vi.mock('vscode', () => ({
  TabInputWebview: class {},
  TabInputTerminal: class {},
  ViewColumn: { Active: 'active', Beside: 'new' },
  window: {},
}));

it.each([
  [['text', 'graph'], 'active'],
  [['graph'], 'new'],
  [['graph', 'text'], 2],
  [['lesson', 'graph'], 2],
  [['graph', 'lesson'], 1],
  [['graph', 'welcome'], 2],
  [['lesson', 'graph', 'text'], 3],
  [['lesson', 'graph', 'terminal'], 2],
  [['terminal', 'lesson', 'graph'], 3],
  [['lesson', 'terminal'], 'new'],
])('with the columns %j and the focus in the first, a text opens in column %s', (shown, column) => {
  const panel = (name: string) =>
    Object.assign(new vscode.TabInputWebview(''), { viewType: `mainThreadWebview-drydock.${name}` });
  const all = shown.map((name, at) => ({
    viewColumn: at + 1,
    activeTab: { input: name === 'text' ? {} : name === 'terminal' ? new vscode.TabInputTerminal() : panel(name) },
  }));
  Object.assign(vscode.window, { tabGroups: { all, activeTabGroup: all[0] } });
  expect(editorColumn()).toBe(column);
});
