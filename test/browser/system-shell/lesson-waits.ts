import assert from 'node:assert/strict';
import { runCommand } from '../../../scripts/browser.ts';
import { openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { enterReported } from './enter-reported.ts';

export const waitingLesson = {
  '.drydock/lessons/waits/lesson.yaml': `id: waits
minutes: 5
namespace: waits
needsSuccess: true
steps:
  - id: look
    type: do
    commands: [kubectl edit node node-1, kubectl get nodes -w]
    afterRestart: [sleep 600]
    checks:
      - { id: edit, request: { command: kubectl edit } }
      - { id: watch, request: { command: kubectl get } }
      - { id: open, object: pods/web }
`,
  '.drydock/lessons/waits/en.md':
    '# Waiting\n\nSummary\n\n## look: Look\n\nText\n\n- check edit: Edited\n- check watch: Watched\n- check open: A pod\n',
};

/** A lesson in the system's shell says what it waits for. */
export async function waitForCommands({ page, step }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  const lesson = await openLesson(page, 'Waiting');
  const passed = lesson.locator('.checks .passed');
  await step('a check waits for kubectl edit, which ends when its changes are discarded', async () => {
    await lesson.locator('.checks .missing').first().waitFor(); // an earlier request would be in the baseline
    await enterReported(page, 'kubectl edit node node-1');
    await page.locator('.view-line', { hasText: 'apiVersion' }).first().click();
    await lesson.getByText('Waiting for the result of: read -p go?; kubectl edit').first().waitFor();
    assert.equal(await passed.count(), 0);
    await picture('96-wait-command');
    await page.keyboard.type('x');
    await page.locator('.tab.dirty').click({ button: 'middle' });
    await page.getByRole('button', { name: "Don't Save" }).click();
    await passed.first().waitFor();
  });
  await step('a watch counts while it runs', async () => {
    await terminal.enter('kubectl get nodes -w');
    await passed.nth(1).waitFor();
    await page.keyboard.press('Control+C');
  });
  await step('after a restart, the learner may skip a long wait', async () => {
    await runCommand(page, 'Drydock: Restart Cluster');
    await lesson.locator('.notice', { hasText: 'sleep 600' }).locator('.button').click();
    const skip = lesson.getByRole('button', { name: 'Go on without waiting' });
    await skip.waitFor();
    await picture('96-wait-restart');
    await skip.click();
    await passed.nth(1).waitFor();
  });
}
