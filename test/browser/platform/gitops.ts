import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeAllEditors, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { root } from '../../../scripts/root.ts';
import { goOn, openLesson } from '../../support/window/take-lesson.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** A user brings a repository of their own to the cluster with the editor's buttons, and then begins the lesson. */
export async function deployFromGit({ page, step, workspace: folder }: UserWindow): Promise<void> {
  cpSync(path.join(root, 'lessons', 'gitops', 'files'), folder, { recursive: true });
  const change = (file: string, from: string, to: string) =>
    writeFileSync(path.join(folder, file), readFileSync(path.join(folder, file), 'utf8').replace(from, to));
  const git = (line: string) =>
    execFileSync('git', `-c user.name=Me -c user.email=me@example.com ${line}`.split(' '), { cwd: folder });
  change('application.yaml', '/path/of/this/folder', folder);
  change('application.yaml', 'namespace: gitops', 'namespace: default');
  for (const line of ['init -qb main', 'add .', 'commit -qm First']) git(line);
  const { picture, row } = partsOf(page);
  const answer = (text: string) => page.locator('.monaco-dialog-box .monaco-button', { hasText: text }).click();
  const type = async (line: string, printed: string) => {
    await page.locator('.terminal-wrapper.active .xterm').first().click();
    await page.keyboard.type(`${line}\n`);
    await page.locator('.terminal-wrapper.active .xterm-rows', { hasText: printed }).waitFor();
  };
  const inGraph = async (selector: string, text: string) =>
    (await webviewWith(page, '.application')).locator(selector, { hasText: text }).first();
  const shows = async (text: string) => (await inGraph('.application', text)).waitFor();
  await step('an Application asks for its repository, and is synced with a button', async () => {
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await row('node-3').waitFor();
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '.summary'); // it takes the focus when it has loaded
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await type('kubectl create namespace argocd', 'argocd created');
    await type('kubectl apply -f application.yaml', 'board created');
    const share = await inGraph('button', 'Share the repository');
    await share.waitFor();
    await picture('80-application-not-shared');
    await share.click();
    await answer('Share');
    await shows('OutOfSync · Missing');
    await (await inGraph('.application button', 'Sync')).click();
    await shows('Synced · Healthy');
  });
  await step('a commit shows as a diff, and the history leads back', async () => {
    change('k8s/board.yaml', 'replicas: 3', 'replicas: 4');
    git('commit -qam More');
    await shows('OutOfSync · Healthy');
    await row('Applications').click();
    await row('OutOfSync').hover();
    await row('OutOfSync').getByRole('button', { name: 'Show Diff' }).click();
    await page.locator('.monaco-diff-editor .view-line', { hasText: /replicas:\s4/ }).waitFor();
    await picture('81-application-diff');
    await row('OutOfSync').hover();
    await row('OutOfSync').getByRole('button', { name: 'Sync', exact: true }).click();
    await row('Synced · Healthy').hover();
    await row('Synced · Healthy').getByRole('button', { name: 'History' }).click();
    const first = page.locator('.quick-input-list .monaco-list-row', { hasText: 'First' });
    await first.waitFor();
    await picture('82-application-history');
    await first.click();
    await page.locator('.quick-input-list .monaco-list-row', { hasText: 'Roll back to commit' }).click();
    await answer('Roll back');
    await row('OutOfSync · Healthy').waitFor();
  });
  await step("the lesson's terminal opens in a repository that needs no settings", async () => {
    await closeAllEditors(page);
    await runCommand(page, 'Drydock: Open Graph'); // as the only editor, it has to make room
    const lesson = await openLesson(page, 'GitOps: deploying with Argo CD');
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await lesson.locator('.command button').first().click();
    await shows('no commit');
    await type('git add . && git commit -m "First version"', 'root-commit');
    await shows('First version');
    await (await inGraph('.application button', 'Sync')).click();
    await lesson.locator('[data-focus=next]:not([aria-disabled])').waitFor();
    await picture('83-gitops-lesson');
  });
}
