/** Beside a lesson, terminals are docked in the editor area, so that the panel does not take the lesson's height. */
import * as vscode from 'vscode';
import { type Disposable, Emitter, type Listen, toDisposable } from '../../../../base/index.ts';
import { isTerminalTab, untilTabs } from '../../ui/editor-column.ts';
import { t } from '../../ui/l10n.ts';
import { runAll } from '../../ui/run-all.ts';
import { tell } from '../../ui/short-notices.ts';

/**
 * Makes a group for terminals, and calls `use` with its column. Undefined: they belong in the panel. The layout does not
 * change until `use` has ended.
 */
type WithRoom = <T>(use: (column: vscode.ViewColumn | undefined) => Promise<T>) => Promise<T>;

const inPanel: WithRoom = (use) => use(undefined);
let withRoom = inPanel;
let unhideDock: (() => Promise<void>) | undefined;
/** No API tells where a terminal is. */
const docked = new WeakSet<vscode.Terminal>();
/** VS Code still lists them for a while, but their methods throw. */
const disposed = new WeakSet<vscode.Terminal>();
/** They had no tab any more when their lesson ended. */
const lost = new WeakSet<vscode.Terminal>();

/** By column. */
const focusCommands: Readonly<Record<number, string>> = {
  2: 'workbench.action.focusSecondEditorGroup',
  3: 'workbench.action.focusThirdEditorGroup',
};

const run = (command: string, ...args: readonly unknown[]) => vscode.commands.executeCommand(command, ...args);
const terminalTabs = () => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs).filter(isTerminalTab);

/** True for a terminal that stands beside a lesson. */
export const isDocked = (terminal: vscode.Terminal): boolean => docked.has(terminal);

/** True if a docked terminal has lost its tab. VS Code does not report the end of one that has changed groups. */
export const hasLostTab = (terminal: vscode.Terminal): boolean =>
  lost.has(terminal) || (docked.has(terminal) && terminalTabs().length === 0);

const resized = new Emitter<number>();

/** Fires with the rows of a lab terminal beside a lesson, when its size changes. A system shell does not tell them. */
export const onDidResizeDocked: Listen<number> = resized.event;

/** Call this when VS Code has given a pseudoterminal its size. */
export function reportRows(pty: vscode.Pseudoterminal, rows: number): void {
  if (dockedTerminalOf(pty) !== undefined) resized.fire(rows);
}

function dockedTerminalOf(pty: vscode.Pseudoterminal): vscode.Terminal | undefined {
  const isOwner = ({ creationOptions }: vscode.Terminal) => 'pty' in creationOptions && creationOptions.pty === pty;
  return vscode.window.terminals.filter(isDocked).find(isOwner);
}

let showsOutputStart = false;
/** The terminals that stay at the start of their last output, with the rows from there to the top of the last screen. */
const heldRows = new WeakMap<vscode.Terminal, number>();

/** Decides whether docked terminals show the start of a long output, in place of the prompt. It ends the last such hold. */
export function setShowsOutputStart(isWanted: boolean): void {
  showsOutputStart = isWanted;
  for (const terminal of vscode.window.terminals) if (heldRows.delete(terminal)) scrollToWork(terminal);
}

/** Call this with the rows by which a pseudoterminal's last command is above its screen, whenever they change. */
export function reportOverflow(pty: vscode.Pseudoterminal, hiddenRows: number): void {
  const terminal = dockedTerminalOf(pty);
  if (terminal === undefined || !showsOutputStart) return;
  if (hiddenRows === 0) {
    if (heldRows.delete(terminal)) scrollToWork(terminal);
    return;
  }
  if (!heldRows.has(terminal)) tell(t('The terminal shows the start of the output. Type to return to the prompt.'));
  heldRows.set(terminal, hiddenRows);
  shown.fire({ wasHidden: false }); // the layout scrolls once the output has been drawn
}

/** Lets the window's layout decide where terminals open, until the result is disposed. unhide: shows their group. */
export function dockTerminalsIn(room: WithRoom, unhide: () => Promise<void>): Disposable {
  withRoom = room;
  unhideDock = unhide;
  return toDisposable(() => {
    withRoom = inPanel;
    unhideDock = undefined;
  });
}

const shown = new Emitter<{ readonly wasHidden: boolean }>();

/** Fires when a terminal beside a lesson should show its prompt. wasHidden: it was behind another tab. */
export const onDidShowDocked: Listen<{ readonly wasHidden: boolean }> = shown.event;

/** Like `revealTerminal`, which alone leaves a terminal hidden while a reading has the window. */
export async function showTerminal(terminal: vscode.Terminal): Promise<void> {
  if (docked.has(terminal)) await unhideDock?.();
  revealTerminal(terminal);
}

/** Like `show`, but also scrolls to the prompt. */
export function revealTerminal(terminal: vscode.Terminal, preserveFocus = false): void {
  terminal.show(preserveFocus);
  showPrompt(terminal);
}

/** Scrolls to the prompt, which VS Code does by itself only for the user's keys. */
export function showPrompt(terminal: vscode.Terminal): void {
  scrollToWork(terminal);
  if (docked.has(terminal))
    shown.fire({ wasHidden: terminalTabs().some(({ label, isActive }) => label === terminal.name && !isActive) });
}

