import { rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, reloadWindow, runCommand } from '../../scripts/browser.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode } from '../support/window/walk.ts';

/** Work on a node that is not on the disk yet, when the window or the lab ends. */
it('work on a node survives the end of a window or a lab', async ({ walk: options }) => {
  const code = await startVsCode(options, 'unsaved-work');
  const page = await code.open(path.join(options.scratch, 'unsaved'));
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
  const volumes = path.join(code.lab, 'volumes');
  const writeOnBrokenDisk = async (): Promise<void> => {
    rmSync(volumes, { recursive: true });
    writeFileSync(volumes, '');
    await terminal.enter('clear; touch new; sync');
    await terminal.shows('sync: error');
  };

  await options.step('the unsaved text of nano is back after a reload, and saving says what to do', async () => {
    await closeWelcome(page);
    await runOnNode('echo first >note.txt; nano note.txt');
    await editorWith('first').click();
    await page.keyboard.insertText('숙제');
    await page.locator('.tab.dirty').waitFor();
    await page.waitForTimeout(3000); // VS Code makes its backup after a second, and shows no sign of it
    await reloadWindow(page);
    await editorWith('숙제').click();
    await page.keyboard.press('ControlOrMeta+S');
    await toast('Copy your changes').waitFor();
    await page.locator('.tab.dirty').waitFor();
    await picture('unsaved-work-restored');
  });
  await options.step('it survives another reload, and reaches the node through a new nano', async () => {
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
  await options.step('a stop that fails while the window closes is reported at the next start', async () => {
    await writeOnBrokenDisk();
    await reloadWindow(page);
    await toast('when it last stopped').waitFor();
    rmSync(volumes);
  });
  await options.step('Stop Cluster says what it could not save', async () => {
    await runOnNode('touch old; sync; echo synced $?');
    await terminal.shows('synced 0');
    await writeOnBrokenDisk();
    await runCommand(page, 'Drydock: Stop Cluster');
    await toast(/could not save everything: .*node node-2/).waitFor();
    await picture('unsaved-work-stop');
  });
});
