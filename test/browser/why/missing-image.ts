import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { starterManifests } from '../../../src/project/find/starter-manifests.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

export const imageFiles = {
  'api/Dockerfile': 'FROM nginx\n',
  'billing/Dockerfile': 'FROM nginx\n',
  'k8s/api.yaml': starterManifests('api', 'shop-api:dev', 80),
};

/** The card of a missing image leads to its Dockerfile, and goes once the image is loaded. */
export async function buildMissingImage({ page, step, workspace }: UserWindow): Promise<void> {
  const terminal = terminalOf(page);
  const run = async (line: string, awaited: string | RegExp): Promise<void> => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter(`clear; ${line}`);
    await terminal.shows(awaited);
  };

  await step('its main button is Run in the Lab', async () => {
    await run('kubectl apply -f k8s', 'service/api created');
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    await graph
      .locator('.action', { hasText: t('Run in the Lab') })
      .first()
      .waitFor();
    await partsOf(page).picture('missing-image');
  });
  await step('drydock why names the same Dockerfile', () => run('drydock why', 'drydock run api/Dockerfile'));
  await step('its commands end the problem', async () => {
    await run('docker build -t shop-api:dev api && minikube image load shop-api:dev; echo end-$?', 'end-0');
    await (await webviewWith(page, '.grid')).locator('.problems').waitFor({ state: 'hidden' });
  });
  await step('its button runs the project', async () => {
    writeFileSync(path.join(workspace, 'k8s/api.yaml'), starterManifests('api', 'billing:dev', 80));
    await run('kubectl apply -f k8s', 'deployment.apps/api configured');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    await graph
      .locator('.action', { hasText: t('Run in the Lab') })
      .first()
      .click();
    await page.locator('.quick-input-widget .monaco-list-row', { hasText: 'k8s' }).first().waitFor();
    await page.keyboard.press('Enter');
    await partsOf(page).toast(t('{0} is ready.', 'shop')).waitFor();
    await graph.locator('.problems').waitFor({ state: 'hidden' });
    await partsOf(page).picture('missing-image-run');
  });
}
