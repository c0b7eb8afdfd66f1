import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { closeTab, runCommand, systemKeys, webviewWith } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { untilBaseline } from '../support/window/stored-state.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { laptop, openWindow, writeFiles } from '../support/window/user-window.ts';
import { partsOf, type Step } from '../support/window/walk.ts';
import { editedFiles, readUnsavedFiles } from './terminal/unsaved-files.ts';

/** A teacher's lesson as a release could run it: its second and third buttons type into the container's shell. */
const teacherFiles = {
  '.drydock/lessons/inside/lesson.yaml': `id: inside
minutes: 5
namespace: inside
start: [start/web.yaml]
steps:
  - id: look
    type: observe
    options: [a, b]
    right: a
    commands:
      - kubectl exec -it web -- sh
      - echo "in-$(hostname)"
      - exit
      - sleep 600
      - echo "after-$((6 * 7))"
`,
  '.drydock/lessons/inside/ko.md':
    '# 안에서\n\n요약\n\n## look: 들어가기\n\n본문\n\n- option a: 가\n- option b: 나\n- reply b: 아니요\n',
  '.drydock/lessons/inside/start/web.yaml':
    '{ apiVersion: v1, kind: Pod, metadata: { name: web }, spec: { containers: [{ name: web, image: nginx }] } }',
};
const heredoc = `kubectl apply -f - <<EOF
apiVersion: v1
kind: ConfigMap
metadata:
  name: greeting
data:
  word: 안녕하세요
EOF`;

/** The lab's terminal in a window, in Korean, and then the system's shell beside it. */
it('the lab’s terminal works in a window', async ({ walk }) => {
  const home = path.join(walk.scratch, 'home');
  // This learner's own kubectl fails, and never reaches a server.
  writeFiles(home, { '.bashrc': 'kubectl() { echo another kubectl; return 1; }\n' });
  const window = await openWindow(walk, {
    folder: '수업',
    files: { ...teacherFiles, ...editedFiles },
    language: 'ko',
    size: laptop,
    settings: { 'drydock.lessonButtons': 'all' },
    environment: { HOME: home, SHELL: '/bin/bash' },
  });
  const { page, step, lab, workspace } = window;
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await readUnsavedFiles(window);
  await clearWindow(window);
  await inWorkspace(page, workspace, step);
  await inLessons(page, lab, step);
  await onSystemShell(page, step);
});

async function inWorkspace(page: Page, workspace: string, step: Step): Promise<void> {
  const { picture } = partsOf(page);
  const terminal = terminalOf(page);
  await step('Korean is typed and corrected, and a pasted heredoc is applied', async () => {
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows('수업 $');
    await terminal.focus();
    await page.keyboard.type('echo 한글 입력기');
    await page.keyboard.press('Backspace');
    await page.keyboard.type(' > 메모.txt\n');
    await terminal.prompt();
    assert.equal(readFileSync(path.join(workspace, '메모.txt'), 'utf8'), '한글 입력\n');
    await page.evaluate(`navigator.clipboard.writeText(${JSON.stringify(heredoc)})`);
    await page.keyboard.press(systemKeys.pasteInTerminal);
    await terminal.shows(/EOF$/);
    await page.keyboard.press('Enter');
    await terminal.shows('configmap/greeting created');
    await picture('90-terminal-korean');
  });
  await step('kubectl edit and code open files in the editor', async () => {
    await terminal.enter('kubectl edit configmap greeting');
    await page.locator('.view-line', { hasText: '안녕하세요' }).first().click();
    await page.keyboard.press('End');
    await page.keyboard.type('!');
    await page.locator('.view-line', { hasText: '안녕하세요!' }).waitFor();
    const lens = page.locator('.codelens-decoration a', { hasText: '저장하고 닫기' });
    await lens.waitFor();
    await picture('90-terminal-edit');
    await lens.click();
    await terminal.shows('configmap/greeting edited');
    await terminal.enter('code 메모.txt');
    await closeTab(page, '메모.txt');
  });
  await step('a command explains its flags, and Tab completes one', async () => {
    await terminal.focus();
    await terminal.runs({ run: 'ls --help' }, () => page.keyboard.type('ls --help\n'));
    await terminal.shows(/ls --help\n[\s\S]*-a, --all/);
    await page.keyboard.type('cp --rec\t');
    await terminal.shows(/\$ cp --recursive$/);
    await picture('90-terminal-help');
    await page.keyboard.press('Control+C');
    await terminal.prompt();
  });
  await step('a shell that dies says so, and Enter starts a new one', async () => {
    await terminal.enter(`perl -e 'kill 9, getppid'`);
    await terminal.shows('SIGKILL');
    await picture('91-terminal-died');
    await page.keyboard.press('Enter');
    await terminal.prompt();
  });
  await step('exit closes it, and a new one works while the lab is stopped', async () => {
    await terminal.enter('exit 3');
    await page.locator('.terminal-wrapper').waitFor({ state: 'detached' });
    await runCommand(page, 'Drydock: Stop Cluster');
    await page
      .locator('.statusbar-item', { hasText: /중지|멈/ })
      .first()
      .waitFor();
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.prompt();
    await terminal.enter('cat 메모.txt; kubectl get nodes');
    await terminal.shows(/꺼져 있습니다[\s\S]*\n한글 입력\n[\s\S]* \$$/);
    await picture('92-terminal-stopped');
    await runCommand(page, 'Drydock: Start Cluster');
    await page.locator('.statusbar-item', { hasText: '노드 3개' }).waitFor();
    await terminal.enter('kubectl get nodes');
    await terminal.shows('node-3');
  });
}

