import type { Page } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { applyInExplorer, partsOf, type Step } from '../../support/window/walk.ts';

/** It passes /shop on to an app that serves only /. */
export const prefixIngress: string = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: site
spec:
  rules:
    - host: shop.localhost
      http:
        paths:
          - path: /shop
            pathType: Prefix
            backend: { service: { name: alone, port: { number: 80 } } }
`;

/** Follows requests. It needs site.yaml, and the pod shop behind the Service alone. */
export async function requestSteps(page: Page, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  const graph = await webviewWith(page, '.grid');
  const strip = graph.locator('.why-strip');
  await step('an app without a known problem says what was checked, and a request shows its failing hop', async () => {
    await applyInExplorer(page, 'site.yaml');
    await graph.getByText('shop.localhost').first().waitFor({ state: 'attached' });
    await graph.locator('[role=rowheader]').first().press('Enter');
    await graph.getByText(t('Not working?')).click();
    const failed = strip.locator('.failed', { hasText: 'HTTP' });
    // The ingress controller starts with the first Ingress, and only then is its port known.
    for (let triesLeft = 20; triesLeft > 0 && !(await failed.isVisible()); triesLeft--) {
      await strip
        .getByText(t('Try a request…'))
        .or(strip.getByText(t('Another request…')))
        .click();
      await page.locator('.quick-input-list .monaco-list-row', { hasText: 'http://shop.localhost' }).click();
      await failed.waitFor({ timeout: 3000 }).catch(() => undefined);
    }
    await strip.locator('.blamed', { hasText: 'site' }).click();
    await page.locator('.statusbar-item', { hasText: 'Ln 10,' }).waitFor();
    await picture('why-request');
  });
  await step('after its fix the request is sent again, and Escape closes the strip', async () => {
    await strip.locator('.primary', { hasText: 'rewrite-target' }).click();
    await strip.locator('.passed', { hasText: '200' }).click();
    await page.keyboard.press('Escape');
    await strip.waitFor({ state: 'hidden' });
    await graph.locator('body :focus').waitFor();
  });
  await step('a failed curl in a pod keeps its exit code, and gets a link to its path', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    const line = (hasText: string) => page.locator('.xterm-rows > div', { hasText });
    await line('shop $').waitFor();
    await page.locator('.xterm-screen').click();
    await page.keyboard.type('kubectl exec shop -- curl -s aloen; echo code=$?\n');
    await line('code=6').waitFor();
    const onText = { position: { x: 40, y: 8 }, force: true };
    await line('shop → aloen').hover(onText);
    await page.locator('.xterm-cursor-pointer, .monaco-hover:visible').first().waitFor();
    await line('shop → aloen').click({ ...onText, modifiers: ['ControlOrMeta'] });
    await strip.locator('.failed', { hasText: 'DNS' }).waitFor();
  });
  await step('the palette begins with that failure, and leaves out the cluster’s own objects', async () => {
    await runCommand(page, 'Drydock: Why Does It Not Work?');
    const rows = page.locator('.quick-input-list .monaco-list-row');
    await rows.first().filter({ hasText: 'shop → aloen' }).waitFor();
    await page.keyboard.type('kube-system');
    await rows.first().waitFor({ state: 'hidden' });
    await page.keyboard.press('Escape');
  });
}
