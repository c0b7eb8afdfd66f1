import type { Page } from 'playwright-core';
import { goOn, openLesson } from '../../test/support/window/take-lesson.ts';
import { terminalOf } from '../../test/support/window/terminal-parts.ts';
import { runCommand, webviewWith } from '../browser.ts';
import { readLessonAt } from '../lesson/course.ts';

/** Takes a screenshot of a lesson beside the graph and the terminal. */
export async function captureLesson(page: Page, language: 'en' | 'ko'): Promise<Buffer> {
  await rollOut(page, language);
  await (await webviewWith(page, '.summary')).locator('.summary', { hasText: /4\D+4/ }).waitFor();
  await runCommand(page, 'Notifications: Clear All Notifications');
  await page.mouse.move(0, 0); // no hover in the picture
  await page.waitForTimeout(4000); // the deleted pods give up their places
  return page.screenshot();
}

/** Takes the lesson on rolling updates until the new version runs. */
async function rollOut(page: Page, language: 'en' | 'ko'): Promise<void> {
  const lesson = await openLesson(page, (await readLessonAt('rollout', language)).title);
  const terminal = terminalOf(page);
  const type = async (line: string): Promise<void> => {
    await terminal.prompt();
    await terminal.enter(line);
  };
  await lesson.locator('.option', { hasText: '4' }).click();
  await goOn(lesson);
  await lesson.locator('h1', { hasText: /Deployment, ReplicaSet and pod|디플로이먼트, 레플리카셋, 파드/ }).waitFor();
  await type('kubectl get replicasets');
  await lesson.locator('.option', { hasText: /The ReplicaSet|레플리카셋/ }).click();
  await goOn(lesson);
  await lesson.locator('h1', { hasText: /set image: deploy a new version|새 버전 배포하기/ }).waitFor();
  await type('clear');
  await terminal.shows(/^\[.+\] rollout \$$/);
  await type('kubectl set image deployment/kubia kubia=luksa/kubia:v2');
  await terminal.shows('image updated');
  await type('kubectl rollout status deployment/kubia');
  await terminal.shows('successfully rolled out');
  await type('kubectl exec client -- curl -sS http://kubia');
  await lesson.locator('.result').waitFor();
}
