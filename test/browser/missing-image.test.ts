import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { starterManifests } from '../../src/tools/project/run/sources/starter-manifests.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { partsOf, startVsCode } from '../support/window/walk.ts';

const files = {
  'api/Dockerfile': 'FROM nginx\n',
  'billing/Dockerfile': 'FROM nginx\n',
  'k8s/api.yaml': starterManifests('api', 'shop-api:dev', 80),
};

it('the card of a missing image leads to its Dockerfile, and goes once the image is loaded', async ({ walk }) => {
  const { scratch, step } = walk;
  const workspace = path.join(scratch, 'shop');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(path.dirname(path.join(workspace, name)), { recursive: true });
    writeFileSync(path.join(workspace, name), text);
  }
  const code = await startVsCode(walk, 'missing-image', { settings: { 'drydock.language': 'ko', 'drydock.nodes': 1 } });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 650 });
  await closeWelcome(page);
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
});
