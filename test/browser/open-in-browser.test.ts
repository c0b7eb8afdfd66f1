import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { applyInExplorer, partsOf, startVsCode, waitMsMax } from '../support/window/walk.ts';
import { namedDesktopCode } from '../../scripts/desktop-code.ts';

const manifests = `apiVersion: v1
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
it('an app opens in the browser of a remote window', async ({ walk: options, skip }) => {
  skip(namedDesktopCode !== undefined, 'a desktop window does not use the port proxy of a remote window');
  const workspace = path.join(options.scratch, 'shop');
  mkdirSync(workspace);
  writeFileSync(path.join(workspace, 'shop.yaml'), manifests);
  const code = await startVsCode(options, 'open-in-browser');
  const page = await code.open(workspace);
  const { row } = partsOf(page);
  await options.step('an Ingress for shop.localhost opens through the address of VS Code', async () => {
    await page.locator('.statusbar-item', { hasText: '3 nodes' }).waitFor({ timeout: 2 * waitMsMax });
    await closeWelcome(page);
    await page.locator('.activitybar [aria-label^="Explorer"]').first().waitFor();
    await applyInExplorer(page, 'shop.yaml');
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await row('Ingresses').click();
    await row('shop.localhost').hover();
    const opened = page.context().waitForEvent('page');
    await row('shop.localhost').locator('[aria-label="Open in Browser"]').click();
    const site = await opened;
    await site.waitForURL(/books/);
    assert.equal(new URL(site.url()).origin, new URL(page.url()).origin);
    const shown = () => site.locator('body').innerText();
    // The pod may still be starting.
    for (let tries = 0; tries < 30 && !(await shown()).includes('hit'); tries++) {
      await site.waitForTimeout(1000);
      await site.reload();
    }
    assert.equal((await shown()).trim(), "You've hit shop");
  });
});
