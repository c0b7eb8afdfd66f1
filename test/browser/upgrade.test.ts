// @module-tag fixed-ports
import assert from 'node:assert/strict';
import { copyFileSync, mkdtempSync } from 'node:fs';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { closeWelcome, reloadWindow, runCommand, webviewWith } from '../../scripts/browser.ts';
import { lessonsFolder, readLessonAt } from '../../scripts/lesson/course.ts';
import { root } from '../../scripts/root.ts';
import { connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../src/kubernetes/api/index.ts';
import { buildRelease } from '../releases/build-release.ts';
import { untilBaseline } from '../support/window/stored-state.ts';
import { swapBuild } from '../support/window/swap-build.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, waitMsMax } from '../support/window/walk.ts';

/** A lesson and the project are begun in the last release that had one lab, and go on after the update. */
it('a lesson goes on after an update', async ({ walk }) => {
  const scratch = mkdtempSync(path.join(walk.scratch, 'u'));
  const { checkout } = buildRelease('204befc7');
  const code = await startVsCode({ ...walk, scratch }, 'u');
  swapBuild(scratch, checkout);
  const page = await code.open(path.join(scratch, 'work'));
  await page.setViewportSize({ width: 1366, height: 768 });
  await closeWelcome(page);
  const terminal = terminalOf(page);
  let panel: Frame;
  const open = async (id: string) => (panel = await openLesson(page, (await readLessonAt(id, 'en')).title));
  const status = (text: string) => page.locator('.statusbar-item', { hasText: text }).waitFor();
  const run = async (folder: string, line: string) => {
    await panel.locator('.checks .missing').first().waitFor();
    await terminal.shows(new RegExp(`${folder}.*\\$$`));
    await terminal.enter(line);
  };
  const applySolution = (name: string) => {
    copyFileSync(
      path.join(lessonsFolder, 'project-1', 'solutions', name),
      path.join(scratch, 'drydock-guestbook', 'files', name),
    );
    return run('files', `kubectl apply -f ${name}`);
  };

  await walk.step('the release takes half of a lesson and half of a milestone', async () => {
    await (await open('heal-and-scale')).locator('.option').first().click();
    await goOn(panel);
    await run('heal-and-scale', 'kubectl apply -f files/kubia-rc.yaml');
    await goOn(panel);
    await goOn(await open('project-1'));
    await applySolution('web.yaml');
    await goOn(panel);
    await untilBaseline(page, code.lab, 'project-1', 'service');
    await runCommand(page, 'Drydock: Stop Cluster');
    await status('stopped');
  });
  await walk.step('after the update, the project goes on in the user’s lab, also in a new milestone', async () => {
    swapBuild(scratch, root);
    await reloadWindow(page);
    await status('My lab · 3 nodes');
    panel = await webviewWith(page, '.checks');
    await applySolution('web-service.yaml');
    await panel.locator('.checks .passed').first().waitFor();
    await panel.locator('[data-focus=retry]').click();
    await page.locator('.monaco-dialog-box', { hasText: 'nothing replaces them' }).waitFor();
    await partsOf(page).picture('upgrade-project');
    await page.keyboard.press('Escape');
    await goOn(await open('project-2'));
    await panel.locator('.checks').waitFor();
    await status('My lab · 3 nodes');
  });
  await walk.step('the lesson goes on there too, until Retry moves it to a lab of its own', async () => {
    await open('heal-and-scale');
    await run('heal-and-scale', 'kubectl delete pod --all');
    await goOn(panel);
    await status('My lab · 3 nodes');
    await panel.locator('[data-focus=retry]').click();
    await page.locator('.monaco-dialog-box .monaco-button:not(.secondary)').click();
    await panel.locator('.replayed').waitFor();
    await status('Lesson lab · 3 nodes');
    assert.equal(await panel.locator('.bar [data-played]').count(), 0);
    const lab = await connectSession(path.join(code.lab, 'kubeconfig'), waitMsMax, () => undefined);
    const { items } = await lab.client.resource(resourceRefs.Namespace).list().finally(lab.dispose);
    const names = items.map(({ metadata }) => metadata.name).filter((name) => !name.startsWith('kube-'));
    assert.deepEqual(names, ['default', 'guestbook']);
  });
});