const press = (lesson: Frame, command: string) => lesson.getByRole('button', { name: command }).first().click();

async function inLessons(page: Page, lab: string, step: Step): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const count = () => page.locator('.terminal-wrapper').count();
  await step('a lesson takes the terminal, and a command that fails does not count', async () => {
    const lesson = await openLesson(page, '모니터링: Prometheus와 메트릭');
    await terminal.shows(/monitoring \$$/); // before any button is pressed
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await untilBaseline(page, lab, 'monitoring', 'top');
    await press(lesson, 'kubectl top nodes');
    await terminal.shows(/top nodes\n[\s\S]*monitoring \$$/);
    await terminal.enter('kubectl top pods no-such-pod');
    const check = lesson.locator('.checks li').first();
    await check.getByText('명령이 실패했습니다').waitFor();
    await picture('93-terminal-failed');
    await terminal.enter('until kubectl top pods; do sleep 3; done');
    await check.and(lesson.locator('.passed')).waitFor();
    assert.equal(await count(), 1);
  });
  await step('the terminal goes along to the next lesson, which ends its program', async () => {
    await terminal.prompt();
    await terminal.enter('vi notes');
    await openLesson(page, '안에서');
    await terminal.shows(/inside \$$/);
    assert.equal(await count(), 1);
  });
  await step('a button types into the lesson’s shell in a container, and into no other program', async () => {
    const lesson = await webviewWith(page, '.command');
    await press(lesson, 'kubectl exec');
    await terminal.shows(/#$/);
    await press(lesson, 'echo "in-');
    await terminal.shows('in-web');
    await press(lesson, 'exit');
    await terminal.shows(/inside \$$/);
    await press(lesson, 'sleep 600');
    await press(lesson, 'echo "after-');
    await toast('명령이 끝나면').waitFor();
    await picture('94-terminal-waits');
    assert.doesNotMatch(await terminal.text(), /after-/);
    await toast('명령이 끝나면').locator('.monaco-button').click();
    await terminal.shows('after-42');
    await terminal.enter('echo reading; cat');
    await terminal.shows(/\nreading$/);
    await page.locator('.editor-group-container').last().locator('.tab').first().click();
    await terminal.shows(/sleep 600$/);
    await terminal.focus();
    await page.keyboard.press('Control+C');
    await terminal.prompt();
    await press(lesson, 'echo "after-');
    await terminal.shows(/sleep 600[\s\S]*after-42/);
  });
}

async function onSystemShell(page: Page, step: Step): Promise<void> {
  const { picture, toast } = partsOf(page);
  const terminal = terminalOf(page);
  const anyPrompt = /[$#]$/;
  const closeAll = async () => {
    await runCommand(page, 'Terminal: Kill All Terminals');
    await page.locator('.terminal-wrapper').first().waitFor({ state: 'detached' });
  };
  await step('a program that needs a console is typed into the system’s shell', async () => {
    await terminal.enter(`ssh -V "it's here"`);
    await terminal.shows(/[$#] ssh -V 'it'\\''s here'$/);
    await closeAll();
  });
  await step('a kubectl that fails in an ordinary terminal brings one offer', async () => {
    await runCommand(page, 'Terminal: Create New Terminal');
    await terminal.shows(anyPrompt);
    await terminal.enter('kubectl get pods');
    await toast('kubectl이 실패했습니다').waitFor();
    await picture('95-terminal-offer');
    await terminal.runs({ run: 'kubectl get nodes' }, () => terminal.enter('kubectl get nodes'));
    await toast('kubectl이 실패했습니다').locator('.monaco-button').click();
    await terminal.shows('Drydock');
    await toast('kubectl이 실패했습니다').waitFor({ state: 'detached' });
    await closeAll();
  });
}
