import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { reloadWindow, runCommand } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** Work on a node that is not on the disk yet, when the window or the lab ends. */
export async function keepWorkOnNode({ page, step, lab }: UserWindow): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const editorWith = (text: string) => page.locator('.editor-instance .view-lines', { hasText: text });
  const runOnNode = async (line: string): Promise<void> => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('ssh node-2');
    await terminal.shows(/root@node-2:~#$/);
    await terminal.enter(line);
  };
  const volumes = path.join(lab, 'volumes');
  const writeOnBrokenDisk = async (): Promise<void> => {
    rmSync(volumes, { recursive: true });
    writeFileSync(volumes, '');
    await terminal.enter('clear; touch new; sync');
    await terminal.shows('sync: error');
  };

  await step('the unsaved text of nano is back after a reload, and saving says what to do', async () => {
    await runOnNode('echo first >note.txt; nano note.txt');
    await editorWith('first').click();
    await page.keyboard.insertText('숙제');
    await page.locator('.tab.dirty').waitFor();
    await page.waitForTimeout(3000); // VS Code makes its backup after a second, and shows no sign of it
    await reloadWindow(page);
    await editorWith('숙제').click();
    await page.keyboard.press('ControlOrMeta+S');
    await toast(
      t('The command that opened this file has ended. Copy your changes, and open the file again.'),
    ).waitFor();
    await page.locator('.tab.dirty').waitFor();
    await picture('unsaved-work-restored');
  });
  await step('it survives another reload, and reaches the node through a new nano', async () => {
    await reloadWindow(page);
    await editorWith('숙제').click();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.press('ControlOrMeta+C');
    await runOnNode('nano note.txt; cat note.txt');
    await editorWith('first').filter({ hasNotText: '숙제' }).click();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.press('ControlOrMeta+V');
    await page.locator('.tab.active.dirty').waitFor();
    await page.keyboard.press('ControlOrMeta+S');
    await page.locator('.tab.active:not(.dirty) .tab-actions a').click();
    await terminal.shows('first\n숙제');
  });
  await step('a stop that fails while the window closes is reported at the next start', async () => {
    await writeOnBrokenDisk();
    await reloadWindow(page);
    await toast('지난번에 클러스터를 중지할 때').waitFor();
    rmSync(volumes);
  });
  await step('Stop Cluster says what it could not save', async () => {
    await runOnNode('touch old; sync; echo synced $?');
    await terminal.shows('synced 0');
    await writeOnBrokenDisk();
    await runCommand(page, 'Drydock: Stop Cluster');
    await toast(/저장하지 못했습니다: .*node-2/).waitFor();
    await picture('unsaved-work-stop');
  });
}