/** Scrolls to the prompt, or to the start of an output that the step is about. Only the active terminal can scroll up. */
export function scrollToWork(terminal: vscode.Terminal): void {
  const rows = terminal === vscode.window.activeTerminal ? heldRows.get(terminal) : undefined;
  if (rows === undefined) return scrollToBottom(terminal);
  const upwards = Array.from({ length: rows }, () => 'workbench.action.terminal.scrollUp');
  void runAll('workbench.action.terminal.scrollToBottom', ...upwards);
}

/**
 * Sending text scrolls, even if it is empty. VS Code's command would scroll only the active terminal, and none is
 * active after that one's tab has closed. A system shell gets the command, because it may take an empty write for EOF.
 */
function scrollToBottom(terminal: vscode.Terminal): void {
  if (!('pty' in terminal.creationOptions)) void run('workbench.action.terminal.scrollToBottom');
  else if (!disposed.has(terminal)) terminal.sendText('', false);
}

/** Like VS Code's `createTerminal`, but beside a lesson the terminal opens below the graph. The focus stays. */
export function createTerminal(
  options: vscode.TerminalOptions | vscode.ExtensionTerminalOptions,
): Promise<vscode.Terminal> {
  return withRoom(async (viewColumn) => {
    if (viewColumn === undefined) return vscode.window.createTerminal(options);
    const count = terminalTabs().length;
    const terminal = vscode.window.createTerminal({ ...options, location: { viewColumn, preserveFocus: true } });
    docked.add(terminal);
    // VS Code ignores `show` while it opens the terminal's tab, so the caller could not give it the focus yet.
    await untilTabs('the tab of a new terminal', () => terminalTabs().length > count);
    return terminal;
  });
}

/** Beside a lesson, moves a terminal from the panel to below the graph. The lesson gets the focus. */
export async function dockTerminal(terminal: vscode.Terminal): Promise<void> {
  if (!docked.has(terminal)) await withRoom(async (column) => column && moveToColumn(terminal, column));
}

/** VS Code moves only a focused terminal. Commands are batched, because each change of focus may take the user's keys. */
async function moveToColumn(terminal: vscode.Terminal, viewColumn: vscode.ViewColumn): Promise<void> {
  const countInColumn = (): number => terminalTabs().filter(({ group }) => group.viewColumn === viewColumn).length;
  const count = terminalTabs().length;
  const countThere = countInColumn();
  await run('workbench.action.focusFirstEditorGroup');
  await activate(terminal);
  if (isTerminalTab(vscode.window.tabGroups.activeTabGroup.activeTab)) return; // the user keeps it among the editors
  docked.add(terminal);
  // The command moves the active terminal to the active group, unless that is locked.
  await runAll(
    focusCommands[viewColumn] ?? 'workbench.action.focusLastEditorGroup',
    'workbench.action.unlockEditorGroup',
    'workbench.action.terminal.moveToEditor',
  );
  if (!(await untilTabs('a terminal to leave the panel', () => terminalTabs().length > count))) {
    docked.delete(terminal); // it stays in sight in the panel, and the next command tries again
    return;
  }
  // A webview takes the focus some time after it was given it. Its group may then have got the terminal.
  if (countInColumn() === countThere) {
    await activate(terminal);
    if (isTerminalTab(vscode.window.tabGroups.activeTabGroup.activeTab))
      await run('moveActiveEditor', { by: 'group', to: 'position', value: viewColumn });
  }
  await runAll('workbench.action.closePanel', 'workbench.action.focusFirstEditorGroup');
}

/**
 * Moves all docked terminals to the panel, which opens. Their programs go on. Resolves to false if none had a tab.
 * focused: gets the focus there. Without it, the first group of editors has the focus afterwards.
 */
export async function undockTerminals(focused: vscode.Terminal | undefined): Promise<boolean> {
  const terminals = vscode.window.terminals.filter((terminal) => docked.delete(terminal) && !disposed.has(terminal));
  if (terminals.length === 0) return false;
  // One may just be opening.
  if (!(await untilTabs('the tab of a lesson’s terminal', () => terminalTabs().length > 0))) {
    for (const terminal of terminals) lost.add(terminal);
    return false;
  }

  // A later command would take the focus from a user who has clicked into the panel meanwhile.
  const focusCommand = focused === undefined ? ['workbench.action.focusFirstEditorGroup'] : [];
  terminals.sort((a, b) => Number(a === focused) - Number(b === focused));
  for (const terminal of terminals) {
    const count = terminalTabs().length;
    if (count === 0) break; // the user has moved or closed them
    await activate(terminal);
    await runAll('workbench.action.terminal.moveToTerminalPanel', ...focusCommand);
    await untilTabs('a terminal to move to the panel', () => terminalTabs().length < count);
  }
  return true;
}

/** VS Code ignores `dispose` of a terminal whose tab has changed groups and has not been in front since. Never rejects. */
export async function closeTerminal(terminal: vscode.Terminal): Promise<void> {
  disposed.add(terminal);
  if (!docked.has(terminal)) return terminal.dispose();
  const count = terminalTabs().length;
  terminal.dispose();
  const isClosed = () => terminal.exitStatus !== undefined || terminalTabs().length < count;
  if (await untilTabs('a terminal to close', isClosed)) return;
  // A tab has only its terminal's name, which a lesson's terminals share.
  const tabs = terminalTabs().filter(({ label }) => label === terminal.name);
  if (tabs.length === 1) await vscode.window.tabGroups.close(tabs, true).then(undefined, () => undefined);
}

/** `show` returns before it has acted. VS Code answers in order, so a command's answer comes after that. */
async function activate(terminal: vscode.Terminal): Promise<void> {
  terminal.show();
  await run('vscode.getEditorLayout');
}
