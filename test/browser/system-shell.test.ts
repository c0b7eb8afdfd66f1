import path from 'node:path';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { until } from '../../scripts/lesson/until.ts';
import { it } from '../support/window/fixture.ts';
import { untilBaseline } from '../support/window/stored-state.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { openWindow, writeFiles } from '../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../support/window/walk.ts';
import { enterReported } from './system-shell/enter-reported.ts';
import { waitForCommands, waitingLesson } from './system-shell/lesson-waits.ts';

/** A user who has chosen the system's shell, in a folder that is trusted only later. */
it('a user takes lessons in the system’s shell', async ({ walk }) => {
  const home = path.join(walk.scratch, 'home');
  // This user works with another cluster, too. The lab's kubectl must win.
  writeFiles(home, { '.bashrc': 'export KUBECONFIG="$HOME/production"\nalias kubectl="echo another kubectl"\n' });
  const window = await openWindow(walk, {
    folder: 'later',
    files: { ...waitingLesson, '.vscode/settings.json': '{ "drydock.kubectl": "builtin" }' },
    settings: {
      'drydock.lessonButtons': 'all',
      'terminal.integrated.allowInUntrustedWorkspace': true,
      'security.workspace.trust.enabled': true,
      'security.workspace.trust.startupPrompt': 'always',
    },
    environment: { HOME: home, SHELL: '/bin/bash' },
    asksForTrust: true,
    keepsWelcome: true,
  });
  const { page, step, lab, workspace } = window;
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const closeAll = async () => {
    await runCommand(page, 'Terminal: Kill All Terminals');
    await page.locator('.terminal-wrapper').first().waitFor({ state: 'detached' });
  };
  await step('the computer’s programs run in an open terminal once the folder is trusted', async () => {
    await page
      .locator('.monaco-button', { hasText: /^No, / })
      .first()
      .click({ timeout: 3 * waitMsMax });
    await webviewWith(page, '.summary');
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('kubectl get nodes; git --version');
    await terminal.shows(/node-3[\s\S]*only in a folder that you trust/);
    await runCommand(page, 'Drydock: Trust This Folder');
    await page
      .locator('.workspace-trust-editor .monaco-button', { hasText: /^Trust$/ })
      .first()
      .click();
    await page.locator('.statusbar-item', { hasText: 'Restricted Mode' }).waitFor({ state: 'detached' });
    // The shell hears of the trust a moment after the status bar.
    const runsGit = async (): Promise<boolean> => {
      await terminal.runs({ run: 'git --version' }, () => terminal.enter('git --version'));
      return (await terminal.text()).includes('git version');
    };
    await until(() => 'git is still refused', runsGit, 500);
    await terminal.shows(/later \$$/); // the folder is mounted now
  });
  await step('each kind of terminal has a profile', async () => {
    for (const [profile, prompt] of [
      ['Drydock (kubectl)', /^Drydock.*\nlater \$$/],
      ['Drydock (system shell)', /@.*[$#]$/],
    ] as const) {
      await runCommand(page, 'Create New Terminal (With Profile)'); // it needs the panel open
      await page.locator('.quick-input-list .monaco-list-row', { hasText: profile }).click();
      await terminal.shows(prompt);
      await terminal.enter('kubectl get nodes');
      await terminal.shows('node-3');
    }
    await closeAll();
  });

  writeFiles(workspace, { '.vscode/settings.json': '{ "drydock.kubectl": "builtin", "drydock.terminal": "system" }' });
  await waitForCommands(window);
  await step('a command that fails does not count', async () => {
    const lesson = await openLesson(page, 'Labels and selectors: grouping pods');
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await untilBaseline(page, lab, 'labels', 'select');
    await terminal.shows(/labels[$#]$/);
    await enterReported(page, 'kubectl get pods -l app=kubia -o "jsonpath={.items[99]}"');
    await lesson.locator('.checks').getByText('The command has failed').waitFor();
    await lesson.getByRole('button', { name: 'Run kubectl get pods -l app=kubia' }).click();
    await lesson.locator('.checks .passed').waitFor();
    await closeAll();
  });
  await step('a command is not run where it might reach another cluster; a plain shell is the way out', async () => {
    writeFiles(home, { '.bashrc': 'PROMPT_COMMAND=\n' }); // what keeps our kubectl first is gone
    await (await webviewWith(page, '.command')).locator('.command button').first().click();
    const warning = toast('Not run: the settings of your shell');
    await warning.waitFor();
    await picture('46-not-run');
    await warning.locator('.monaco-button', { hasText: 'Use a Plain Shell' }).click();
    await terminal.shows('LABELS');
  });
});
