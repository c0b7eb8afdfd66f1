import assert from 'node:assert/strict';
import type { Frame, Locator, Page } from 'playwright-core';
import { openFile, webviewWith } from '../../scripts/browser.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf, type Step } from '../support/window/walk.ts';
import { findViolations } from './axe.ts';
import { findHiddenParts } from './trial-page.ts';

/** A shop that listens three seconds after its start, and has no readiness probe. */
export const weakShopFiles: Readonly<Record<string, string>> = {
  'shop/Dockerfile': 'FROM node:24\nCOPY server.js .\nCMD ["node", "server.js"]\n',
  'shop/server.js': `const server = require('http').createServer((request, response) => response.end('shop\\n'));
setTimeout(() => server.listen(8080), 3000);
process.on('SIGTERM', () => server.close(() => process.exit(0)));
`,
  'k8s/app.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 2
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      containers:
        - name: shop
          image: shop:1
          ports: [{ containerPort: 8080 }]
          lifecycle:
            preStop:
              sleep: { seconds: 5 }
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: { app: shop }
  ports: [{ port: 80, targetPort: 8080 }]
`,
};

/** A whole trial takes minutes on a busy computer. */
export const trialWait = { timeout: 600_000 };

/** Clicks *Run a Trial* above the shop's Dockerfile, and accepts the sources. Resolves with the panel. */
export async function startTrial(page: Page, title: string): Promise<Frame> {
  await openFile(page, 'Dockerfile');
  await partsOf(page).lens(title).click();
  await page.locator('.quick-input-widget .monaco-list-row', { hasText: 'k8s' }).first().waitFor();
  await page.keyboard.press('Enter');
  return webviewWith(page, '.verdict');
}

/** The panel's first button with this name. */
export const buttonOf = (panel: Frame, name: string): Locator => panel.getByRole('button', { name }).first();

/** Waits for the end of a trial, which must have this heading. */
export async function untilVerdict(panel: Frame, title: string): Promise<void> {
  await buttonOf(panel, t('Run the Whole Trial')).waitFor(trialWait);
  assert.equal((await panel.locator('h1').innerText()).slice(1).trim(), title, await panel.locator('body').innerText());
}

/** A learner finds and fixes the weakness of `weakShopFiles`, in Korean. `place` begins the pictures' names. */
export async function findAndFix(page: Page, step: Step, place: string, project: string): Promise<Frame> {
  const { picture } = partsOf(page);
  let panel!: Frame;
  const button = (name: string) => buttonOf(panel, name);

  await step('the trial draws its scenario while it runs', async () => {
    panel = await startTrial(page, t('Run a Trial'));
    await picture(`${place}-starting`);
    await panel.locator('.scenario.running .gap').first().waitFor(trialWait);
    await picture(`${place}-running`);
  });
  await step('the finding, its picture and its button are in sight', async () => {
    await untilVerdict(panel, t('{0} has failed', project));
    await panel
      .locator('.words', { hasText: t('Gets requests, but does not listen yet') })
      .first()
      .waitFor();
    await picture(`${place}-failed`);
    assert.deepEqual([...(await findHiddenParts(panel)), ...(await findViolations(panel))], []);
  });
  await step('its line opens beside it', async () => {
    await button('k8s/app.yaml:').click();
    await page.locator('.editor-group-container.active .tab.active', { hasText: 'app.yaml' }).waitFor();
    await picture(`${place}-line`);
    assert.deepEqual(await findHiddenParts(panel), []);
  });
  await step('Fix and Try Again edits and saves the file, and shows the figures before and after', async () => {
    await button(t('Fix and Try Again')).click();
    await page.locator('.view-line', { hasText: 'readinessProbe' }).waitFor();
    await button(t('Stop')).waitFor();
    await untilVerdict(panel, t('No verdict yet'));
    await panel.locator('.comparison .passed', { hasText: t('Lost: {0}', 0) }).waitFor();
    await button(t('{0}, before the edit', t('Failed'))).waitFor();
    assert.equal(await page.locator('.tab.dirty').count(), 0);
    assert.equal(await button(t('Fix and Try Again')).count(), 0);
    await picture(`${place}-fixed`);
  });
  return panel;
}
