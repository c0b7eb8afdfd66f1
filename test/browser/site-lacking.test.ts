// @module-tag browser-only
import assert from 'node:assert/strict';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { beginFirstLesson, listFirstPods, startFirstApp } from '../support/site/first-visit.ts';
import { createVisitor, noticeOf, startSite, untilEditor } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf } from '../support/window/walk.ts';

it('the site refuses only a browser that can’t take lessons', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);

  await step('without service workers and WebAssembly, a lesson runs, and only a lab’s page is refused', async () => {
    const { context } = await createVisitor(browser, site, { locale: 'ko-KR' });
    await context.addInitScript('delete Navigator.prototype.serviceWorker; delete window.WebAssembly');
    const page = await context.newPage();
    const welcome = await startFirstApp(page, site);
    await welcome.getByRole('button', { name: '내 앱 열기' }).click();
    await noticeOf(page, '서비스 워커').waitFor();
    await partsOf(page).picture('site-no-pages');
    await page.getByRole('button', { name: t('Close'), exact: true }).click();
    await untilEditor(page);
    await listFirstPods(page);
    await beginFirstLesson(page);
    assert.equal(context.pages().length, 1);
    await context.close();
  });
  await step('an old Firefox is told the versions, and that it has nothing to export', async () => {
    const { context, problems, files } = await createVisitor(browser, site, { locale: 'ko-KR' });
    await context.addInitScript('CSS.supports = () => false');
    const page = await context.newPage();
    await page.goto(site.url);
    await noticeOf(page, 'Chrome 120, Edge 120, Firefox 122, Safari 17').waitFor();
    assert.deepEqual(
      [...files].filter((file) => file.endsWith('.js')),
      [],
    );
    await page.getByRole('button', { name: t('Export my stored work') }).click();
    await page.getByText(t('This browser has no stored work.')).last().waitFor();
    assert.deepEqual(problems, []);
  });
  await step('index.html as a file says that it needs a server', async () => {
    const page = await browser.newPage({ locale: 'en-US' });
    await page.goto(pathToFileURL(path.join(site.folder, 'index.html')).href);
    await page.getByText('needs an address that begins with https://').waitFor();
    await page.close();
  });
});
