// @module-tag mocks-vscode
import { expect, it, onTestFinished, vi } from 'vitest';
import * as vscode from 'vscode';
import { Emitter } from '../../../../../src/base/index.ts';
import { ownLayoutKey } from '../../../../../src/editor/extension/course/layout/layout-key.ts';
import { WindowLayout } from '../../../../../src/editor/extension/course/layout/window-layout.ts';
import { createTerminal, dockTerminalsIn } from '../../../../../src/editor/extension/views/terminal/terminal-dock.ts';

vi.mock('vscode', () => ({
  TabInputWebview: class {},
  TabInputTerminal: class {},
  ViewColumn: { One: 1, Two: 2, Three: 3, Four: 4 },
  commands: {},
  window: {},
}));

interface Ending {
  /** Where the focus is when the lesson's tab has closed. */
  readonly focus: 'editor' | 'terminal';
  /** The bars that the user had open. */
  readonly closed: readonly string[];
  /** `closed`: VS Code has reported the terminal's end. `lost`: its tab is gone without a report. */
  readonly terminal: 'open' | 'closed' | 'lost';
  /** The user opens the graph before the layout is back. */
  readonly opensGraph?: true;
}

const close = vi.fn(async () => true);

/** Ends a lesson in a fake window. Returns what the user sees after each request to VS Code, without repeats. */
async function endLesson(ending: Ending): Promise<readonly string[]> {
  close.mockClear();
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let focus: string = ending.focus;
  let panel = 'no panel';
  let content = 'system shell';
  const seen: string[] = [];
  const look = () => void (seen.at(-1) === `${panel}, in ${focus}` || seen.push(`${panel}, in ${focus}`));

  const tab = { input: new vscode.TabInputTerminal() };
  const dock = { viewColumn: 2, tabs: [] as object[], activeTab: tab };
  const terminal = { show: (preserveFocus = false) => preserveFocus || (focus = 'terminal') };
  const terminals = ending.terminal === 'closed' ? [] : [terminal];
  const listen = () => ({ dispose: () => undefined });
  const effects: Readonly<Record<string, () => unknown>> = {
    focusFirstEditorGroup: () => (focus = 'editor'),
    focusActiveEditorGroup: () => (focus = 'editor'),
    focusLastEditorGroup: () => (focus = dock.tabs.length > 0 ? 'terminal' : 'editor'),
    toggleAuxiliaryBar: () => (focus = 'side bar'),
    togglePanel() {
      panel = content;
      focus = 'terminal';
    },
    closePanel() {
      if (panel !== 'no panel') focus = 'editor';
      panel = 'no panel';
    },
    'terminal.moveToTerminalPanel'() {
      dock.tabs = [];
      content = 'lab terminal';
      effects['togglePanel']?.();
    },
  };
  Object.assign(vscode.commands, {
    async executeCommand(command: string, options?: { readonly commands?: readonly string[] }) {
      for (const one of options?.commands ?? [command]) effects[one.replace('workbench.action.', '')]?.();
      look();
    },
  });
  Object.assign(vscode.window, {
    terminals,
    activeTerminal: terminals[0],
    createTerminal: () => dock.tabs.push(tab) && terminal,
    tabGroups: {
      all: [{ viewColumn: 1, tabs: [] }, dock],
      activeTabGroup: ending.focus === 'terminal' ? dock : {},
      close,
      onDidChangeTabs: listen,
      onDidChangeTabGroups: listen,
    },
  });
  dockTerminalsIn(
    (use) => use(2),
    async () => undefined,
  );
  await createTerminal({});
  if (ending.terminal !== 'open') dock.tabs = [];

  const stored = new Map([[ownLayoutKey, { editors: { groups: [{}] }, closed: ending.closed, hadTerminal: true }]]);
  const reopenInPanel = async () => {
    panel = 'new lab terminal';
    look();
  };
  const workspaceState = { get: stored.get.bind(stored), update: stored.set.bind(stored) };
  const shows = new Emitter<void>();
  const graph = { onDidShow: shows.event };
  const layout = new WindowLayout({ context: { workspaceState }, terminal: { reopenInPanel }, graph } as never);
  if (ending.opensGraph) shows.fire();
  const givenBack = layout.giveBackNow();
  await vi.runAllTimersAsync();
  await givenBack;
  layout.dispose();
  return seen;
}

const allBars = ['panel', 'secondary', 'primary'];

it('a terminal in which the user types keeps the focus on its way to the panel', async () => {
  expect(await endLesson({ focus: 'terminal', closed: allBars, terminal: 'open' })).toEqual([
    'no panel, in terminal',
    'lab terminal, in terminal',
  ]);
});

it('the focus does not change any more once the panel shows the terminal', async () => {
  const seen = await endLesson({ focus: 'editor', closed: allBars, terminal: 'open' });
  expect(seen.slice(seen.findIndex((state) => state.startsWith('lab')))).toEqual(['lab terminal, in editor']);
});

it('a panel that was closed before the lesson is closed after it', async () => {
  expect((await endLesson({ focus: 'terminal', closed: [], terminal: 'open' })).at(-1)).toBe('no panel, in editor');
});

it.each(['closed', 'lost'] as const)(
  'a %s terminal is replaced by the lab’s, not by a system shell',
  async (terminal) => {
    expect(await endLesson({ focus: 'editor', closed: allBars, terminal })).toEqual([
      'no panel, in editor',
      'new lab terminal, in editor',
    ]);
  },
);

it('closes the lesson’s graph, but not one that the user has opened since the lesson’s tab closed', async () => {
  await endLesson({ focus: 'editor', closed: allBars, terminal: 'open' });
  expect(close).toHaveBeenCalledOnce();

  await endLesson({ focus: 'editor', closed: allBars, terminal: 'open', opensGraph: true });
  expect(close).not.toHaveBeenCalled();
});
