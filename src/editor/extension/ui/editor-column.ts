import * as vscode from 'vscode';
import { Emitter, type Listen } from '../../../base/index.ts';

/** How long VS Code may take to report a change of its tabs. */
const tabsMsMax = 2000;
/** A text covers any other panel before these. A trial is last, because its findings are read beside their lines. */
const panelsCoveredLast = ['graph', 'trial'];

/**
 * Finds a column for a text: the first group without a panel or a terminal, or else a second column. A third would be
 * too narrow. So if all groups show panels, the text covers one. It never covers a lesson or a terminal.
 */
export function editorColumn(): vscode.ViewColumn {
  const { activeTabGroup, all } = vscode.window.tabGroups;
  if (!showsPanel(activeTabGroup) && !showsTerminal(activeTabGroup)) return vscode.ViewColumn.Active;
  const free = all.filter((group) => !showsPanel(group, 'lesson') && !showsTerminal(group));
  if (all.length === 1 || free.length === 0) return vscode.ViewColumn.Beside;
  const costOf = (group: vscode.TabGroup): number =>
    showsPanel(group) ? 2 + panelsCoveredLast.findIndex((name) => showsPanel(group, name)) : 0;
  const [best = activeTabGroup] = free.toSorted((one, other) => costOf(one) - costOf(other));
  return best.viewColumn;
}

/** The column that shows this text already, or else `editorColumn`. */
export const columnForText = (uri: vscode.Uri): vscode.ViewColumn =>
  vscode.window.visibleTextEditors.find(({ document }) => document.uri.toString() === uri.toString())?.viewColumn ??
  editorColumn();

/** Shows a document in a column that has no panel, if there is one. */
export async function showDocument(document: vscode.TextDocument, selection?: vscode.Range): Promise<void> {
  await vscode.window.showTextDocument(document, {
    viewColumn: editorColumn(),
    ...(selection === undefined ? {} : { selection }),
  });
}

/** The first column, unless a text there would cover a lesson or the graph. */
export const firstTextColumn = (): vscode.ViewColumn =>
  ['lesson', 'graph'].map(columnInSight).includes(vscode.ViewColumn.One) ? editorColumn() : vscode.ViewColumn.One;

/** The active column, unless a page there would cover a lesson or its terminal. */
export const readingColumn = (): vscode.ViewColumn =>
  columnInSight('lesson') === undefined ? vscode.ViewColumn.Active : editorColumn();

/** The column for what has to be seen together with a lesson in this one. */
export const columnBeside = (column: vscode.ViewColumn | undefined): vscode.ViewColumn =>
  column === vscode.ViewColumn.One ? vscode.ViewColumn.Two : vscode.ViewColumn.One;

/** Finds a column for dashboards: that of the graph, so that a lesson stays in sight, or else beside the user's editor. */
export function dashboardColumn(): vscode.ViewColumn {
  if (columnInSight('lesson') !== undefined) return columnInSight('graph') ?? editorColumn();
  const isEmpty = vscode.window.tabGroups.activeTabGroup.tabs.length === 0;
  return columnInSight('graph') ?? (isEmpty ? vscode.ViewColumn.Active : vscode.ViewColumn.Beside);
}

/** Where the tab of one of our panels is, in sight or not. */
export const columnOfPanel = (name: string): vscode.ViewColumn | undefined =>
  vscode.window.tabGroups.all.find(({ tabs }) => tabs.some((tab) => isPanelTab(tab, name)))?.viewColumn;

/** The tabs of one of our panels. */
export const tabsOfPanel = (name: string): readonly vscode.Tab[] =>
  vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs).filter((tab) => isPanelTab(tab, name));

/** True for the tab of our panel with this name. Without a name, any webview counts. VS Code adds a prefix to its type. */
export const isPanelTab = (tab: vscode.Tab | undefined, name?: string): boolean =>
  tab?.input instanceof vscode.TabInputWebview &&
  (name === undefined || tab.input.viewType.endsWith(`drydock.${name}`));

/** True for a terminal in the editor area. */
export const isTerminalTab = (tab: vscode.Tab | undefined): boolean => tab?.input instanceof vscode.TabInputTerminal;

const timeouts = new Emitter<string>();

/** Fires with a line for the log when `untilTabs` has timed out. */
export const onTabsTimeout: Listen<string> = timeouts.event;

/** Resolves to true when the tabs are as `holds` wants them, and to false after two seconds. awaited: for the log. */
export async function untilTabs(awaited: string, holds: () => boolean): Promise<boolean> {
  await watchTabs(holds);
  if (holds()) return true;

  // A busy window may have its report on the way. VS Code answers in order, so it comes before this answer.
  await vscode.commands.executeCommand('vscode.getEditorLayout');
  if (holds()) return true;
  timeouts.fire(`Timed out after ${tabsMsMax} ms while waiting for ${awaited}`);
  return false;
}

function watchTabs(holds: () => boolean): Promise<void> {
  const { tabGroups } = vscode.window;
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      for (const listener of listeners) listener.dispose();
      resolve();
    };
    const look = () => holds() && end();
    const timer = setTimeout(end, tabsMsMax);
    const listeners = [tabGroups.onDidChangeTabs(look), tabGroups.onDidChangeTabGroups(look)];
    look();
  });
}

const columnInSight = (name: string): vscode.ViewColumn | undefined =>
  vscode.window.tabGroups.all.find((group) => showsPanel(group, name))?.viewColumn;

const showsPanel = ({ activeTab }: vscode.TabGroup, name?: string): boolean => isPanelTab(activeTab, name);

const showsTerminal = ({ activeTab }: vscode.TabGroup): boolean => isTerminalTab(activeTab);
