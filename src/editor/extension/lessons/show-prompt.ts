import * as vscode from 'vscode';
import type { Clock } from '../../../platform/index.ts';
import { getLayout, setLayout } from './editor-layout.ts';
import { terminalPxOf, withTerminalPx } from './layout-sizes.ts';

/** Enough for a few frames. No API tells when a terminal has been drawn. */
const drawingMs = 150;
/** At least one row, in any usual font. */
const nudgePx = 32;

/**
 * Scrolls a lesson's terminal to its prompt after a reading. VS Code stretches a hidden terminal to the full height, and
 * keeps that scroll range until it is resized in view. It would stay scrolled up, and refuse to scroll down.
 */
export async function showPromptAfterReading(clock: Clock): Promise<void> {
  if (terminalPxOf(await getLayout()) === undefined) return;
  await clock.sleep(drawingMs);
  const layout = await getLayout();
  const px = terminalPxOf(layout);
  if (px === undefined) return;

  await Promise.all([setLayout(withTerminalPx(layout, px + nudgePx)), setLayout(layout)]);
  // The step's own height may follow, and a busy window draws late.
  for (const delayMs of [drawingMs, 4 * drawingMs])
    clock.schedule(delayMs, () => void vscode.commands.executeCommand('workbench.action.terminal.scrollToBottom'));
}
