import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { goOn, openLesson } from '../test/browser/take-lesson.ts';
import { terminalOf } from '../test/browser/terminal-parts.ts';
import { startVsCode } from '../test/browser/walk.ts';
import { closeWelcome, launchChromium, runCommand, webviewWith } from './browser.ts';
import { packageVsix } from './package.ts';
import { root } from './root.ts';

/*
 * Takes the README's picture, media/screenshot.png: the packaged extension in a real VS Code, with a lesson beside the
 * graph. Each step waits for what the picture has to show, so the script fails if the product no longer shows it.
 */
const picture = path.join(root, 'media', 'screenshot.png');
const vsix = await packageVsix();
const scratch = mkdtempSync(path.join(tmpdir(), 'dp-'));
const workspace = path.join(scratch, 'my-first-cluster');
const browser = await launchChromium();
try {
  const code = await startVsCode({ browser, vsix, scratch }, 'pictures');
  try {
    const page = await code.open(workspace);
    await page.setViewportSize({ width: 1366, height: 768 });
    await closeWelcome(page);
    await rollOut(page);
    await webviewWith(page, '.summary:has-text("4 of 4 pods ready")');
    await runCommand(page, 'Notifications: Clear All Notifications');
    await page.mouse.move(0, 0); // no hover in the picture
    await page.waitForTimeout(4000); // the deleted pods give up their places
    await page.screenshot({ path: picture });
    console.log(path.relative(root, picture));
  } finally {
    await code.stop();
  }
} finally {
  await browser.close();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
}

/** Takes the lesson on rolling updates until the new version runs. */
async function rollOut(page: Page): Promise<void> {
  const lesson = await openLesson(page, 'Deployments and ReplicaSets: rolling updates');
  const terminal = terminalOf(page);
  const type = async (line: string): Promise<void> => {
    await terminal.prompt();
    await terminal.enter(line);
  };
  await lesson.locator('.option', { hasText: '4' }).click();
  await goOn(lesson);
  await lesson.locator('h1', { hasText: 'Who made the pods?' }).waitFor();
  await type('kubectl get replicasets');
  await lesson.locator('.option', { hasText: 'The ReplicaSet' }).click();
  await goOn(lesson);
  await lesson.locator('h1', { hasText: 'Release a new version' }).waitFor();
  await type('clear');
  await terminal.shows(/^rollout \$$/);
  await type('kubectl set image deployment/kubia kubia=luksa/kubia:v2');
  await terminal.shows('image updated');
  await type('kubectl rollout status deployment/kubia');
  await terminal.shows('successfully rolled out');
  await lesson.locator('.result').waitFor();
}
