import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { openFile, reloadWindow, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { connectSession } from '../../../src/editor/extension/cluster/connection/session.ts';
import { resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { lockHolder, readOpenPorts } from '../../../src/platform/real/index.ts';
import { openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf, waitMsMax } from '../../support/window/walk.ts';

export const ownService = `apiVersion: v1
kind: Service
metadata: { name: mine }
spec: { type: LoadBalancer, selector: { app: mine }, ports: [{ port: 8090 }] }
`;

/** Start here, Retry this step and Show me, and which lab the window uses meanwhile. mine.yaml has `ownService`. */
export async function replaySteps({ page, step, code }: UserWindow): Promise<void> {
  const { picture, lens } = partsOf(page);
  const terminal = terminalOf(page);
  const lesson = await readLessonAt('manifest', 'ko');
  const folder = path.join(code.lab, '..', 'lessons', 'manifest');
  const lessonLab = path.join(code.lab, '..', 'lesson-labs', 'manifest', 'lab');
  let panel: Frame = await openLesson(page, lesson.title);
  const button = (name: string) => panel.locator(`[data-focus=${name}]`);
  const status = (text: string | RegExp) => page.locator('.statusbar-item', { hasText: text }).waitFor();
  const atStep = (id: string) =>
    panel.locator('main h1', { hasText: lesson.steps.find((step) => step.id === id)?.title ?? id }).waitFor();
  const answer = async (name: string, shot?: string) => {
    const choice = page.locator('.monaco-dialog-box').getByRole('button', { name });
    await choice.waitFor();
    if (shot !== undefined) await picture(shot);
    await choice.click();
  };
  const untilReplayed = async () => {
    await panel.locator('.replay').waitFor();
    await panel.locator('.replayed').waitFor();
  };

  await step('Start here in the step bar replays the earlier steps, and marks them as shown', async () => {
    await status(/레슨 실습 환경 · /);
    await panel.locator('.bar button').nth(4).click();
    await answer('여기서 시작', 'replay-question');
    await untilReplayed();
    await atStep('twice');
    await status('파드 2개');
    assert.equal(await panel.locator('.bar [data-played]').count(), 2);
  });
  await step('Retry this step saves an unsaved file, and rebuilds a wrecked lab', async () => {
    await terminal.prompt();
    await terminal.enter('kubectl delete namespace manifest');
    await terminal.shows('deleted');
    await panel.locator('main .task .link', { hasText: 'replicas' }).first().click();
    await page.locator('.monaco-editor.focused[data-uri$="/web.yaml"]').waitFor();
    await page.locator('.monaco-editor.focused .selected-text').first().waitFor();
    await page.keyboard.type('# my words\n');
    await button('retry').click();
    await answer('이 단계 다시');
    await untilReplayed();
    await status('파드 2개');
    await picture('replay-retried');
    assert.match(readFileSync(path.join(folder, 'drydock-backup', '1', 'files', 'web.yaml'), 'utf8'), /# my words/);
    await button('backup').click();
    await page.locator('.monaco-editor[data-uri*="drydock-backup/1"]').waitFor();
  });
  await step('Show me follows the last hint, and Now try it lets the learner do the step', async () => {
    assert.equal(await button('show').count(), 0);
    for (const _ of lesson.steps[4]?.hints ?? []) await button('hint').click();
    await button('show').click();
    await answer('시범 보기');
    await panel.locator('.transcript [data-change="+"]', { hasText: 'replicas: 3' }).waitFor();
    await picture('replay-showing');
    await button('try').waitFor();
    await panel.locator('.bar [aria-current][data-played]').waitFor();
    await picture('replay-shown');
    await button('try').click();
    await untilReplayed();
    await terminal.prompt();
    await terminal.enter('kubectl diff -f files/web.yaml; sleep 2; kubectl scale deployment shop --replicas=3');
    await panel.locator('.bar .done[aria-current]:not([data-played])').waitFor();
    await pressNext(panel);
  });
  await step('a replay can be cancelled, and is offered again after a reload in its middle', async () => {
    await panel.locator('.bar button').nth(10).click();
    await answer('여기서 시작');
    await panel.locator('.transcript li').first().waitFor();
    await button('cancel').click();
    await button('take-over').waitFor();
    await picture('replay-cancelled');
    await button('replay-again').click();
    await panel.locator('.replay[data-phase=running]').waitFor();
    await reloadWindow(page);
    panel = await webviewWith(page, '[data-focus=replay-again]');
    await button('replay-again').click();
    await atStep('write');
    assert(!existsSync(`${lessonLab}.replay`));
  });
  await step('Apply of the user’s file asks for the lab, and the closed lesson’s lab runs on', async () => {
    const pid = await lockHolder(lessonLab);
    await openFile(page, 'mine.yaml');
    await lens('적용').click();
    await answer('레슨을 닫고 내 실습 환경 사용', 'replay-apply');
    await status(/내 실습 환경 · /);
    await until(
      () => 'the user’s lab opens no port',
      async () => (await readOpenPorts(code.lab)).includes(8090),
    );
    const lab = await connectSession(path.join(code.lab, 'kubeconfig'), waitMsMax, () => undefined);
    await lab.client.resource(resourceRefs.Service).get({ namespace: 'default', name: 'mine' });
    await assert.rejects(lab.client.resource(resourceRefs.Namespace).get({ name: 'manifest' }).finally(lab.dispose));
    panel = await openLesson(page, lesson.title);
    await atStep('write');
    assert.equal(await lockHolder(lessonLab), pid);
  });
  await step('Start here in Read opens a step, which avoids the port that the user’s lab holds', async () => {
    panel = await openLesson(page, (await readLessonAt('service-types', 'ko')).title);
    await panel.locator('.option').first().click();
    await pressNext(panel);
    await panel.locator('.facts button', { hasText: '읽기' }).click();
    const start = (await webviewWith(page, '.start-here')).locator('section[id$="/load-balancer"] .start-here');
    await start.scrollIntoViewIfNeeded();
    await picture('replay-read');
    await start.click();
    await answer('여기서 시작');
    panel = await webviewWith(page, '.command:has-text("--port=8091")');
    await picture('replay-port');
    assert.equal(await lockHolder(lessonLab), undefined);
    assert.notEqual(await lockHolder(code.lab), undefined);
  });
}
