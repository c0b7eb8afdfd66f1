import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { applyInExplorer, partsOf } from '../../support/window/walk.ts';

const deployment = (container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: { name: kiosk }
spec:
  selector: { matchLabels: { app: kiosk } }
  template:
    metadata: { labels: { app: kiosk } }
    spec:
      containers: [{ name: ${container}, image: nginx }]
`;

export const patchFiles = {
  'kiosk.yaml': deployment('web'),
  'newer.yaml': deployment('server'),
  'kustomization.yaml': `resources: [kiosk.yaml]
patches:
  - path: newer.yaml
  - patch: '[{ op: add, path: /spec/replicas, value: 3 }]'
    target: { kind: Deployment, version: v2 }
`,
};

/** Why? tells what the patches of a kustomization did. */
export async function explainPatches({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);

  await step('the card of a port clash names the patch that has added a container', async () => {
    await applyInExplorer(page, 'kustomization.yaml');
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.problems');
    await graph.locator('.problems').click();
    await graph.getByText('newer.yaml:9').first().waitFor();
    await picture('why-added-container');
  });
  await step('a question about the Deployment gets the note about the other patch', async () => {
    await runCommand(page, 'Drydock: Why Does It Not Work?');
    await page.keyboard.type('kiosk');
    await page
      .locator('.quick-input-list .monaco-list-row', { hasText: /deploy/i })
      .first()
      .click();
    const strip = (await webviewWith(page, '.why-strip')).locator('.why-strip');
    await strip.getByText(t('This is written at {0}', 'kustomization.yaml:5')).scrollIntoViewIfNeeded();
    await picture('why-missed-patch');
  });
}
