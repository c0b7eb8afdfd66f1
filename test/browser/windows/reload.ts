import assert from 'node:assert/strict';
import { closeAllEditors, reloadWindow, runCommand, webviewWith } from '../../../scripts/browser.ts';
import { drydockKey, untilStored } from '../../support/window/stored-state.ts';
import { openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { sampleOf } from '../../long/sample.ts';

/** What was open comes back after a reload of the window. The tree is hidden, since it would start the cluster. */
export async function reloadViews({ page, step, lab }: UserWindow): Promise<void> {
  const { picture, row } = partsOf(page);
  const comesBack = async (open: () => Promise<unknown>, isShown: () => Promise<unknown>) => {
    await closeAllEditors(page);
    await open();
    await isShown();
    await page.locator('.activitybar [aria-label^="Search"]').first().click();
    await reloadWindow(page);
    await isShown();
  };
  const showTree = () => page.locator('.activitybar [aria-label^="Drydock"]').first().click();
  await step('the YAML of a live object waits for the cluster after a reload', async () => {
    await comesBack(
      async () => {
        await showTree();
        for (const last of ['node-3', 'ConfigMaps', 'ServiceAccounts']) await row(last).waitFor(); // until then, rows move
        await row('Services').click();
        await row('ClusterIP').dblclick();
      },
      () => page.locator('.view-line', { hasText: 'kind: Service' }).waitFor(),
    );
    await picture('48-reloaded');
  });
  const panels = [
    ['Graph', '[role=columnheader]:has-text("node-3")'],
    ['Dashboard', '.offer button:has-text("Install Prometheus")'],
    ['Course Map', '[role=searchbox]'],
  ] as const;
  for (const [name, part] of sampleOf('panels', panels, 1))
    await step(`${name} comes back after a reload`, () =>
      comesBack(
        () => showTree().then(() => runCommand(page, `Drydock: Open ${name}`)),
        () => webviewWith(page, part),
      ),
    );
  await step('a graph that was hidden during a reload gets no second tab', async () => {
    await comesBack(
      async () => {
        await showTree();
        await runCommand(page, 'Drydock: Open Graph');
        await webviewWith(page, '.summary');
        await runCommand(page, 'Drydock: Open Dashboard');
      },
      () => webviewWith(page, '.offer button'),
    );
    await runCommand(page, 'Drydock: Open Graph');
    await webviewWith(page, '.summary');
    assert.equal(await page.locator('.tab', { hasText: 'Cluster Graph' }).count(), 1);
  });
  await step('a lesson comes back in its lab, with the learner’s objects', async () => {
    const terminal = terminalOf(page);
    await openLesson(page, 'ReplicationControllers: healing and scaling');
    await terminal.shows(/heal-and-scale \$$/);
    await untilStored(page, lab, drydockKey, (state) => state.includes('"sceneId"'));
    await terminal.enter('kubectl run mine --image=nginx');
    await webviewWith(page, '.pod:has-text("mine")');
    await reloadWindow(page);
    await page.locator('.statusbar-item', { hasText: 'Lesson lab · 3 nodes' }).waitFor();
    await webviewWith(page, '.pod:has-text("mine")');
    await terminal.shows(/heal-and-scale \$$/);
    await terminal.enter('kubectl get pods -o name');
    await terminal.shows('\npod/mine\n');
    await picture('48-reloaded-lesson');
  });
}
