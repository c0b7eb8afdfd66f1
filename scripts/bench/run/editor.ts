import type { Page } from 'playwright-core';
import { openFile, runCommand, webviewWith } from '../../browser.ts';
import type { Project } from './project.ts';
import type { Watcher } from './watchers.ts';

/** Turns on *Run on Save* in a window that has the project's folder, and opens the file that is saved. */
export async function startRunOnSave(page: Page, { apps: [app] }: Project): Promise<Watcher> {
  await openFile(page, 'server.js', `${app}/server.js`);
  await runCommand(page, 'Drydock: Run on Save');
  await page.locator('.quick-input-widget .monaco-list-row', { hasText: 'k8s' }).first().waitFor();
  await page.keyboard.press('Enter'); // takes the only source
  return {
    async edit(source) {
      await page.locator('.monaco-editor[data-uri$="server.js"] .view-lines').click();
      await page.keyboard.press('ControlOrMeta+A');
      await page.keyboard.insertText(source);
      return () => page.keyboard.press('ControlOrMeta+S');
    },
    stop: async () => undefined, // it follows only this window's saves, and ends with VS Code
  };
}

/** Waits for the graph that the first run opens, and closes it. */
export async function closeGraph(page: Page): Promise<void> {
  const tab = page.locator('.tab', { hasText: 'Cluster Graph' });
  await tab.click({ button: 'middle' });
  await tab.waitFor({ state: 'detached' });
}

/** Opens the graph beside the saved file, as a first run does. */
export async function openGraph(page: Page): Promise<void> {
  await runCommand(page, 'Drydock: Run in the Lab');
  await webviewWith(page, '.summary');
}
