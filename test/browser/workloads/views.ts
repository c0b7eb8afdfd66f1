import assert from 'node:assert/strict';
import type { Locator, Page } from 'playwright-core';
import { expect } from 'vitest';
import { openFile, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { chooseInMenu, listCommands, partsOf, waitMsMax } from '../../support/window/walk.ts';
import { runTool } from './run-tool.ts';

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
export const apps = [
  deployment('hello', 2, 'image: nginx'),
  'apiVersion: v1\nkind: Service\nmetadata: { name: hello }\nspec: { selector: { app: hello }, ports: [{ port: 80 }] }\n',
].join('---\n');
/** They keep the tree changing, and VS Code drops the subject of a menu while it reads the tree again. */
export const failingApps = [
  deployment('notes-api', 1, `image: "${longImage}"`),
  deployment('report-worker', 1, 'image: busybox, command: [sh, -c, "sleep 3; exit 1"]'),
].join('---\n');

const isWhole = (part: Locator): Promise<boolean> => part.evaluate((box) => box.scrollWidth <= box.clientWidth);
const patience = { timeout: 2 * waitMsMax };

async function expectCommands(page: Page, offered: readonly string[], missing: readonly string[]): Promise<void> {
  const commands = await listCommands(page);
  assert.deepEqual(
    [...offered, ...missing].filter((title) => commands.includes(title)),
    offered,
  );
}

/** Starts the lab, and looks at the apps of apps.yaml and failing.yaml. It leaves the first, and the tree's Services unfolded. */
export async function lookAtApps(window: UserWindow): Promise<void> {
  const { page, step } = window;
  const { picture, row } = partsOf(page);
  await step('the palette follows the lab', async () => {
    await expectCommands(page, ['Start Cluster', 'Open Lesson'], ['Add Node', 'Logs', 'Apply to Cluster']);
    await runCommand(page, 'Drydock: Start Cluster');
    await page.locator('.statusbar-item', { hasText: t('{0} nodes', 3) }).waitFor(patience);
    await expectCommands(page, ['Add Node', 'Logs'], ['Start Cluster', 'Scale', 'Show Port-forwards', 'Reset Lesson']);
  });
  await step('a Service without an address opens from the tree', async () => {
    await openFile(page, 'apps.yaml');
    await runCommand(page, 'Drydock: Apply All Manifests of This File');
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await row(t('Nodes')).click(); // makes room
    await runTool(window, ['kubectl', 'wait', '--for=create', 'deployment/hello']);
    await runTool(window, ['kubectl', 'rollout', 'status', 'deployment/hello']);
    await row(/^Pods\s*2/).waitFor(); // new kinds move the rows below them
    await row(/^Services/).click();
    const opened = page.context().waitForEvent('page');
    await chooseInMenu(page, row(/^hello.*ClusterIP/), 'Open in Browser');
    const site = await opened;
    await site.getByText('Welcome to nginx').first().waitFor();
    assert.equal(new URL(site.url()).origin, new URL(page.url()).origin); // code-server is a remote window
    await site.close();
    await expectCommands(page, ['Show Port-forwards', 'Apply to Cluster'], []);
  });
  await runTool(window, ['kubectl', 'apply', '-f', 'failing.yaml']);
  await runCommand(page, 'Drydock: Open Graph');
  const graph = await webviewWith(page, '[role=rowheader][aria-label^="report-worker,"]');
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
    await picture('views-long-image');
  });
  await step('the list has restarts, age, CPU and memory, beside an editor', async () => {
    await graph.getByRole('button', { name: t('List'), exact: true }).click();
    const list = graph.locator('.list');
    await expect.poll(() => list.innerText(), patience).toMatch(/\d \(\w+ ago\)[\s\S]*\d+m\s+\d+Mi/);
    assert.ok(await isWhole(list));
    await picture('views-list');
  });
  await step('Objects has the same card', async () => {
    await graph.getByRole('button', { name: t('Objects'), exact: true }).click();
    await graph.getByRole('button', { name: /^Deployment hello,/ }).click();
    await graph.locator('.ob-details .events li').first().waitFor();
    await graph.locator('.ob-details code', { hasText: 'nginx' }).waitFor();
    await picture('views-objects');
  });
  await runTool(window, ['kubectl', 'delete', '-f', 'failing.yaml', '--cascade=foreground']);
}

/** Opens a lesson, for its commands. */
export async function listLessonCommands({ page, step }: UserWindow): Promise<void> {
  await step('a lesson brings its commands', async () => {
    await runCommand(page, 'Drydock: Open Lesson');
    await page
      .locator('.quick-input-list .monaco-list-row', { hasText: t('{0} min', '') })
      .first()
      .click();
    await page.locator('.xterm-rows', { hasText: '$' }).waitFor(patience);
    await expectCommands(
      page,
      ['Kill Cluster Process', 'Reset Lesson', 'Open Dashboard'],
      ['End Mock Exam', 'Run in the Lab', 'Run on Save', 'Run a Trial'],
    );
    await partsOf(page).picture('views-lesson');
  });
}
