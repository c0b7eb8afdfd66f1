import assert from 'node:assert/strict';
import { expect } from 'vitest';
import { namedDesktopCode } from '../../../scripts/desktop-code.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';
import { runTool } from './run-tool.ts';

export const shop = `apiVersion: v1
kind: Pod
metadata: { name: shop, labels: { app: shop } }
spec: { containers: [{ name: shop, image: luksa/kubia }] }
---
apiVersion: v1
kind: Service
metadata: { name: shop }
spec: { selector: { app: shop }, ports: [{ port: 8080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: front }
spec:
  rules:
    - host: shop.localhost
      http: { paths: [{ path: /books, pathType: Prefix, backend: { service: { name: shop, port: { number: 8080 } } } }] }
`;

/** code-server is a remote window: its browser reaches the lab only through the ports that VS Code forwards. */
export async function openIngress(window: UserWindow): Promise<void> {
  const { page, step, skipStep } = window;
  if (namedDesktopCode !== undefined)
    return skipStep('a desktop window does not use the port proxy of a remote window');
  const { row } = partsOf(page);
  await step('an Ingress for shop.localhost opens through the address of VS Code', async () => {
    await runTool(window, ['kubectl', 'apply', '-f', 'shop.yaml']);
    await runTool(window, ['kubectl', 'wait', 'pod/shop', '--for=condition=Ready']); // by then, the rows have moved
    await row('Ingresses').click();
    await row('shop.localhost').hover();
    const opened = page.context().waitForEvent('page');
    await row('shop.localhost').locator('[aria-label="Open in Browser"]').click();
    const site = await opened;
    await site.waitForURL(/books/);
    assert.equal(new URL(site.url()).origin, new URL(page.url()).origin);
    const shown = () => site.reload().then(() => site.locator('body').innerText()); // the pod may not listen yet
    await expect.poll(shown, { timeout: waitMsMax, interval: 500 }).toMatch(/^You've hit shop\s*$/);
    await site.close();
  });
}
