import type { Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { overlapInLessons } from './windows/lesson-races.ts';
import { reloadViews } from './windows/reload.ts';
import { shareLab } from './windows/two-windows.ts';

it('a user works in two windows, and reloads them', async ({ walk }) => {
  const window = await openWindow(walk);
  await shareLab(window);
  await reloadViews(window);

  await clearWindow(window);
  await startCourseOver(window.page);
  await window.page.setViewportSize(laptop);
  await overlapInLessons(window);
});

async function startCourseOver(page: Page): Promise<void> {
  await runCommand(page, 'Drydock: Open Course Map');
  const map = await webviewWith(page, '[role=searchbox]');
  await map.locator('nav button', { hasText: 'What I have done' }).click();
  await map.getByText('Start the course over…').click();
  await page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Start over' }).click();
  await map.getByText('What you do in a lesson is listed here').waitFor();
}
