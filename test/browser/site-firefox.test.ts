// @module-tag browser-only
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import path from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { webviewWith } from '../../scripts/browser.ts';
import { findFirefox, fitsDriver, launchFirefox } from '../support/site/firefox.ts';
import {
  beginFirstLesson,
  finishFirstLesson,
  listFirstPods,
  openTab,
  startFirstApp,
} from '../support/site/first-visit.ts';
import { createVisitor, logFileRace, startSite, untilEditor } from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { screens } from '../support/window/walk.ts';

/** For a screenshot, Playwright adds the style `body {}` to each frame. The panels' policies refuse it. */
const screenshotStyleHash = hash('sha256', 'body {}', 'base64');

/**
 * VS Code cancels a delayed call by rejecting its promise, such as the focus of a panel that is closed. It marks the
 * event `unhandledrejection` as handled, but Firefox's driver reports it all the same.
 */
const cancellation = /^uncaught: Canceled: Canceled\b/;

/** Firefox's driver reports an error that is logged only as the word `Error`. */
const spellOutErrors = `{
  const { error } = console;
  console.error = (...parts) => error(...parts.map((part) => (part?.stack ? part.message + ' ' + part.stack : part)));
}`;

const inFirefox = it.extend<{ browser: Browser }>({
  async browser({ scratch, skip }, use) {
    const program = findFirefox() ?? skip('there is no Firefox: name one in FIREFOX');
    skip(!fitsDriver(program), 'this Firefox is too old for Playwright: site-web-driver tests it');
    const browser = await launchFirefox(program, scratch);
    console.log(`    Firefox ${browser.version()}`);
    await use(browser);
    await browser.close();
  },
});

inFirefox('a learner takes the first minute and a lesson in Firefox', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);
  const { context, problems, files } = await createVisitor(browser, site, { locale: 'ko-KR' });
  await context.addInitScript(spellOutErrors);
  const page = await context.newPage();

  await step('the welcome page’s button starts an app', async () => {
    await startFirstApp(page, site);
    await picture(page, 'firefox-first-app');
  });
  await step('no panel waits for a service worker of VS Code, which Firefox may never give it', async () => {
    const scopes = await page.evaluate<string[]>(
      'navigator.serviceWorker.getRegistrations().then((all) => all.map(({ scope }) => scope))',
    );
    const others = scopes.filter((scope) => scope !== site.url && scope !== `${site.url}page/`);
    assert.deepEqual(others, []);
  });
  await step('the app’s page opens in another tab', async () => {
    const welcome = await webviewWith(page, 'button.start');
    const app = await openTab(page, () => welcome.getByRole('button', { name: '내 앱 열기' }).click());
    await app
      .getByText(/hello-\w+-\w+/)
      .first()
      .waitFor();
    assert.ok(app.url().startsWith(`${site.url}page/`), app.url());
    await picture(app, 'firefox-page');
    await app.close();
  });
  await step('kubectl answers in the terminal', () => listFirstPods(page));
  await step('a whole lesson with a Node.js program in a pod is taken', async () => {
    await finishFirstLesson(await beginFirstLesson(page));
    await picture(page, 'firefox-lesson');
  });
  await step('a reload keeps the progress and the pods', async () => {
    page.once('dialog', (dialog) => dialog.accept());
    await page.reload();
    await untilEditor(page);
    await webviewWith(page, '.lesson-summary, h1:has-text("돌아보기")');
    await webviewWith(page, '.pod:has-text("typo"):has-text("Running")');
    await picture(page, 'firefox-reloaded');
  });
  await step('no request has left the site or failed, and nothing has thrown', async () => {
    assert.ok(files.has('index.html'), 'the driver reports requests');
    const isKnown = (text: string) =>
      text.includes(screenshotStyleHash) || cancellation.test(text) || logFileRace.test(text);
    assert.deepEqual(
      problems.filter((text) => !isKnown(text)),
      [],
    );
  });
});

/** To hide the caret, Playwright would add a style, which the page's policy refuses in Firefox. */
const picture = (page: Page, name: string) =>
  page.screenshot({ path: path.join(screens, `${name}.png`), caret: 'initial' });
