import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { root } from '../../../scripts/root.ts';
import { inKorean } from '../../support/window/korean.ts';
import { pressNext, takeLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { openTimeLine } from '../time-line.ts';

/** Takes the lesson about backups, and then backs up and restores in each way. */
export async function backUpAndRestore({ page, step, code, workspace }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const dialog = page.locator('.monaco-dialog-box');
  const toast = (text: string) => page.locator('.notification-toast', { hasText: text }).first();
  const agree = async (text: string, name: string) => {
    await dialog.filter({ hasText: text }).waitFor();
    await picture(name);
    await dialog.locator('.monaco-button', { hasText: '복구' }).click();
    await toast('클러스터를 복구했습니다').waitFor();
  };
  await runCommand(page, 'Drydock: Open Graph');
  await step('the lesson about backups can be taken', async () => {
    await pressNext(await takeLesson(page, code.lab, 'etcd-backup', 'ko')); // the summary brings the terminal back
  });
  await step('a moment of the time line is restored after a question, and that is undone', async () => {
    const run = 'kubectl delete namespace bookshop'; // Clean up would delete the time line too
    await terminalOf(page).runs({ run }, () => terminalOf(page).enter(run));
    await runCommand(page, 'Drydock: Open Graph');
    const graph = await webviewWith(page, '.time-toggle');
    const slider = await openTimeLine(graph);
    await slider.click();
    const moment = graph.locator('.past', { hasText: '클러스터 복구됨' });
    await slider.press('End');
    while ((await moment.count()) === 0) {
      const notice = await graph.locator('.past span').elementHandles();
      await slider.press('ArrowLeft');
      for (const old of notice) await graph.waitForFunction((span) => !span.isConnected, old); // each moment draws it anew
      await graph.locator('.past', { hasText: await graph.locator('.when b').innerText() }).waitFor();
    }
    await picture('60-restore-to-here');
    await graph.locator('.past .link', { hasText: '이 시점으로 복구' }).click();
    await dialog.filter({ hasText: inKorean('Lesson lab') }).waitFor();
    await agree('Namespace bookshop', '61-restore-question');
    await graph.locator('.past').waitFor({ state: 'hidden' });
    await graph.locator('.summary', { hasText: '3개 중 3개' }).waitFor();
    await picture('62-restored');
    await toast('클러스터를 복구했습니다').locator('.monaco-button', { hasText: '되돌리기' }).click();
    await agree('삭제 ', '63-undo-question');
    await graph.locator('.summary', { hasText: '3개 중' }).waitFor({ state: 'detached' });
  });
  await step('the cluster is saved to a file, and restored from it in the explorer', async () => {
    await closeAllEditors(page);
    await page.locator('.statusbar-item', { hasText: inKorean('My lab') }).waitFor();
    await page.locator('.part.sidebar').waitFor(); // the user's layout is back
    await runCommand(page, 'Notifications: Clear All Notifications');
    await runCommand(page, 'Drydock: Back Up Cluster to a File');
    await page.locator('.quick-input-widget', { hasText: '시크릿도 들어갑니다' }).waitFor();
    await page.locator('.quick-input-widget .monaco-button', { hasText: 'OK' }).click();
    await toast('cluster-backup.db').waitFor();
    if (!existsSync(path.join(workspace, 'cluster-backup.db'))) throw new Error('the file is missing');
    await runCommand(page, 'View: Show Explorer');
    await partsOf(page).row('cluster-backup.db').click({ button: 'right' });
    await page.locator('.action-label', { hasText: 'Restore Cluster from a File' }).hover();
    await picture('64-explorer');
    await page.keyboard.press('Enter');
    await agree('오브젝트는 지금과 같습니다', '65-file-question');
  });
  await step('a restore on the node offers its undo in the window', async () => {
    await runCommand(page, 'Notifications: Clear All Notifications');
    const env = { ...process.env, DRYDOCK_LAB: code.lab, DRYDOCK_KUBECONFIG: path.join(code.lab, 'kubeconfig') };
    const script = `cd /etc/kubernetes/pki/etcd
        etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=server.crt --key=server.key snapshot save /root/old.db
        kubectl create secret generic mine
        rm -rf /var/lib/etcd; etcdutl snapshot restore /root/old.db --data-dir=/var/lib/etcd`;
    await promisify(execFile)(process.execPath, [path.join(root, 'dist', 'cli.js'), 'ssh', 'node-1', script], {
      env,
    });
    await toast('클러스터를 복구했습니다').locator('.monaco-button', { hasText: '되돌리기' }).click();
    await agree('Secret default/mine', '66-undo-of-the-node');
  });
}
