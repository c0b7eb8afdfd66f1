// @module-tag browser-only
import path from 'node:path';
import { expect } from 'vitest';
import {
  createVisitor,
  focusFirstGroup,
  openTerminal,
  runInTerminal,
  startSite,
  untilEditor,
} from '../support/site/site-tab.ts';
import { outputOf } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { waitMsMax } from '../support/window/walk.ts';
import { findAndFix, weakShopFiles } from './trial-steps.ts';

it('Run a Trial finds and fixes a weakness on the site, in a lab of its own', async ({
  browser,
  scratch,
  steps: { step },
}) => {
  const site = await startSite(scratch);
  const { context } = await createVisitor(browser, site, { locale: 'ko-KR', viewport: { width: 1366, height: 650 } });
  const page = await context.newPage();
  await page.goto(site.url);
  await untilEditor(page);
  await openTerminal(page);
  for (const [name, text] of Object.entries(weakShopFiles)) {
    const write = `mkdir -p ${path.posix.dirname(name)}; echo ${btoa(text)} | base64 -d > ${name}`;
    await runInTerminal(page, `${write}; clear; echo wrote ${name} $((1))`, `wrote ${name} 1`);
  }
  await focusFirstGroup(page);
  await page.keyboard.press('ControlOrMeta+J'); // the picture needs the terminal's room
  await findAndFix(page, step, 'site-trial', 'work');

  const countPrograms = async (): Promise<number> => {
    const names = await Promise.all(page.workers().map((worker) => worker.evaluate('self.name').catch(() => 'gone')));
    return names.filter((name) => String(name).endsWith('node-worker.js')).length;
  };
  await step('it leaves no program behind, and nothing in the user’s lab', async () => {
    await expect.poll(countPrograms, { timeout: waitMsMax }).toBe(0);
    await page.locator('.tab', { hasText: 'app.yaml' }).click();
    await page.keyboard.press('ControlOrMeta+J');
    expect(await outputOf(page, 'kubectl get deployments,services -o name')).toBe('service/kubernetes');
  });
  await step('the programs of drydock trial end after kill -9', async () => {
    await runInTerminal(page, 'clear; drydock trial k8s > /dev/null 2>&1 & echo started $((1))', 'started 1');
    await expect.poll(countPrograms, { timeout: 3 * waitMsMax }).toBeGreaterThan(0);
    await runInTerminal(page, 'kill -9 $!; echo killed $((1))', 'killed 1');
    await expect.poll(countPrograms, { timeout: waitMsMax }).toBe(0);
  });
});
