import * as vscode from 'vscode';
import type { Clock } from '../../../../platform/index.ts';
import { isDocked, scrollToWork } from '../../views/terminal/terminal-dock.ts';
import { getLayout, setLayout } from './editor-layout.ts';
import { terminalPxOf, withTerminalPx } from './layout-sizes.ts';

/** Enough for a few frames. No API tells when a terminal has been drawn. */
const drawingMs = 150;
/** At least one row, in any usual font. */
const nudgePx = 32;

/** Scrolls a lesson's terminals to their prompts, or to the output that the step is about. Call this after showing or resizing one. */
export function showPrompts(clock: Clock): void {
  // The step's own height may follow, and a busy window draws late.
  for (const delayMs of [drawingMs, 4 * drawingMs])
    clock.schedule(delayMs, () => vscode.window.terminals.filter(isDocked).forEach(scrollToWork));
}

/**
 * Like `showPrompts`, for a terminal that a reading or another tab has hidden. It keeps the scroll range of its hidden
 * size until it is resized in view. It would stay scrolled up, and refuse to scroll down.
 */
export async function showPromptsAfterHiding(clock: Clock): Promise<void> {
  if (terminalPxOf(await getLayout()) === undefined) return;
  await clock.sleep(drawingMs);
  const layout = await getLayout();
  const px = terminalPxOf(layout);
  if (px === undefined) return;

  await Promise.all([setLayout(withTerminalPx(layout, px + nudgePx)), setLayout(layout)]);
  showPrompts(clock);
}
