// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import * as vscode from 'vscode';
import { takeWelcomeBars } from '../../../../../src/editor/extension/course/layout/bars.ts';
import { makeRoomForGraph, reopenSideBars } from '../../../../../src/editor/extension/course/welcome/room-for-graph.ts';

vi.mock('vscode', () => ({ ViewColumn: { Two: 2 }, commands: {}, window: { tabGroups: { all: [{}, {}] } } }));
vi.mock('../../../../../src/editor/extension/ui/editor-column.ts', () => ({
  columnOfPanel: () => 2,
  untilTabs: async () => true,
}));

/** The welcome page beside the graph, with side bars of 300 pixels. */
async function welcome(width: number, ...bars: readonly string[]) {
  const open = new Set(bars);
  const toggle = (bar: string) => open.delete(bar) || open.add(bar);
  const effects: Readonly<Record<string, () => unknown>> = {
    closeAuxiliaryBar: () => open.delete('chat'),
    closeSidebar: () => open.delete('files'),
    toggleAuxiliaryBar: () => toggle('chat'),
    toggleSidebarVisibility: () => toggle('files'),
  };
  Object.assign(vscode.commands, {
    async executeCommand(command: string, options?: { readonly commands?: readonly string[] }) {
      for (const one of options?.commands ?? [command]) effects[one.replace('workbench.action.', '')]?.();
      const group = { size: (width - 300 * open.size) / 2 };
      return { orientation: 0, groups: [group, group] };
    },
  });
  const stored = new Map<string, unknown>();
  const state = { get: stored.get.bind(stored), update: stored.set.bind(stored) } as unknown as vscode.Memento;
  await makeRoomForGraph(state);
  return { open, state };
}

it.each([
  [1366, ['chat', 'files'], ['files']],
  [1100, ['chat', 'files'], []],
  [1100, ['files'], []],
  [1920, ['chat', 'files'], ['chat', 'files']],
])('a window of %i pixels with %j gets its side bars back after the welcome page', async (width, before, during) => {
  const { open, state } = await welcome(width, ...before);
  expect([...open]).toEqual(during);
  await makeRoomForGraph(state);
  await reopenSideBars(state);
  expect([...open].sort()).toEqual(before);
});

it('leaves them closed for a lesson that will open them', async () => {
  const { open, state } = await welcome(1366, 'chat', 'files');
  expect(await takeWelcomeBars(state)).toEqual(['secondary']);
  await reopenSideBars(state);
  expect([...open]).toEqual(['files']);
});
