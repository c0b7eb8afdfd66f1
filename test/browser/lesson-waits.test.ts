import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode, waitMsMax } from '../support/window/walk.ts';

const lessonFiles = {
  'lesson.yaml': `id: waits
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
  'ko.md':
    '# 기다리기\n\n요약\n\n## look: 보기\n\n본문\n\n- check edit: 편집\n- check watch: 관찰\n- check open: 파드\n',
};

/** A lesson in the system's shell says what it waits for. */
it('a lesson says what it waits for', async ({ walk }) => {
  const workspace = path.join(walk.scratch, 'waits-work');
  const folder = path.join(workspace, '.drydock', 'lessons', 'waits');
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(lessonFiles)) writeFileSync(path.join(folder, name), text);
  const code = await startVsCode(walk, 'lesson-waits', {
    settings: { 'drydock.language': 'ko', 'drydock.terminal': 'system', 'drydock.kubectl': 'builtin' },
    environment: { HOME: workspace, SHELL: '/bin/bash' },
  });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  await webviewWith(page, 'button.start', 3 * waitMsMax);
  await closeWelcome(page);
  const [{ picture }, terminal] = [partsOf(page), terminalOf(page)];
  const lesson = await openLesson(page, '기다리기');
  const passed = lesson.locator('.checks .passed');
  await walk.step('a check waits for kubectl edit, which ends when its changes are discarded', async () => {
    await lesson.locator('.checks .missing').first().waitFor(); // an earlier request would be in the baseline
    await terminal.shows(/[$#]$/);
    // On a busy machine, VS Code may report a command's start only after its first request.
    await terminal.enter('sleep 5; kubectl edit node node-1');
    await page.locator('.view-line', { hasText: 'apiVersion' }).first().click();
    await lesson.getByText('결과를 기다리고 있습니다: sleep 5; kubectl edit').first().waitFor();
    assert.equal(await passed.count(), 0);
    await picture('96-wait-command');
    await page.keyboard.type('x');
    await page.locator('.tab.dirty').click({ button: 'middle' });
    await page.getByRole('button', { name: "Don't Save" }).click();
    await passed.first().waitFor();
  });
  await walk.step('a watch counts while it runs', async () => {
    await terminal.enter('kubectl get nodes -w');
    await passed.nth(1).waitFor();
    await page.keyboard.press('Control+C');
  });
  await walk.step('after a restart, the learner may skip a long wait', async () => {
    await runCommand(page, 'Drydock: Restart Cluster');
    await lesson.locator('.notice', { hasText: 'sleep 600' }).locator('.button').click();
    const skip = lesson.getByRole('button', { name: '기다리지 않고 계속하기' });
    await skip.waitFor();
    await picture('96-wait-restart');
    await skip.click();
    await passed.nth(1).waitFor();
  });
});
