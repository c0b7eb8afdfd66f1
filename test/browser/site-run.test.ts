// @module-tag browser-only
import path from 'node:path';
import { createVisitor, openTerminal, runInTerminal, startSite, untilEditor } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { boardFiles, runSteps } from './run-steps.ts';

it('Run in the Lab takes a project to a running app on the site', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);
  const { context } = await createVisitor(browser, site, { locale: 'ko-KR', viewport: { width: 1366, height: 650 } });
  const page = await context.newPage();
  await page.goto(site.url);
  await untilEditor(page);
  await openTerminal(page);
  for (const [name, text] of Object.entries(boardFiles)) {
    const write = `mkdir -p ${path.posix.dirname(name)}; echo ${btoa(text)} | base64 -d > ${name}`;
    await runInTerminal(page, `${write}; clear; echo wrote ${name} $((1))`, `wrote ${name} 1`);
  }
  await runSteps(page, step, 'site-run');
});
