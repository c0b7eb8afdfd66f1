import path from 'node:path';
import type { Frame } from 'playwright-core';
import { closeWelcome } from '../../scripts/browser.ts';
import { until } from '../../scripts/lesson/learner.ts';
import { openLesson } from './take-lesson.ts';
import { terminalOf } from './terminal-parts.ts';
import { startVsCode, type Walk } from './walk.ts';

/** A learner on a slow laptop opens a lesson's file, for which the rows are resized. */
export async function fileFocusWalk(walk: Walk): Promise<void> {
  const code = await startVsCode(walk, 'focus');
  try {
    const page = await code.open(path.join(walk.scratch, 'focus-work'));
    await page.setViewportSize({ width: 1366, height: 768 });
    await closeWelcome(page);
    const height = async () => (await page.locator('.editor-group-container').nth(1).boundingBox())?.height ?? 0;
    await walk.step('a file gets the focus, also if VS Code hears late of the click in the lesson', async () => {
      const lesson = await openLesson(page, "Project 1: the guestbook's front end");
      await terminalOf(page).prompt();
      const before = await height();
      await reportFocusLate(lesson);
      await lesson.locator('main button, main .link').filter({ hasText: 'web.yaml' }).first().click();
      await until(
        () => 'the editor gets no more height',
        async () => (await height()) > before,
      );
      await page.locator('.monaco-editor.focused[data-uri$="/web.yaml"]').waitFor();
    });
  } finally {
    await code.stop();
  }
}

/** A webview polls for the focus. This gives it the focus, and holds its report back until it has lost it again. */
async function reportFocusLate(lesson: Frame): Promise<void> {
  const host = lesson.parentFrame() as Frame;
  await terminalOf(lesson.page()).focus();
  await host.evaluate('new Promise((done) => setTimeout(done, 300))'); // after its next poll
  await host.evaluate(`{
    const { prototype } = MessagePort;
    const { postMessage } = prototype;
    prototype.postMessage = function (...args) {
      if (args[0].channel !== 'did-focus') return postMessage.apply(this, args);
      prototype.postMessage = postMessage;
      window.isReportHeld = true;
      const { contentWindow } = document.querySelector('#active-frame');
      contentWindow.addEventListener('blur', () => postMessage.apply(this, args), { once: true });
    };
  }`);
  await lesson.locator('h1').click();
  await until(
    () => 'the webview reports no focus',
    () => host.evaluate('window.isReportHeld === true'),
  );
}
