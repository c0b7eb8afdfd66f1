import * as vscode from 'vscode';
import { isPanelTab, isTerminalTab } from '../../ui/editor-column.ts';
import type { EditorLayout } from './layout-sizes.ts';

/** Reads the groups and their sizes. VS Code answers in order, so it has acted on all earlier requests by then. */
export const getLayout = (): Thenable<EditorLayout> => vscode.commands.executeCommand('vscode.getEditorLayout');

/** Sets the groups and scales their sizes to the editor area. The active group gets the focus. */
export const setLayout = (layout: EditorLayout): Thenable<void> =>
  vscode.commands.executeCommand('vscode.setEditorLayout', layout);

/** Makes the lesson's group the active one. After a click in the lesson, VS Code does so up to 250 ms late. */
export async function focusLesson(): Promise<void> {
  if (vscode.window.tabGroups.activeTabGroup.viewColumn === vscode.ViewColumn.One) return;
  await vscode.commands.executeCommand('workbench.action.focusFirstEditorGroup');
}

/** VS Code activates a new terminal's group even with `preserveFocus`, and the next resize would give it the focus. */
export async function keepLessonActive(openTerminal: () => Promise<void>): Promise<void> {
  const { tabGroups } = vscode.window;
  const wasActive = isPanelTab(tabGroups.activeTabGroup.activeTab, 'lesson');
  const count = vscode.window.terminals.length;
  await openTerminal();
  if (!wasActive || vscode.window.terminals.length === count) return;
  await getLayout();
  if (isTerminalTab(tabGroups.activeTabGroup.activeTab)) await focusLesson();
}
