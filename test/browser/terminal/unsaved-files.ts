import { openFile, runCommand } from '../../../scripts/browser.ts';
import { inKorean as t } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

export const editedFiles = {
  Dockerfile: 'FROM alpine\nCOPY greeting.txt /\nCMD cat /greeting.txt\n',
  'greeting.txt': '',
  'map.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: map',
};

/** Commands that read unsaved files ask first. */
export async function readUnsavedFiles({ page, step }: UserWindow): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const dirtyTab = page.locator('.tab.dirty');
  const append = async (name: string, text: string) => {
    await openFile(page, name);
    await page.locator(`.monaco-editor[data-uri$="${name}"]`).click();
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.press('ArrowRight');
    await page.keyboard.insertText(text);
    await dirtyTab.waitFor();
  };
  await step('docker build offers to save a new file of its context', async () => {
    await append('greeting.txt', 'Ahoy');
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('docker build -q -t greeter . && docker run --rm greeter');
    await terminal.shows(/greeting.txt 파일에 .*\[Y\/n\]/);
    await page.keyboard.press('Enter');
    await terminal.shows('Ahoy');
    await terminal.prompt();
  });
  await step('kubectl applies a folder as it is after a no, and with the change after a yes', async () => {
    await append('map.yaml', '-2');
    for (const [answer, result] of [
      ['n', 'configmap/map created'],
      ['y', 'configmap/map-2 created'],
    ] as const) {
      await terminal.enter('kubectl apply -f .');
      await terminal.shows(/map.yaml 파일에 .*\[Y\/n\]$/);
      await picture('unsaved-question');
      await terminal.enter(answer);
      await terminal.shows(result);
      await terminal.prompt();
    }
  });
  await step('the system’s shell gets a notification that saves', async () => {
    await append('map.yaml', '3');
    await runCommand(page, 'Create New Terminal (With Profile)');
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Drydock (system shell)' }).click();
    await terminal.shows(/@.*[$#]$/);
    await terminal.enter('cat map.yaml');
    await toast('map.yaml').waitFor();
    await picture('unsaved-system');
    await toast('map.yaml')
      .getByRole('button', { name: t('Save'), exact: true })
      .click();
    await dirtyTab.waitFor({ state: 'detached' });
  });
}
