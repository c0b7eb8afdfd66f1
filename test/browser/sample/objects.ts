import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { stringify } from 'yaml';
import { closeAllEditors, closeTab, openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { webApp } from '../../editor/graph/objects/scenes.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer, partsOf, type Step } from '../../support/window/walk.ts';
import { findFlaws, pointAtLine } from '../objects-page.ts';
import { openTimeLine } from '../time-line.ts';

const textOf = (manifests: readonly object[]): string =>
  manifests.map((manifest) => stringify(manifest, { aliasDuplicateObjects: false })).join('---\n');

export const drawnFiles = { 'app.yaml': textOf(webApp(3)), 'next.yaml': textOf(webApp(3, 'nginx:1.28').slice(1)) };

/** Draws a file while typing, applies it, and finds its objects in the view *Objects*. */
export async function drawObjects({ page, step, workspace }: UserWindow): Promise<void> {
  await previewSteps(page, step);
  await liveSteps(page, workspace, step);
}

async function previewSteps(page: Page, step: Step): Promise<void> {
  const { picture, lens } = partsOf(page);
  let preview: Frame;
  await step('a file is shown as a picture, with the pods that it would make', async () => {
    await openFile(page, 'app.yaml');
    await lens('More…').click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Preview This File' }).click();
    preview = await webviewWith(page, '.ob-planned');
    await preview.locator('.ob-box', { hasText: 'Pod × 3' }).waitFor();
    assert.deepEqual(await findFlaws(preview), []);
    await picture('80-preview');
  });
  await step('the picture follows each key, and stays while the YAML is broken', async () => {
    await page.locator('.view-line', { hasText: 'app: web' }).first().click();
    await page.keyboard.press('End');
    await page.keyboard.type('b');
    await preview.locator('.ob-missing', { hasText: 'pods have app=web' }).waitFor();
    await page.keyboard.type(': x: y');
    await preview.locator('.ob-notices', { hasText: 'The manifest at line 1 has an error' }).waitFor();
    assert.equal(await preview.locator('[data-key="Service/default/web"]').count(), 1);
    for (let count = 0; count < 6; count++) await page.keyboard.press('Backspace');
    await preview.locator('.ob-notices', { hasText: 'What this file declares' }).waitFor();
    await preview.locator('.ob-missing', { hasText: 'app=webb' }).waitFor();
    await picture('81-preview-mistake');
  });
  await step('a click on the pods goes to the lines of their Deployment', async () => {
    await preview.locator('.ob-box', { hasText: 'Pod × 3' }).click();
    await page.locator('.statusbar-item', { hasText: 'Ln 11, Col 1' }).waitFor();
    await picture('82-preview-click');
    await page.locator('.tab.dirty').click(); // a busy VS Code hears late of the click, and activates the picture's group
    await page.keyboard.press('ControlOrMeta+S');
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
  });
}

async function liveSteps(page: Page, folder: string, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  let graph: Frame;
  const boxes = (kind: string) => graph.locator(`[data-key^="${kind}/default/"]`);
  await step('the view Objects says why the Service reaches no pod, and mends it', async () => {
    await closeAllEditors(page);
    await runCommand(page, 'Drydock: Open Graph');
    graph = await webviewWith(page, '[data-view=objects]');
    await graph.locator('[data-view=objects]').click();
    await graph.locator('.ob-empty').waitFor();
    await picture('83-objects-empty');
    await applyInExplorer(page, 'app.yaml');
    await boxes('Pod').filter({ hasText: 'Running' }).nth(2).waitFor();
    await graph.locator('.ob-missing', { hasText: 'pods have app=web' }).click();
    await graph.locator('.ob-details', { hasText: 'This Service reaches no pod.' }).waitFor();
    assert.deepEqual(await findFlaws(graph), []);
    await picture('84-objects-why');
    await graph.locator('.ob-details .primary').click();
    await graph.locator('.ob-requests.ob-fine[data-line]').nth(2).waitFor({ state: 'attached' });
  });
  await step('a line tells its field, and a box opens its object', async () => {
    assert.match(await pointAtLine(graph, '.ob-requests'), /spec\.selector: app=web$/);
    await picture('85-objects-line');
    await boxes('ReplicaSet').click();
    await graph.locator('.ob-details button', { hasText: 'YAML' }).click();
    await page.locator('.view-line', { hasText: 'kind: ReplicaSet' }).first().waitFor();
    await closeTab(page, 'web-');
  });
  await step('a rollout adds a ReplicaSet, and the past has only one', async () => {
    await applyInExplorer(page, 'next.yaml');
    await graph.locator('.ob-gone').first().waitFor();
    await picture('86-objects-rollout');
    await boxes('ReplicaSet').filter({ hasText: '0/0' }).waitFor();
    await (await openTimeLine(graph)).focus();
    await page.keyboard.press('Home');
    await graph.locator('.ob-empty').waitFor();
    await page.keyboard.press('ArrowRight');
    await boxes('Service').waitFor();
    assert.ok((await boxes('ReplicaSet').count()) < 2);
    await picture('87-objects-past');
    await graph.locator('.past .link', { hasText: 'Back to now' }).click();
    await boxes('ReplicaSet').nth(1).waitFor();
  });
  await step('the picture is saved as a file', async () => {
    const file = path.join(folder, 'objects.svg');
    await graph.locator('.ob-foot button', { hasText: 'Save as SVG' }).click();
    await page.locator('.quick-input-widget .monaco-list-row', { hasText: '..' }).waitFor();
    await page.keyboard.press('Enter');
    await page.locator('.explorer-folders-view [aria-label="objects.svg"]').waitFor();
    assert.ok(existsSync(file) && readFileSync(file, 'utf8').includes('>ReplicaSet</text>'));
  });
}
