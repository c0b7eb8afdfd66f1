import * as vscode from 'vscode';
import { closeBars, commandsToOpen, noteWelcomeBars, takeWelcomeBars } from '../layout/bars.ts';
import { getLayout } from '../layout/editor-layout.ts';
import { areaOf } from '../layout/layout-sizes.ts';
import { columnOfPanel, untilTabs } from '../../ui/editor-column.ts';
import { runAll } from '../../ui/run-all.ts';

/** The tab Inside shows its whole diagram from this width on. */
const graphWidthMin = 540;
const pageWidthMin = 340;
/** Each side bar closes if the editor area is narrower than this. The primary one has the files, so it stays longer. */
const sideBars = [
  ['secondary', 2 * graphWidthMin],
  ['primary', pageWidthMin + graphWidthMin],
] as const;

/** Widens the graph beside the welcome page in a narrow window. Changes nothing unless they are its two columns. */
export async function makeRoomForGraph(state: vscode.Memento): Promise<void> {
  const { executeCommand } = vscode.commands;
  const isBeside = () => columnOfPanel('graph') === vscode.ViewColumn.Two;
  if (!(await untilTabs('the graph beside the welcome page', isBeside))) return;
  const before = await getLayout();
  if (!isBeside() || before.orientation !== 0 || before.groups.length !== 2) return;
  if (vscode.window.tabGroups.all.length !== 2) return;
  const { closed, layout } = await closeBars(sideBars);
  await noteWelcomeBars(state, closed);
  const { width } = areaOf(layout);
  const graph = Math.min(graphWidthMin, width - pageWidthMin);
  if ((layout.groups[1]?.size ?? graph) < graph)
    await executeCommand('vscode.setEditorLayout', { ...layout, groups: [{ size: width - graph }, { size: graph }] });
}

/** Opens the side bars that `makeRoomForGraph` has closed, unless a lesson has taken that duty over. */
export async function reopenSideBars(state: vscode.Memento): Promise<void> {
  const closed = await takeWelcomeBars(state);
  if (closed.length > 0) await runAll(...closed.flatMap(commandsToOpen), 'workbench.action.focusActiveEditorGroup');
}
