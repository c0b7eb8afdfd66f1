import { expect } from 'vitest';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { runTool } from './run-tool.ts';

/** Restarts and rolls back an app, runs a Job again, and looks after a release of the folder `chart`. */
export async function actOnWorkloads(window: UserWindow): Promise<void> {
  const { page, step } = window;
  const { picture, row } = partsOf(page);
  const run = (line: string): Promise<string> => runTool(window, line.split(' '));
  const until = (line: string) => expect.poll(() => run(line), { timeout: 30_000 });
  const choice = (text: string) => page.locator('.quick-input-list .monaco-list-row', { hasText: text }).first();
  const button = (text: string) => page.locator('.monaco-dialog-box .monaco-button', { hasText: inKorean(text) });
  const menuItem = (text: string) => page.locator('.monaco-menu .action-item', { hasText: text });
  const takeFromMenu = async (text: string) => {
    await menuItem(text).hover();
    await page.keyboard.press('Enter'); // a menu ignores clicks in its first moments
  };
  const appName = async (name: string) =>
    (await webviewWith(page, '.summary')).locator('[role=rowheader]', { hasText: name }).first();

  await step('the card of a Deployment restarts it', async () => {
    await run('kubectl create deployment api --image=nginx:1.26');
    await run('kubectl set image deployment/api nginx=nginx:1.27');
    await run('kubectl rollout status deployment/api');
    await runCommand(page, 'Drydock: Open Graph');
    await (await appName('api')).press('Enter');
    const restart = (await webviewWith(page, '.box')).getByRole('button', { name: inKorean('Restart'), exact: true });
    await restart.waitFor();
    await picture('actions-1-card');
    await restart.press('Enter');
    await until('kubectl rollout history deployment/api').toContain('\n3 ');
  });
  await step('the keyboard leads from the graph through a diff to a rollback', async () => {
    await (await appName('api')).press('Shift+F10');
    await menuItem('Restart').waitFor();
    await picture('actions-2-menu');
    await takeFromMenu('History and Roll Back');
    await choice('nginx:1.26').waitFor();
    await picture('actions-3-history');
    await page.keyboard.type('1.26');
    await page.keyboard.press('Enter');
    await page.locator('.monaco-diff-editor .view-line', { hasText: 'nginx:1.26' }).first().waitFor();
    await choice('rollout undo').waitFor();
    await picture('actions-4-diff');
    await page.keyboard.press('Enter');
    await button('Roll back').waitFor();
    await picture('actions-5-question');
    await page.keyboard.press('Enter');
    await until('kubectl get deployment/api -o wide').toContain('nginx:1.26');
  });
  await step('a Job runs again from its menu in the tree', async () => {
    await closeAllEditors(page);
    await run('kubectl delete deployment api');
    await run('kubectl create job once --image=busybox -- true');
    await run('kubectl wait job/once --for=condition=Complete');
    const uid = await run('kubectl get job/once -o jsonpath={.metadata.uid}');
    await row('Jobs').click();
    await row('once').click({ button: 'right' });
    await takeFromMenu('Run Again');
    await button('Run Again').waitFor();
    await picture('actions-6-run-again');
    await button('Run Again').click();
    await until('kubectl get jobs -o jsonpath={.items[*].metadata.uid}').toMatch(new RegExp(`^(?!${uid}).`));
  });
  await step('a release shows its objects and values, and the palette rolls it back', async () => {
    await run('helm install shop ./chart --set password=s3cr3t-value');
    await run('helm upgrade shop ./chart --set password=other-value,replicaCount=1');
    await row(inKorean('Helm releases')).click();
    await row(`deployed · ${inKorean('revision {0}', 2)} · `).click();
    await row(/^값$/).click();
    await page
      .locator('.view-line', { hasText: /password:\s'\*\*\*'/ })
      .first()
      .waitFor();
    await row('Deployment ·').waitFor();
    await picture('actions-7-release');
    await runCommand(page, 'Drydock: History and Roll Back');
    await choice(inKorean('Helm release')).waitFor();
    await picture('actions-8-palette');
    await choice(inKorean('Helm release')).click();
    await choice('superseded').click();
    await choice('helm rollback').waitFor();
    await picture('actions-9-release-diff');
    await choice('helm rollback').click();
    await button('Roll back').click();
    await row(`deployed · ${inKorean('revision {0}', 3)} · `).waitFor();
  });
  await run('helm uninstall shop');
  await run('kubectl delete job once');
}
