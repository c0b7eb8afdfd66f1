// @module-tag mocks-vscode
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { Emitter } from '../../../../src/base/index.ts';
import {
  columnForText,
  editorColumn,
  firstTextColumn,
  onTabsTimeout,
  untilTabs,
} from '../../../../src/editor/extension/ui/editor-column.ts';

vi.mock('vscode', () => ({
  TabInputWebview: class {},
  TabInputTerminal: class {},
  ViewColumn: { Active: 'active', Beside: 'new', One: 1 },
  commands: {},
  window: {},
}));

function showColumns(shown: readonly string[]): void {
  const panel = (name: string) =>
    Object.assign(new vscode.TabInputWebview(''), { viewType: `mainThreadWebview-drydock.${name}` });
  const all = shown.map((name, at) => ({
    viewColumn: at + 1,
    activeTab: { input: name === 'text' ? {} : name === 'terminal' ? new vscode.TabInputTerminal() : panel(name) },
  }));
  Object.assign(vscode.window, { tabGroups: { all, activeTabGroup: all[0] } });
}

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
  [['trial', 'graph'], 2],
  [['lesson', 'trial'], 2],
  [['trial', 'terminal'], 1],
])('with the columns %j and the focus in the first, a text opens in column %s', (shown, column) => {
  showColumns(shown);
  expect(editorColumn()).toBe(column);
});

it.each([
  [['text', 'graph'], 1],
  [['graph', 'text'], 2],
  [['graph'], 'new'],
  [['lesson', 'graph'], 2],
])('with the columns %j, a text that prefers the first one opens in column %s', (shown, column) => {
  showColumns(shown);
  expect(firstTextColumn()).toBe(column);
});

it('a text that is in sight stays in its column', () => {
  showColumns(['graph', 'text', 'text']);
  Object.assign(vscode.window, { visibleTextEditors: [{ document: { uri: 'a.yaml' }, viewColumn: 3 }] });
  expect(['a.yaml', 'b.yaml'].map((uri) => columnForText(uri as never))).toEqual([3, 2]);
});

describe('waiting for tabs', () => {
  const changes = new Emitter<void>();
  let isThere = false;
  let logged: string[] = [];
  beforeEach(() => {
    vi.useFakeTimers();
    isThere = false;
    logged = [];
    Object.assign(vscode.window, {
      tabGroups: { onDidChangeTabs: changes.event, onDidChangeTabGroups: changes.event },
    });
    Object.assign(vscode.commands, { executeCommand: async () => undefined });
    const listener = onTabsTimeout((line) => logged.push(line));
    return () => listener.dispose();
  });
  afterEach(() => vi.useRealTimers());

  it('succeeds as soon as they change', async () => {
    const waiting = untilTabs('the graph', () => isThere);
    isThere = true;
    changes.fire();
    expect([await waiting, logged]).toEqual([true, []]);
  });

  it('reports that it has timed out', async () => {
    const waiting = untilTabs('the graph', () => isThere);
    await vi.runAllTimersAsync();
    expect([await waiting, logged]).toEqual([false, ['Timed out after 2000 ms while waiting for the graph']]);
  });

  it('accepts a report that a busy window had on the way at the deadline', async () => {
    Object.assign(vscode.commands, { executeCommand: async () => (isThere = true) });
    const waiting = untilTabs('the graph', () => isThere);
    await vi.runAllTimersAsync();
    expect([await waiting, logged]).toEqual([true, []]);
  });
});
