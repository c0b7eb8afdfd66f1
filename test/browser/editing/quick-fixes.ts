import type { Page } from 'playwright-core';

/**
 * Opens the list of fixes for the editor's next problem. The cursor must be on a line without one.
 *
 * The light bulb of the cursor's last place stays until VS Code has searched again, so this waits for it to go. Then
 * it clicks the new bulb, which has its fixes already. Ctrl+. would ask for them again, and VS Code cancels that
 * request half a second after a search of its own has begun.
 */
export async function listFixesOfNextProblem(page: Page): Promise<void> {
  const bulb = page.locator('[class*=codicon-gutter-lightbulb], .lightBulbWidget').filter({ visible: true }).first();
  await bulb.waitFor({ state: 'hidden' });
  await page.keyboard.press('Alt+F8');
  await bulb.click();
}
