import { reloadWindow, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { inKorean } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';

/** Opens the empty machines, runs init, reloads, starts over and goes back. */
export async function setUpMachines({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const status = (text: string) => page.locator('.statusbar-item', { hasText: inKorean(text) });
  const untilStatus = (text: string) => status(text).waitFor({ timeout: 3 * waitMsMax });
  const choose = async (text: string) => {
    await status('kubeadm lab').click();
    await page.getByPlaceholder(inKorean('What do you want to do?')).fill(inKorean(text));
    await page.locator('.quick-input-list .monaco-list-row.focused', { hasText: inKorean(text) }).waitFor();
    await page.keyboard.press('Enter');
  };
  await step('the machines have no cluster, and Inside draws them', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('kubectl run web --image=nginx; kubectl create configmap mine');
    await terminal.shows('configmap/mine created');
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '.pod.ready');
    await runCommand(page, 'Drydock: Build a Cluster with kubeadm');
    await untilStatus('no cluster yet');
    await (await webviewWith(page, '.part.is-api.absent')).locator('.node.absent').nth(2).waitFor();
    await webviewWith(page, `.summary:text-is("${inKorean('No pods of yours')}")`);
    await terminal.enter('kubectl get nodes');
    await terminal.shows('kubeadm init');
    await picture('machines-empty');
  });
  await step('init makes the control plane appear, and a reload keeps it', async () => {
    await terminal.enter('ssh node-1');
    await terminal.shows('root@node-1:~#');
    await terminal.enter(
      'rm /etc/containerd/*; systemctl restart containerd; sed -i s/#// /etc/sysctl.conf; sysctl -p; swapoff -a; sed -i /swap/d /etc/fstab; kubeadm init',
    );
    await terminal.shows('--discovery-token-ca-cert-hash');
    await webviewWith(page, '.node.troubled');
    await picture('machines-init');
    await reloadWindow(page);
    await untilStatus('1 node');
  });
  await step('starting over empties them, and the own lab is as it was', async () => {
    await choose('Start Over with Empty Machines');
    await page.locator('.monaco-dialog-box .monaco-button', { hasText: inKorean('Start over') }).click();
    await untilStatus('no cluster yet');
    await choose('Back to the Lab');
    await status('kubeadm lab').waitFor({ state: 'detached' });
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('kubectl get configmaps -o name');
    await terminal.shows('configmap/mine');
    await picture('machines-back');
  });
}
