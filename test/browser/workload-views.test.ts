import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Locator } from 'playwright-core';
import { expect } from 'vitest';
import { closeWelcome, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { chooseInMenu, listCommands, partsOf, setTheme, startVsCode, waitMsMax } from '../support/window/walk.ts';

const longImage = 'registry.example.com/team/notes-api:1.4.2-drydock-3f9a1c0b7e52';
const deployment = (name: string, replicas: number, container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: ${name} }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: ${name} } }
  template:
    metadata: { labels: { app: ${name} } }
    spec: { containers: [{ name: app, ${container} }] }
`;
const manifests = [
  deployment('hello', 2, 'image: nginx'),
  'apiVersion: v1\nkind: Service\nmetadata: { name: hello }\nspec: { selector: { app: hello }, ports: [{ port: 80 }] }\n',
  deployment('notes-api', 1, `image: "${longImage}"`),
  deployment('report-worker', 1, 'image: busybox, command: [sh, -c, "sleep 3; exit 1"]'),
].join('---\n');

const isWhole = (part: Locator): Promise<boolean> => part.evaluate((box) => box.scrollWidth <= box.clientWidth);
const patience = { timeout: 2 * waitMsMax };

it('a learner looks at their apps on a small screen, in Korean', async ({ walk }) => {
  const { step } = walk;
  const workspace = path.join(walk.scratch, 'apps');
  mkdirSync(workspace);
  writeFileSync(path.join(workspace, 'apps.yaml'), manifests);
  const settings = { 'drydock.language': 'ko', 'drydock.autoStart': 'never' };
  const page = await (await startVsCode(walk, 'workload-views', { settings })).open(workspace);
  await page.setViewportSize({ width: 1366, height: 650 });
  const { picture, row } = partsOf(page);
  const expectCommands = async (moment: string, offered: readonly string[], missing: readonly string[]) => {
    const commands = await listCommands(page);
    console.log(`${moment}: ${commands.length} commands`);
    assert.deepEqual(
      [...offered, ...missing].filter((title) => commands.includes(title)),
      offered,
    );
  };
  const inEachTheme = async (name: string) => {
    for (const theme of ['Light Modern', 'Dark High Contrast', 'Dark Modern']) {
      await setTheme(page, theme);
      await picture(`${name}-${theme.toLowerCase().replaceAll(' ', '-')}`);
    }
  };

  await step('the palette follows the lab', async () => {
    await webviewWith(page, 'button.start:not(:empty)', 3 * waitMsMax);
    await closeWelcome(page);
    await expectCommands('fresh', ['Start Cluster', 'Open Lesson'], ['Add Node', 'Logs', 'Apply to Cluster']);
    await runCommand(page, 'Drydock: Start Cluster');
    await page.locator('.statusbar-item', { hasText: t('{0} nodes', 3) }).waitFor(patience);
    await expectCommands(
      'running',
      ['Add Node', 'Logs'],
      ['Start Cluster', 'Scale', 'Show Port-forwards', 'Reset Lesson'],
    );
  });
  await step('a Service without an address opens from the tree', async () => {
    await openFile(page, 'apps.yaml');
    await runCommand(page, 'Drydock: Apply All Manifests of This File');
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await row(t('Nodes')).click(); // makes room
    await row(/^Pods\s*4/).waitFor(); // new kinds move the rows below them
    await row(/^Services/).click();
    const opened = page.context().waitForEvent('page');
    await chooseInMenu(page, row(/^hello.*ClusterIP/), 'Open in Browser');
    const site = await opened;
    await site.getByText('Welcome to nginx').first().waitFor();
    assert.equal(new URL(site.url()).origin, new URL(page.url()).origin); // code-server is a remote window
    await site.close();
    await expectCommands('forwarding', ['Show Port-forwards', 'Apply to Cluster'], []);
  });
  await runCommand(page, 'Drydock: Open Graph');
  const graph = await webviewWith(page, '[role=rowheader]');
  const openCard = async (name: string): Promise<Locator> => {
    await graph.locator(`[role=rowheader][aria-label^="${name},"]`).focus();
    await page.keyboard.press('Enter');
    return graph.locator(`.box-row[data-box-of$="/${name}"] .box`);
  };
  await step('a card has the image and the last events', async () => {
    const hello = await openCard('hello');
    await hello.getByText('Started').first().waitFor();
    await picture('views-card');
    await page.keyboard.press('Escape');
    const api = await openCard('notes-api');
    await api.locator('.events li').first().waitFor();
    assert.ok((await api.innerText()).includes(longImage) && (await isWhole(api)));
    await inEachTheme('views-long-image');
  });
  await step('the list has restarts, age, CPU and memory, beside an editor', async () => {
    await graph.getByRole('button', { name: t('List'), exact: true }).click();
    const list = graph.locator('.list');
    await expect.poll(() => list.innerText(), patience).toMatch(/\d \(\w+ ago\)[\s\S]*\d+m\s+\d+Mi/);
    assert.ok(await isWhole(list));
    await inEachTheme('views-list');
  });
  await step('Objects has the same card', async () => {
    await graph.getByRole('button', { name: t('Objects'), exact: true }).click();
    await graph.getByRole('button', { name: /^Deployment hello,/ }).click();
    await graph.locator('.ob-details .events li').first().waitFor();
    await graph.locator('.ob-details code', { hasText: 'nginx' }).waitFor();
    await picture('views-objects');
  });
  await step('a lesson brings its commands', async () => {
    await runCommand(page, 'Drydock: Open Lesson');
    await page
      .locator('.quick-input-list .monaco-list-row', { hasText: t('{0} min', '') })
      .first()
      .click();
    await page.locator('.xterm-rows', { hasText: '$' }).waitFor(patience);
    await expectCommands(
      'lesson',
      ['Kill Cluster Process', 'Reset Lesson', 'Open Dashboard'],
      ['End Mock Exam', 'Run in the Lab', 'Run on Save', 'Run a Trial'],
    );
    await picture('views-lesson');
  });
});
