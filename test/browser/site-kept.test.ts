// @module-tag browser-only
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { webviewWith } from '../../scripts/browser.ts';
import {
  appendLine,
  createVisitor,
  noticeOf,
  runInTerminal,
  type Site,
  startSite,
  untilEditor,
  untilShown,
} from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { agree } from '../support/window/take-lesson.ts';
import { partsOf } from '../support/window/walk.ts';
import { exportAndImport, stateFile } from './site/export-steps.ts';

it('work moves to a second tab, to a download, and back', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);
  const { context, problems } = await createVisitor(browser, site, { locale: 'en-US' });
  const first = await context.newPage();
  const second = await context.newPage();
  await step('a second tab takes over, with the first one’s unsaved text', () => takeOver(first, second, site));

  const problemCount = problems.length; // the first tab could no longer store its files
  await exportAndImport(second, step, scratch, site);
  await step('no request has left the site or failed, and nothing has thrown', async () => {
    // VS Code logs each error that it shows.
    const unexpected = problems.slice(problemCount).filter((text) => !text.includes(`${stateFile}.damaged`));
    assert.deepEqual(unexpected, []);
  });
});

it('the site follows a link, and outlasts a crash and a full quota', async ({ browser, scratch, steps }) => {
  const { step } = steps;
  const site = await startSite(scratch);
  const { context, problems } = await createVisitor(browser, site, { locale: 'ko-KR' });
  let page = await context.newPage();
  await step('a link asks before it opens a step, and nothing else of it counts', async () => {
    const payload = encodeURIComponent(JSON.stringify([['openFile', 'lab:/home/learner/work/kubia-rc.yaml']]));
    await page.goto(`${site.url}?lesson=first-app&step=inside&lang=en&folder=lab:/tmp&payload=${payload}`);
    await untilEditor(page);
    await page.locator('.monaco-dialog-box', { hasText: 'Start at the step' }).waitFor();
    await agree(page);
    await webviewWith(page, 'h1:has-text("kubectl exec")', 120_000);
    await webviewWith(page, '.pod:has-text("kubia"):has-text("Running")');
    await partsOf(page).picture('site-link');
    assert.equal(page.url(), site.url);
    assert.equal(await page.locator('.tab', { hasText: /kubia-rc|Welcome/ }).count(), 0);
  });
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(problems, []),
  );
  const crashAndReturn = async () => {
    await crash(page);
    page = await context.newPage();
    await page.goto(site.url);
    await untilEditor(page);
  };
  const callApp = 'clear; until kubectl exec kubia -- curl -s localhost:8080; do sleep 1; done';
  /** So the tab ends soon after a program has started, however long the steps before have taken. */
  const startProgram = `clear; kubectl exec kubia -- node -e 'console.log("star" + "ted")'`;
  await step('after one crash, the work is there, and the programs start without a question', async () => {
    await runInTerminal(page, callApp, 'hit kubia');
    await runInTerminal(page, startProgram, 'started');
    await runInTerminal(page, 'clear; echo last-words > kept.txt; echo wri""tten', /written.*\$/);
    await crashAndReturn();
    await untilShown(page, '$');
    await runInTerminal(page, callApp, 'hit kubia');
    await runInTerminal(page, 'clear; cat kept.txt', 'last-words');
  });
  await step('after the second in a row, Node.js programs can stay stopped, and Why? says so', async () => {
    await crashAndReturn();
    await page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Leave them stopped' }).click();
    await untilShown(page, '$');
    await runInTerminal(page, 'until kubectl logs kubia | grep drydock:; do sleep 1; done', 'You chose to leave');
    await runInTerminal(page, 'clear; until drydock why | grep "lab has not"; do sleep 1; done', 'has not started');
    await partsOf(page).picture('site-after-crash');
  });
  await step('a full quota is an error, until there is room again', () => fillQuota(page, site));
});

async function takeOver(first: Page, second: Page, site: Site): Promise<void> {
  await first.goto(site.url);
  await untilEditor(first);
  await first.locator('.statusbar-item', { hasText: '3 nodes' }).waitFor();
  await first.locator('.explorer-item', { hasText: 'kubia-rc.yaml' }).dblclick();
  await appendLine(first, '# from-the-first-tab');

  await second.goto(site.url);
  await noticeOf(second, 'open in another tab').waitFor();
  await partsOf(second).picture('site-elsewhere');
  await second.getByRole('button', { name: 'Continue here' }).click();
  await noticeOf(first, 'This tab has stopped').waitFor();
  await first.close();

  await untilEditor(second);
  // A lab starts on use, and this tab may have no editor that uses it.
  await second.locator('.explorer-item', { hasText: 'kubia-service.yaml' }).click();
  await second.locator('.statusbar-item', { hasText: '3 nodes' }).waitFor();
  await second.keyboard.press('Control+Backquote');
  await untilShown(second, 'work $');
  await runInTerminal(second, 'tail -1 kubia-rc.yaml', 'from-the-first-tab');
}

/** Ends the tab's process, as too much memory does. */
async function crash(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  session.send('Page.crash').catch(() => undefined); // it gets no answer
  await crashed;
  await page.close();
}

async function fillQuota(page: Page, site: Site): Promise<void> {
  const { toast, picture } = partsOf(page);
  const session = await page.context().newCDPSession(page);
  const setQuota = (quotaSize: number) =>
    session.send('Storage.overrideQuotaForOrigin', { origin: new URL(site.url).origin, quotaSize });
  await setQuota(1);
  // Chromium looks at the quota only now and then, so this writes until it does.
  await runInTerminal(page, 'clear; echo fil""ling; while true; do date > full.txt; sleep 1; done', 'filling');
  await toast('The browser has no room left').waitFor();
  await picture('site-full');
  await setQuota(1_000_000_000);
  await toast('stored again').waitFor();
  await page.keyboard.press('Control+C');
}
