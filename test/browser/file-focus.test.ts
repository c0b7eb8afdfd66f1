import path from 'node:path';
import type { Frame } from 'playwright-core';
import { closeWelcome } from '../../scripts/browser.ts';
import { until } from '../../scripts/lesson/until.ts';
import { addPanesLesson } from './layout-by-step.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { startVsCode, waitMsMax } from '../support/window/walk.ts';

/** A learner on a slow laptop opens a lesson's file, for which the rows are resized. */
it('a lesson’s file gets the focus', async ({ walk }) => {
  const code = await startVsCode(walk, 'focus');
  const workspace = path.join(walk.scratch, 'focus-work');
  const title = addPanesLesson(workspace);
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await closeWelcome(page);
  const height = async () => (await page.locator('.editor-group-container').nth(1).boundingBox())?.height ?? 0;
  const lesson = await openLesson(page, title);
  await goOn(lesson);
  await lesson.locator('.option').first().click();
  await goOn(lesson);
  const link = lesson.locator('main button, main .link').filter({ hasText: 'Dockerfile' }).first();
  const editor = page.locator('.monaco-editor.focused[data-uri$="/Dockerfile"]');
  await walk.step('a file gets the focus, also if VS Code hears late of the click in the lesson', async () => {
    await terminalOf(page).prompt();
    const before = await height();
    await reportFocusLate(lesson);
    await link.click();
    await until(
      () => 'the editor gets no more height',
      async () => (await height()) > before,
    );
    await editor.waitFor();
  });
  await walk.step('Ctrl+S saves that file, if VS Code hears of the click within half a second', async () => {
    await reportFocusLate(lesson, 500);
    await link.click();
    await editor.waitFor();
    await page.keyboard.type('# mine');
    await page.locator('.tab.dirty', { hasText: 'Dockerfile' }).waitFor();
    await page.keyboard.press('ControlOrMeta+S');
    await page.locator('.tab:not(.dirty)', { hasText: 'Dockerfile' }).waitFor({ timeout: 20_000 });
  });
});

/**
 * A webview polls for the focus. This gives it the focus, and holds its report back until it has lost it again, but at
 * most so long after the next click.
 */
async function reportFocusLate(lesson: Frame, delayMsMax = waitMsMax): Promise<void> {
  const host = lesson.parentFrame() as Frame;
  await terminalOf(lesson.page()).focus();
  await host.evaluate('new Promise((done) => setTimeout(done, 300))'); // after its next poll
  await host.evaluate(`{
    window.isReportHeld = false;
    const { prototype } = MessagePort;
    const { postMessage } = prototype;
    prototype.postMessage = function (...args) {
      if (args[0].channel !== 'did-focus') return postMessage.apply(this, args);
      prototype.postMessage = postMessage;
      window.isReportHeld = true;
      const { contentWindow } = document.querySelector('#active-frame');
      new Promise((release) => {
        contentWindow.addEventListener('blur', release);
        contentWindow.addEventListener('click', () => setTimeout(release, ${delayMsMax}), true);
      }).then(() => postMessage.apply(this, args));
    };
  }`);
  await lesson.locator('h1').click();
  await until(
    () => 'the webview reports no focus',
    () => host.evaluate('window.isReportHeld === true'),
  );
}
