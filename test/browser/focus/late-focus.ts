import type { Frame } from 'playwright-core';
import { until } from '../../../scripts/lesson/until.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import { type Step, waitMsMax } from '../../support/window/walk.ts';

/** A learner on a slow laptop opens a lesson's Dockerfile, for which the rows are resized. The graph is in front. */
export async function openFileSlowly(lesson: Frame, step: Step): Promise<void> {
  const page = lesson.page();
  const height = async () => (await page.locator('.editor-group-container').nth(1).boundingBox())?.height ?? 0;
  const link = lesson.locator('main button, main .link').filter({ hasText: 'Dockerfile' }).first();
  const editor = page.locator('.monaco-editor.focused[data-uri$="/Dockerfile"]');
  await step('a file gets the focus, also if VS Code hears late of the click in the lesson', async () => {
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
  await step('Ctrl+S saves that file, if VS Code hears of the click within half a second', async () => {
    await reportFocusLate(lesson, 500);
    await link.click();
    await editor.waitFor();
    await page.keyboard.type('# mine');
    await page.locator('.tab.dirty', { hasText: 'Dockerfile' }).waitFor();
    await page.keyboard.press('ControlOrMeta+S');
    await page.locator('.tab:not(.dirty)', { hasText: 'Dockerfile' }).waitFor({ timeout: 20_000 });
  });
}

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
