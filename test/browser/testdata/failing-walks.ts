import path from 'node:path';
import { it } from '../../support/window/fixture.ts';
import { startVsCode } from '../../support/window/walk.ts';

/* fixture.test.ts runs these one by one, and reads what they leave. */

it('steps', async ({ walk }) => {
  const page = await walk.browser.newPage();
  await walk.step('first', () => page.setContent('<p>passed-marker</p>'));
  walk.skipStep('no port');
  await walk.step('second', async () => {
    await page.setContent('<p>failed-marker</p>');
    throw new Error('wrong text');
  });
  await page.close();
  console.log('went on');
});

it('window', async ({ walk }) => {
  const code = await startVsCode(walk, 'w', { settings: { 'drydock.autoStart': 'never' } });
  const page = await code.open(path.join(walk.scratch, 'empty'));
  await page.locator('.monaco-workbench').waitFor();
  console.log(`left behind: ${walk.scratch} ${page.url()}`);
  throw new Error('no step');
});

it('passing', async ({ walk }) => {
  const page = await walk.browser.newPage();
  await walk.step('only', () => page.setContent('<p>fine</p>'));
});
