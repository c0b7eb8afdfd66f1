import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { runCommand } from '../../../scripts/browser.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** Longer than a window takes to see that the cluster of another one is gone. */
const quietMs = 3000;

/** Two windows with a folder each share one lab. */
export async function shareLab({ page: first, step, code, scratch }: UserWindow): Promise<void> {
  const second = await code.open(path.join(scratch, 'second'));
  await step('a stop in one window holds in the other, until somebody starts the cluster', async () => {
    await shows(second, 'Drydock').or(shows(second, '3 nodes')).first().waitFor();
    await runCommand(second, 'Drydock: Start Cluster');
    await shows(second, '3 nodes').waitFor();
    for (const [one, other] of [
      [second, first],
      [first, second],
    ] as const) {
      await runCommand(one, 'Drydock: Stop Cluster');
      for (const page of [one, other]) await shows(page, 'Drydock: stopped').waitFor();
      await one.waitForTimeout(quietMs);
      for (const page of [one, other]) assert.equal(await shows(page, 'Drydock: stopped').count(), 1);
      assert.equal(await other.locator('.notification-toast', { hasText: 'unexpectedly' }).count(), 0);
      await runCommand(other, 'Drydock: Start Cluster');
      for (const page of [one, other]) await shows(page, '3 nodes').waitFor();
    }
    await partsOf(first).picture('47-two-windows');
  });
  await step('two windows with the same lesson share its lab, and each goes back to the user’s', async () => {
    const title = 'ReplicationControllers: healing and scaling';
    await (await openLesson(first, title)).locator('.option').first().click();
    await terminalOf(first).shows(/heal-and-scale \$$/);
    await shows(first, 'Lesson lab · 3 nodes · 1 pod').waitFor();
    await terminalOf(first).enter('kubectl run shared --image=nginx');
    await shows(first, 'Lesson lab · 3 nodes · 2 pods').waitFor();
    await shows(second, 'My lab · 3 nodes · 0 pods').waitFor();
    await openLesson(second, title);
    await terminalOf(second).shows(/heal-and-scale \$$/);
    for (const page of [first, second]) {
      await shows(page, 'Lesson lab · 3 nodes · 2 pods').waitFor();
      await page.locator('.tab', { hasText: title }).first().click({ button: 'middle' });
      await shows(page, 'My lab · 3 nodes · 0 pods').waitFor();
    }
  });
  await step('when the window that runs the cluster is gone, the other goes on with it', async () => {
    const lock = path.join(code.lab, 'lock');
    const host = () => (existsSync(lock) ? readFileSync(lock, 'utf8') : '');
    const before = host();
    process.kill(parentOf(before), 'SIGKILL'); // the second window started it last
    await until(
      () => 'the other window has not taken the cluster over',
      () => !['', before].includes(host()),
    );
    await shows(first, '3 nodes').waitFor();
    assert.equal(await first.locator('.notification-toast', { hasText: 'stopped unexpectedly' }).count(), 0);
  });
  await second.close();
}

/** The extension host that started a process. */
const parentOf = (pid: string) => Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]);
const shows = (page: Page, text: string) => page.locator('.statusbar-item', { hasText: text });
