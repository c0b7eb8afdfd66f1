import type { Locator } from 'playwright-core';
import { runCommand, systemKeys, webviewWith } from '../../../scripts/browser.ts';
import { inKorean } from '../../support/window/korean.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { chooseInMenu, partsOf } from '../../support/window/walk.ts';

/** Opens a node's shell from the tree, the graph and the lab's terminal. It ends in a lesson. */
export async function openNodeShells({ page, step }: UserWindow): Promise<void> {
  const { row, picture } = partsOf(page);
  const terminal = terminalOf(page);
  const chooseShell = (target: Locator) => chooseInMenu(page, target, 'Shell');
  const headOf = async (node: string) => (await webviewWith(page, '.head')).locator('.head', { hasText: node });
  await step('the tree opens a shell on a node, which survives its kubelet', async () => {
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await chooseShell(row('node-3'));
    await terminal.shows('root@node-3:~#');
    await terminal.enter('systemctl stop kubelet; systemctl status kubelet -n 1');
    await terminal.shows('inactive (dead)');
  });
  const editInTab = async (command: string, shown: string, typed: string) => {
    await terminal.enter(`clear; ${command} note.yaml; echo "saved: $(tail -n1 note.yaml)"`);
    await page.locator('.editor-instance .view-lines', { hasText: shown }).click();
    await page.keyboard.press(systemKeys.fileEnd);
    await page.keyboard.insertText(typed);
    await page.locator('.tab.dirty').waitFor();
    await page.keyboard.press('ControlOrMeta+S');
    await page.locator('.tab.dirty').waitFor({ state: 'detached' });
    await picture(`node-shell-${command}`);
    await page.locator('.tab', { hasText: 'note.yaml' }).locator('.tab-actions a').click();
    await terminal.shows(new RegExp(`saved: .*${typed}`));
  };
  await step('code opens the node’s file in a tab, and saving writes it to the node', async () => {
    await terminal.enter('echo "name: 웹 서버" > note.yaml');
    await editInTab('code', 'name', 'port: 80');
  });
  await step('the graph opens it from a node’s menu and from its box', async () => {
    await runCommand(page, 'Drydock: Open Graph');
    const head = await headOf('node-2');
    await picture('node-shell-stopped');
    await chooseShell(head);
    await terminal.shows('root@node-2:~#');
    await (await headOf('node-1')).click({ position: { x: 20, y: 10 } });
    await (await webviewWith(page, '.box')).getByRole('button', { name: inKorean('Shell'), exact: true }).click();
    await terminal.shows('root@node-1:~#');
    await picture('node-shell-graph');
  });
  await step('ssh logs in while the kubelet is stopped, and Ctrl-C ends only the remote command', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('ssh node-3');
    await terminal.shows('root@node-3:~#');
    await terminal.enter('systemctl start kubelet; journalctl -fu kubelet');
    await terminal.shows(/Stopped kubelet[\s\S]*Started kubelet/);
    await page.keyboard.press('Control+C');
    await terminal.shows(/root@node-3:~#$/);
    await terminal.enter('exit');
    await terminal.prompt();
    await picture('node-shell-ssh');
  });
  await step('nano does the same through ssh, and vi edits in the terminal', async () => {
    await terminal.enter('ssh node-3');
    await terminal.shows(/root@node-3:~#$/);
    await editInTab('nano', 'port', '81');
    await terminal.enter('vi note.yaml; tail -n1 note.yaml; exit');
    await terminal.shows(':help');
    await page.keyboard.type(':set nu list\nwvj');
    await terminal.shows('-- VISUAL --');
    await picture('node-shell-vi');
    await page.keyboard.press('Escape');
    await page.keyboard.type(':%s/80/90/\nZZ');
    await terminal.shows('port: 9081');
    await terminal.prompt();
  });
  await step('beside a lesson, a new shell has the keyboard focus', async () => {
    await runCommand(page, 'Drydock: Open Lesson');
    await page.getByPlaceholder(inKorean('Lesson'), { exact: true }).fill('node down');
    await page.keyboard.press('Enter');
    await webviewWith(page, '.option');
    await page.locator('.editor-instance .xterm').waitFor();
    await (await headOf('node-9')).waitFor(); // only the lesson's lab has it
    await chooseShell(await headOf('node-2'));
    await page.locator('.editor-instance .xterm:focus-within', { hasText: 'root@node-2:~#' }).waitFor();
  });
}
