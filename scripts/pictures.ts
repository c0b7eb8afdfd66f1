import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { partsOf, startVsCode } from '../test/browser/walk.ts';
import { activeWebview, closeWelcome, launchChromium, openFile, runCommand, webviewWith } from './browser.ts';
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
cpSync(path.join(root, 'media', 'sample-workspace'), workspace, { recursive: true });
const browser = await launchChromium();
try {
  const code = await startVsCode({ browser, vsix, scratch }, 'pictures');
  try {
    const page = await code.open(workspace);
    await closeWelcome(page);
    await applySample(page);
    await beginLesson(page);
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '.summary:has-text("7 of 7 pods ready")');
    await runCommand(page, 'Notifications: Clear All Notifications');
    await page.mouse.move(0, 0); // no hover in the picture
    await page.waitForTimeout(2000); // the graph's marks of a change fade
    await page.screenshot({ path: picture });
    console.log(path.relative(root, picture));
  } finally {
    await code.stop();
  }
} finally {
  await browser.close();
  rmSync(scratch, { recursive: true, force: true, maxRetries: 3 });
}

/** Applies the sample's manifests with the line above each. */
async function applySample(page: Page): Promise<void> {
  for (const [file, state] of [
    ['nginx-deployment.yaml', '3/3 ready'],
    ['kubia-rc.yaml', 'ready'],
    ['kubia-service.yaml', 'ClusterIP'],
  ] as const) {
    await openFile(page, file);
    await partsOf(page).lens('Apply').click();
    await page.locator('.codelens-decoration', { hasText: state }).waitFor();
    await runCommand(page, 'View: Close All Editors');
  }
}

/** Takes the first lesson on Kubernetes until its first command has passed its check. */
async function beginLesson(page: Page): Promise<void> {
  await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
  await partsOf(page).row('Your first app').dblclick();
  const lesson = activeWebview(page);
  await lesson.locator('.option', { hasText: 'It answers' }).click();
  await lesson.locator('[data-focus=next]:not([aria-disabled])').click();
  await lesson.locator('button', { hasText: 'Open the terminal' }).click();
  await page.locator('.xterm.focus .xterm-rows', { hasText: /[$#%>]/ }).waitFor(); // the prompt
  // The usual prompt has the names of this machine and its user.
  await page.keyboard.type("PS1='$ '; clear\n");
  await page.locator('.xterm.focus .xterm-rows', { hasText: /^\$\s*$/ }).waitFor();
  await page.keyboard.type('kubectl run kubia --image=luksa/kubia --port=8080\n');
  await lesson.locator('.result').waitFor();
  await page.keyboard.type('kubectl scale rc kubia --replicas=3\n');
  await page.locator('.xterm.focus .xterm-rows', { hasText: 'scaled' }).waitFor();
  await page.locator('.tab', { hasText: 'Your first app' }).click();
}
