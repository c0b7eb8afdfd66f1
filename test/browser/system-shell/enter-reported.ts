import type { Page } from 'playwright-core';
import { terminalOf } from '../../support/window/terminal-parts.ts';

/**
 * Enters a line in a system shell, and lets it run only after VS Code has seen it start. A shell's reports pass through
 * the window, so on a busy machine a request could come long before them. The lesson would then take it for one from
 * outside VS Code, or for one of the command before.
 */
export async function enterReported(page: Page, line: string): Promise<void> {
  const terminal = terminalOf(page);
  await terminal.shows(/[$#]$/);
  await terminal.enter(`read -p go?; ${line}`);
  await terminal.shows(/\ngo\?$/);
  await page.keyboard.press('Enter');
}
