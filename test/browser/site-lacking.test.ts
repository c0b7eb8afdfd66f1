// @module-tag browser-only
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from 'playwright-core';
import { beginFirstLesson, listFirstPods, startFirstApp } from '../support/site/first-visit.ts';
import { createVisitor, noticeOf, type Site, startSite, untilEditor } from '../support/site/site-tab.ts';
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
  await step('a browser that can’t run the lab is told why', () => visitWithoutFeatures(browser, site));
  await step('a phone is offered the handbook, whose lesson links to its lab', () => visitByPhone(browser, site));
  await step('index.html as a file says that it needs a server', async () => {
    const page = await browser.newPage({ locale: 'en-US' });
    await page.goto(pathToFileURL(path.join(site.folder, 'index.html')).href);
    await page.getByText('needs an address that begins with https://').waitFor();
    await page.close();
  });
});

async function visitWithoutFeatures(browser: Browser, site: Site): Promise<void> {
  const cases = {
    'begins with https://': `Object.defineProperty(window, 'isSecureContext', { value: false })`,
    'This browser lacks something': 'delete Navigator.prototype.locks',
  };
  for (const [text, script] of Object.entries(cases)) {
    const { context } = await createVisitor(browser, site, { locale: 'de-DE' });
    await context.addInitScript(script);
    const page = await context.newPage();
    await page.goto(site.url);
    await noticeOf(page, text).waitFor();
    await context.close();
  }
}

async function visitByPhone(browser: Browser, site: Site): Promise<void> {
  const screen = { width: 390, height: 844 };
  const phone = { locale: 'ko-KR', viewport: screen, screen, isMobile: true, hasTouch: true };
  const { context, files } = await createVisitor(browser, site, phone);
  const page = await context.newPage();
  await page.goto(`${site.url}?lesson=pods`);
  await noticeOf(page, '휴대전화에서는').waitFor();
  await partsOf(page).picture('site-phone');
  await page.getByRole('link', { name: '핸드북 읽기' }).click({ noWaitAfter: true });
  // The document is too large for the snapshots of a trace, so its text is read from the disk.
  await page.waitForURL(`${site.url}handbook-ko.html#pods/`, { waitUntil: 'commit' });
  const handbook = readFileSync(path.join(site.folder, 'handbook-ko.html'), 'utf8');
  assert.equal(
    /<article id="pods\/">.*?class="to-lab"><a href="([^"]*)"/s.exec(handbook)?.[1],
    './?lesson=pods&amp;lang=ko',
  );
  assert.ok(![...files].some((file) => file.startsWith('vscode-')), 'the phone has loaded the editor');
  await context.close();
}
