import { writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { inKorean } from '../../test/support/window/korean.ts';
import { partsOf } from '../../test/support/window/walk.ts';
import { openFile, runCommand, webviewWith } from '../browser.ts';
import { Animation } from './animation.ts';

/** Without minReadySeconds, the rolling update would be over between two frames. */
export const manifest = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  minReadySeconds: 5
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: nginx:1.26
`;

/** Little wider than a README's text, so that the letters keep their size. */
const viewport = { width: 1000, height: 520 };
const editorWidth = 370;

/** Settings that leave the window to the manifest and the graph. */
export const applySettings = {
  'workbench.activityBar.location': 'hidden',
  'breadcrumbs.enabled': false,
  'editor.glyphMargin': false,
  'editor.folding': false,
  'editor.scrollBeyondLastLine': false,
  'editor.stickyScroll.enabled': false,
  'editor.quickSuggestions': { other: 'off', strings: 'off' },
  'editor.hover.enabled': 'off',
  'editor.occurrencesHighlight': 'off',
  'editor.selectionHighlight': false,
  'screencastMode.mouseIndicatorSize': 44,
  'screencastMode.keyboardOptions': { showKeys: false, showKeybindings: false, showCommands: false },
};

/** Records how a Deployment is scaled and gets a new image: each time an edit, a click on Apply, and the graph. */
export async function recordApply(page: Page, workspace: string, language: 'en' | 'ko'): Promise<Buffer> {
  await openBesideGraph(page, workspace, manifest);
  const graph = await webviewWith(page, '.summary');
  const apply = partsOf(page).lens(language === 'ko' ? inKorean('Apply') : 'Apply');
  const untilReady = async (count: number) => {
    await graph
      .locator('.pod.ready')
      .nth(count - 1)
      .waitFor();
    await graph.locator('.pod').nth(count).waitFor({ state: 'detached' });
    await page.waitForTimeout(3000); // the deleted pods give up their places
  };
  await apply.click();
  await untilReady(2);
  await partsOf(page).lens('2/2').waitFor();
  await runCommand(page, 'Notifications: Clear All Notifications');
  await runCommand(page, 'Toggle Screencast Mode'); // it marks the clicks

  const animation = new Animation(page);
  await page.mouse.move(0, 0);
  await animation.addFrame(1200);
  for (const [line, digit] of [
    ['replicas:', '6'],
    ['image:', '7'],
  ] as const) {
    await page.locator('.view-line', { hasText: line }).click();
    for (const key of ['End', 'Shift+ArrowLeft']) await page.keyboard.press(key);
    await animation.addFrame(700);
    for (const key of [digit, 'ControlOrMeta+S']) await page.keyboard.press(key);
    await page.waitForTimeout(2000); // the lenses follow the edit
    await animation.addFrame(1000);
    const podsBefore = await graph.locator('.pod').count();
    await apply.hover();
    await page.mouse.down();
    await animation.addFrame(700);
    const changed = graph.locator('.pod').nth(podsBefore).waitFor();
    await page.mouse.up();
    await page.mouse.move(0, 0);
    await animation.addFramesUntil(
      changed.then(() => untilReady(6)),
      400,
    );
    await animation.addFrame(1800);
  }
  return animation.toPng();
}

/** Opens a file with this content on the left, and the graph on the right. */
export async function openBesideGraph(page: Page, workspace: string, content: string): Promise<void> {
  writeFileSync(path.join(workspace, 'web.yaml'), content);
  await openFile(page, 'web.yaml');
  await page.locator('.view-line').first().waitFor();
  await page.keyboard.press('ControlOrMeta+B');
  await page.setViewportSize(viewport);
  await runCommand(page, 'Drydock: Open Graph');
  await webviewWith(page, '.summary');
  await page.locator('.part.editor .monaco-sash.vertical:not(.disabled)').first().hover({ force: true });
  await page.mouse.down();
  await page.mouse.move(editorWidth, viewport.height / 2, { steps: 4 });
  await page.mouse.up();
}
