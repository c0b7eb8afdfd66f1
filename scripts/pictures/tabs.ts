import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { partsOf } from '../../test/support/window/walk.ts';
import { runCommand, webviewWith } from '../browser.ts';
import { root } from '../root.ts';
import { manifest, openBesideGraph } from './apply.ts';

const app = `${manifest.replace('replicas: 2', 'replicas: 3')}---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }
`;

/** Takes a screenshot of each tab of the graph, for a Deployment with a Service. The keys are the files' names. */
export async function captureTabs(page: Page, workspace: string): Promise<Record<string, Buffer>> {
  await openBesideGraph(page, workspace, app);
  await page.setViewportSize({ width: 1500, height: 720 });
  const graph = await webviewWith(page, '.summary');
  const open = (tab: string): Promise<void> => graph.locator('.tabs .tab', { hasText: tab }).click();
  const capture = async (selector: string): Promise<Buffer> => {
    await graph.locator(selector).first().waitFor();
    await page.mouse.move(0, 0); // no hover in the picture
    await page.waitForTimeout(1500); // boxes move to their places
    return graph.locator('html').screenshot();
  };

  await open('Inside');
  await partsOf(page).lens('Apply all').click();
  await partsOf(page).lens('3/3').waitFor();
  await runCommand(page, 'Notifications: Clear All Notifications');
  const schedulerLink = '.inside-bar .link:has-text("Why node-")';
  await graph.locator(schedulerLink).waitFor();
  await graph.locator('[data-do=play]').click(); // pauses the replay
  const inside = await capture(schedulerLink);
  await graph.locator(schedulerLink).click();
  const request = await capture('.stop:has-text("The scheduler picks")');
  await page.setViewportSize({ width: 1500, height: 440 });
  await open('Apps');
  const apps = await capture('.pod.ready');
  await open('Objects');
  const objects = await capture('[data-key="Service/default/web"]');
  await page.setViewportSize({ width: 1500, height: 540 });
  await open('etcd');
  await graph.getByRole('button', { name: 'Switch to three control planes' }).click();
  const etcd = await capture('.raft .story:has-text("2 of 3 members")');
  return { apps, objects, inside, request, etcd };
}

/** Takes a screenshot of the overview of twelve apps. */
export async function captureOverview(page: Page, workspace: string): Promise<Record<string, Buffer>> {
  const apps = readFileSync(path.join(root, 'test/editor/graph/true-graph/testdata/twelve-apps.yaml'), 'utf8');
  await openBesideGraph(page, workspace, apps);
  await page.setViewportSize({ width: 1900, height: 510 });
  const graph = await webviewWith(page, '.summary');
  await graph.locator('.tabs .tab', { hasText: 'Objects' }).click();
  await partsOf(page).lens('Apply all').click();
  await graph.locator('.summary', { hasText: '12 of 12' }).waitFor();
  await runCommand(page, 'Notifications: Clear All Notifications');
  await page.mouse.move(0, 0); // no hover in the picture
  await page.waitForTimeout(1500); // boxes move to their places
  return { overview: await graph.locator('html').screenshot() };
}
