import * as vscode from 'vscode';

/**
 * Finds a column for a text: the first group without a panel, or else a second column. A third would be too narrow.
 * So if all groups show panels, the text covers one. It covers the graph only if the others show a lesson.
 */
export function editorColumn(): vscode.ViewColumn {
  const { activeTabGroup, all } = vscode.window.tabGroups;
  if (!showsPanel(activeTabGroup)) return vscode.ViewColumn.Active;
  if (all.length === 1) return vscode.ViewColumn.Beside;
  const free = all.filter((group) => !showsPanel(group, 'drydock.lesson'));
  const best = free.find((group) => !showsPanel(group)) ?? free.find((group) => !showsPanel(group, 'drydock.graph'));
  return (best ?? free[0] ?? activeTabGroup).viewColumn;
}

/** Finds a column for a lesson: beside the graph if that is in sight, and otherwise beside the user's editor. */
export function lessonColumn(): vscode.ViewColumn {
  return (graphColumn() ?? vscode.ViewColumn.One) === vscode.ViewColumn.One
    ? vscode.ViewColumn.Beside
    : vscode.ViewColumn.One;
}

/** The column for what has to be seen together with a lesson in this one. */
export const columnBeside = (column: vscode.ViewColumn | undefined): vscode.ViewColumn =>
  column === vscode.ViewColumn.One ? vscode.ViewColumn.Two : vscode.ViewColumn.One;

/** Finds a column for dashboards: that of the graph, so that a lesson stays in sight, or else beside the user's editor. */
export function dashboardColumn(): vscode.ViewColumn {
  const isEmpty = vscode.window.tabGroups.activeTabGroup.tabs.length === 0;
  return graphColumn() ?? (isEmpty ? vscode.ViewColumn.Active : vscode.ViewColumn.Beside);
}

const graphColumn = (): vscode.ViewColumn | undefined =>
  vscode.window.tabGroups.all.find((group) => showsPanel(group, 'drydock.graph'))?.viewColumn;

/** Without a viewType, any panel counts. VS Code puts a prefix before it. */
const showsPanel = ({ activeTab }: vscode.TabGroup, viewType = ''): boolean =>
  activeTab?.input instanceof vscode.TabInputWebview && activeTab.input.viewType.endsWith(viewType);
