import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { closeAllEditors, openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { partsOf, type Step } from '../../support/window/walk.ts';

/** The files that the steps open. */
export const linkFiles: Readonly<Record<string, string>> = {
  'empty.yaml': '',
  'values.yaml': '',
  'three.yaml': `apiVersion: v1
kind: ConfigMap
metadata: { name: shop }
data:
  color: red
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  containers:
    - { name: shop, image: ngnix }
`,
};

/** Longer than VS Code waits before it asks for lenses. */
const pauseMs = 1500;

/** Notes in each frame where the lines with text are. */
const watchLines = `{
  window.lineTops = [];
  const look = () => {
    const lines = [...document.querySelectorAll('.monaco-editor[data-uri$="empty.yaml"] .view-line')];
    lines.sort((a, b) => a.offsetTop - b.offsetTop).forEach((line, at) => {
      if (line.textContent.trim() !== '') (lineTops[at] ??= new Set()).add(line.offsetTop);
    });
    if (lines.length > 0) requestAnimationFrame(look);
  };
  look();
}`;

/** The row of links above manifests, beside the graph. In Korean. */
export async function linkSteps(page: Page, step: Step): Promise<void> {
  const { picture, lens } = partsOf(page);
  const { keyboard } = page;
  const rows = page.locator('.codelens-decoration:visible');
  const assertRowsFit = async (): Promise<void> => {
    const edge = await page.locator('.editor-instance .decorationsOverviewRuler').first().boundingBox();
    // In one call, because VS Code replaces a row's links when their texts change.
    const links = await page.evaluate<{ text: string; right: number }[]>(
      `[...document.querySelectorAll('.codelens-decoration a')].map((a) => ({ text: a.innerText, right: a.getBoundingClientRect().right }))`,
    );
    assert.ok(edge !== null && links.some(({ right }) => right > 0), 'no links are shown');
    assert.deepEqual(
      links.filter(({ right }) => right > edge.x),
      [],
    );
  };
  await step('one key applies all manifests of a file, and their links fit beside the graph', async () => {
    await closeAllEditors(page);
    await openFile(page, 'three.yaml');
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '.grid');
    await page.locator('.view-line', { hasText: 'color:' }).dblclick(); // a selection changes nothing
    await page.locator('.statusbar-item', { hasText: `${t('Apply all ({0})', 3)} · Shift+` }).waitFor();
    await keyboard.press('Shift+Alt+Enter');
    await lens(t('1 key')).waitFor();
    await lens(t('no such image')).waitFor();
    assert.equal(await rows.filter({ hasText: t('Apply all ({0})', 3) }).count(), 3);
    await picture('apply-all');
    await assertRowsFit();
  });
  await step('an edit is shown as not applied, until it is undone or applied', async () => {
    const edit = async (): Promise<void> => {
      await keyboard.press('End');
      await keyboard.type('x');
      await lens(t('changes not applied')).waitFor();
    };
    await edit();
    await picture('apply-changed');
    await assertRowsFit();
    await keyboard.press('ControlOrMeta+Z');
    await lens(t('1 key')).waitFor();
    await edit();
    await lens(t('Apply all ({0})', 3)).click();
    await lens(t('1 key')).waitFor();
  });
  await step("another tool's empty file has no links", async () => {
    await openFile(page, 'values.yaml');
    await page.waitForTimeout(pauseMs);
    assert.equal(await rows.count(), 0);
  });
  await step('no text moves while manifests are typed into an empty file', async () => {
    await openFile(page, 'empty.yaml');
    await lens(t('New Manifest')).waitFor();
    await page.evaluate(watchLines);
    const typeUntil = async (keys: string, row: number, hasText: string): Promise<void> => {
      for (const key of keys) {
        if (key === '\n') await keyboard.press('Escape');
        await keyboard.type(key, { delay: 20 });
      }
      await rows.nth(row).filter({ hasText }).waitFor();
    };
    const draft = t('needs apiVersion and kind');
    await typeUntil('# 설정\napi', 0, draft);
    await typeUntil('Version: v1\nkind: ConfigMap\nmeta', 0, t('Apply'));
    await typeUntil('data: {name: a}\n---\n', 1, t('New Manifest'));
    await picture('apply-typing');
    await typeUntil('k', 1, draft);
    await typeUntil('ind: Pod\napiVersion: v1\nmetadata: {name: b}\n', 1, t('Apply'));
    await typeUntil('spec: {containers: [{name: b, image: mysql}]}', 1, t('Run on a real cluster'));
    assert.deepEqual(await page.evaluate('lineTops.map((tops) => tops.size)'), Array(9).fill(1));
  });
}
