import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { recordedFile } from '../../releases/releases.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, type VsCode } from '../../support/window/walk.ts';

/** Stores the lab of 0.8, to which an untrusted folder has written. */
export function storeMarkedLab({ lab }: VsCode): void {
  const storage = path.dirname(lab);
  mkdirSync(storage, { recursive: true });
  const input = readFileSync(recordedFile('3a4ebb62', 'untrusted-marks.tar.gz'));
  execFileSync('tar', ['-x', '-z', '-f', '-'], { cwd: storage, input });
}

/** That lab waits until the user trusts its objects. */
export async function trustMarkedLab({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const dialog = page.locator('.monaco-dialog-box');
  const answer = (name: string) => dialog.getByRole('button', { name: t(name), exact: true }).click();
  const notice = async () => (await webviewWith(page, '.time-toggle')).locator('.notice.trust');

  await step('the question lists the objects', async () => {
    await dialog.filter({ hasText: t('Do you trust these objects from an untrusted folder?') }).waitFor();
    await picture('marks-question');
    assert.match(await dialog.innerText(), /\/home\/kim\/stranger:\s.*Job default\/once.*Node node-2.*DockerVolume/);
  });
  await step('Enter shows the whole list, and trusts nothing', async () => {
    await page.keyboard.press('Enter');
    await page.locator('.view-line', { hasText: /DockerVolume\stheirs/ }).waitFor();
  });
  await step('after Not now, the lab still waits, also after a restart', async () => {
    await runCommand(page, 'Drydock: Review Objects from Untrusted Folders');
    await answer('Not now');
    await runCommand(page, 'Drydock: Restart Cluster');
    await runCommand(page, 'Drydock: Open Graph');
    await (await webviewWith(page, '.time-toggle')).getByText('WaitingForTrust').first().waitFor();
    await (await notice()).waitFor();
    await picture('marks-waiting');
  });
  await step("the graph's notice leads to the question, and Trust starts what has waited", async () => {
    await (await notice()).getByRole('button').click();
    await answer('Trust');
    await (await notice()).waitFor({ state: 'hidden' });
    await (await webviewWith(page, '.time-toggle')).getByText('WaitingForTrust').first().waitFor({ state: 'hidden' });
    await picture('marks-trusted');
  });
}
