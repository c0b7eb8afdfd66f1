import * as vscode from 'vscode';
import { areaOf, type EditorLayout } from '../layout/layout-sizes.ts';
import { columnOfPanel, untilTabs } from '../../ui/editor-column.ts';

/** The tab Inside shows its whole diagram from this width on. */
const graphWidthMin = 540;
const pageWidthMin = 340;
/** Each side bar closes if the editor area is narrower than this. The primary one has the files, so it stays longer. */
const sideBars = [
  { close: 'workbench.action.closeAuxiliaryBar', areaWidthMin: 2 * graphWidthMin },
  { close: 'workbench.action.closeSidebar', areaWidthMin: pageWidthMin + graphWidthMin },
] as const;

/** Widens the graph beside the welcome page in a narrow window. Changes nothing unless they are its two columns. */
export async function makeRoomForGraph(): Promise<void> {
  const { executeCommand } = vscode.commands;
  const getLayout = () => executeCommand<EditorLayout>('vscode.getEditorLayout');
  const isBeside = () => columnOfPanel('graph') === vscode.ViewColumn.Two;
  if (!(await untilTabs('the graph beside the welcome page', isBeside))) return;
  let layout = await getLayout();
  if (!isBeside() || layout.orientation !== 0 || layout.groups.length !== 2) return;
  if (vscode.window.tabGroups.all.length !== 2) return;
  for (const { close, areaWidthMin } of sideBars) {
    if (areaOf(layout).width >= areaWidthMin) break;
    await executeCommand(close);
    layout = await getLayout();
  }
  const { width } = areaOf(layout);
  const graph = Math.min(graphWidthMin, width - pageWidthMin);
  if ((layout.groups[1]?.size ?? graph) < graph)
    await executeCommand('vscode.setEditorLayout', { ...layout, groups: [{ size: width - graph }, { size: graph }] });
}
