// @module-tag browser-only
import path from 'node:path';
import { createVisitor, openTerminal, runInTerminal, startSite, untilEditor } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { trialSteps, weakShopFiles } from './trial-steps.ts';

it('Run a Trial takes a weak app to a pass on the site', async ({ browser, scratch, steps: { step } }) => {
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
  await trialSteps(page, step, 'site-trial');
});
