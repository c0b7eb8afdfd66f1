import assert from 'node:assert/strict';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer } from '../../support/window/walk.ts';
import { prefixIngress, requestSteps } from './request.ts';

const pod = `apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec:
  containers: [{ name: shop, image: nginx }]
`;

const service = `apiVersion: v1
kind: Service
metadata:
  name: alone
spec:
  selector: { app: shpo }
  ports:
    - port: 80
`;

export const closedFiles = {
  'pod.yaml': pod,
  'site.yaml': prefixIngress,
  'alone.yaml': service,
  'copy.yaml': service,
};

/** A fix from Why? while all files are closed, and then requests to the repaired app. */
export async function fixClosedFile({ page, step, read }: UserWindow): Promise<void> {
  await step('of two closed files with an object, a fix changes the one that was applied', async () => {
    await applyInExplorer(page, 'pod.yaml');
    await page.locator('.statusbar-item', { hasText: 'pod/shop' }).waitFor();
    await applyInExplorer(page, 'alone.yaml');
    await closeAllEditors(page);
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    await graph.locator('.action', { hasText: 'app=shop' }).first().click();
    await graph.locator('.problems').waitFor({ state: 'hidden' });
    assert.deepEqual([read('alone.yaml'), read('copy.yaml')], [service.replace('shpo', 'shop'), service]);
  });
  await requestSteps(page, step);
}
