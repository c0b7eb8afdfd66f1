import * as vscode from 'vscode';
import { getLayout } from './editor-layout.ts';
import { areaOf, type EditorLayout } from './layout-sizes.ts';

/** The parts around the editor area. None of these commands writes a setting. */
export const bars = {
  panel: { close: 'workbench.action.closePanel', toggle: 'workbench.action.togglePanel' },
  secondary: { close: 'workbench.action.closeAuxiliaryBar', toggle: 'workbench.action.toggleAuxiliaryBar' },
  primary: { close: 'workbench.action.closeSidebar', toggle: 'workbench.action.toggleSidebarVisibility' },
} as const;
export type Bar = keyof typeof bars;

/** The bars that were open, and the editors without them. */
export interface ClosedBars {
  readonly closed: readonly Bar[];
  readonly layout: EditorLayout;
}

/**
 * Closes these bars in turn, until the editor area has the width that the next one names. No API tells which are open,
 * but the area grows when one closes.
 */
export async function closeBars(wanted: readonly (readonly [Bar, widthMin: number])[]): Promise<ClosedBars> {
  const closed: Bar[] = [];
  let layout = await getLayout();
  for (const [bar, widthMin] of wanted) {
    const before = areaOf(layout);
    if (before.width >= widthMin) break;
    await vscode.commands.executeCommand(bars[bar].close);
    layout = await getLayout();
    const after = areaOf(layout);
    if (after.width > before.width || after.height > before.height) closed.push(bar);
  }
  return { closed, layout };
}

/** VS Code has only a toggle, and the learner may have opened the bar. */
export const commandsToOpen = (bar: Bar): readonly string[] => [bars[bar].close, bars[bar].toggle];

const welcomeBarsKey = 'drydock.barsClosedForWelcome';

/** Remembers, also across a reload, that the welcome page has closed these bars. */
export function noteWelcomeBars(state: vscode.Memento, closed: readonly Bar[]): Thenable<void> {
  return state.update(welcomeBarsKey, [...new Set([...(state.get<Bar[]>(welcomeBarsKey) ?? []), ...closed])]);
}

/** The bars that the welcome page has closed. The caller now has to open them. */
export async function takeWelcomeBars(state: vscode.Memento): Promise<readonly Bar[]> {
  const closed = state.get<Bar[]>(welcomeBarsKey) ?? [];
  if (closed.length > 0) await state.update(welcomeBarsKey, undefined);
  return closed;
}
