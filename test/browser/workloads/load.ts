import assert from 'node:assert/strict';
import { inKorean } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { chooseInMenu, partsOf } from '../../support/window/walk.ts';
import { runTool } from './run-tool.ts';

/** Sends load to the tree's Service hello, first with a wrong path. */
export async function sendLoad(window: UserWindow): Promise<void> {
  const { page, step } = window;
  const { picture, row, toast } = partsOf(page);
  const listPods = (): Promise<string> => runTool(window, ['kubectl', 'get', 'pods', '-o', 'name']);
  const pods = await listPods();
  const answer = async (prompt: string, text: string) => {
    await page.locator('.quick-input-message', { hasText: inKorean(prompt) }).waitFor();
    await page.keyboard.type(text);
    await picture('load-0-question');
    await page.keyboard.press('Enter');
  };
  const startLoad = async (target: string, rate: string) => {
    await row(/^Pods\s*2/).waitFor(); // the last load's pod would change the tree under the menu
    await chooseInMenu(page, row(/^hello.*ClusterIP/), 'Start or Stop Load');
    await answer('The path to request', target);
    await answer('Requests per second', rate);
  };
  const counter = page.locator('.statusbar-item[id*="drydock.load."]', { hasText: 'hello:' });

  await step('a 404 is counted and explained, and the warning stops the load', async () => {
    await startLoad('/none', '20');
    await counter.filter({ hasText: /성공 0, 실패 \d\d/ }).waitFor();
    await picture('load-1-failing');
    await toast(inKorean('HTTP 404, there is nothing at this path'))
      .getByRole('button', { name: inKorean('Stop') })
      .click();
    await counter.waitFor({ state: 'detached' });
  });
  await step('the defaults succeed, and a click on the counter stops the load', async () => {
    await startLoad('', '');
    await counter.filter({ hasText: /성공 \d{3,}, 실패 0/ }).waitFor();
    await counter.hover();
    await page.locator('.monaco-hover', { hasText: 'http://hello/' }).waitFor();
    await picture('load-2-succeeding');
    await counter.click();
    await counter.waitFor({ state: 'detached' });
    assert.equal(await listPods(), pods);
  });
}
