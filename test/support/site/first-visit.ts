/** The steps of a Korean learner's first visit, for each browser that Playwright drives. */
import type { Frame, Page } from 'playwright-core';
import { webviewWith } from '../../../scripts/browser.ts';
import { chooseOption, goOn, pressNext } from '../window/take-lesson.ts';
import { openTerminal, runInTerminal, type Site, siteTerminalOf, untilEditor, untilShown } from './site-tab.ts';

/** With these answers, the welcome page leads to the first lesson about Kubernetes. */
const dockerAnswers = ['첫 번째 컨테이너만', '8080', '레지스트리에 올린 이미지'];

/** Opens the site, presses the welcome page's button, and waits until the app's pods are ready. Returns that page. */
export async function startFirstApp(page: Page, site: Site): Promise<Frame> {
  await page.goto(site.url);
  await untilEditor(page);
  const welcome = await webviewWith(page, 'button.start:has-text("첫 번째 앱 실행하기")');
  await welcome.locator('button.start').first().click();
  await webviewWith(page, '.summary:has-text("파드 2개 중 2개 준비됨")');
  return welcome;
}

/** Opens a terminal with its key, and lists the first app's pods there. */
export async function listFirstPods(page: Page): Promise<void> {
  await openTerminal(page);
  await runInTerminal(page, 'kubectl get pods', /(hello-\S+\s+1\/1\s+Running.*){2}/);
}

/** Returns the tab that `act` opens. A slow machine may take so long after the click that the site asks for another one. */
export async function openTab(lab: Page, act: () => Promise<void>): Promise<Page> {
  let tab: Page | undefined;
  const opened = lab.context().waitForEvent('page');
  void opened.then((page) => (tab = page)).catch(() => undefined); // the last line reports it
  await act();
  const button = lab.locator('#notices .new-tab button:visible');
  await Promise.race([opened, button.waitFor()]);
  if (tab === undefined) await button.click();
  return opened;
}

/** Goes from the welcome page into the lesson first-app, up to its step about port forwarding. Returns its page. */
export async function beginFirstLesson(page: Page): Promise<Frame> {
  await page.locator('.tab', { hasText: '시작 안내' }).locator('.label-name').click();
  const welcome = await webviewWith(page, 'button.start');
  await welcome.getByText('도커를 이미 안다면').click();
  for (const answer of dockerAnswers) await welcome.locator('button.option', { hasText: answer }).click();
  await welcome.locator('button.start:visible', { hasText: '쿠버네티스부터 시작하기' }).click();
  const lesson = await webviewWith(page, '.bar');
  await lesson.locator('.option').first().click();
  await goOn(lesson);

  await untilShown(page, '$');
  await runInTerminal(page, 'kubectl run kubia --image=luksa/kubia --port=8080', 'pod/kubia created');
  await goOn(lesson);

  // A pod without a probe is Ready before its program listens.
  const request = 'until kubectl exec kubia -- curl -s localhost:8080; do sleep 1; done; kubectl get pods -o wide';
  await runInTerminal(page, `clear; ${request}`, /You've hit kubia.*10\.244\./);
  const [address = ''] = /10\.244\.\d+\.\d+/.exec(await siteTerminalOf(page).innerText()) ?? [];
  await lesson.locator('.checks input').pressSequentially(address); // in Firefox, fill causes no change event
  await page.keyboard.press('Enter');
  await goOn(lesson);
  await lesson.locator('h1', { hasText: '포트 포워딩으로 접속하기' }).waitFor();
  return lesson;
}

/** Takes the steps that `beginFirstLesson` has left, and answers the recap. */
export async function finishFirstLesson(lesson: Frame): Promise<void> {
  const page = lesson.page();
  const passed = lesson.locator('.checks .passed');
  await requestThroughTunnel(lesson, 'kubectl port-forward pod/kubia 8888:8080', 8888);
  await goOn(lesson);

  await runInTerminal(page, 'kubectl run old --image=luksa/kubia --generator=run/v1', 'unknown flag');
  await chooseOption(lesson, 0, 'flag');
  await goOn(lesson);

  await runInTerminal(page, 'kubectl run typo --image=ngnix', 'pod/typo created');
  await runInTerminal(page, 'kubectl set image pod/typo typo=nginx', 'image updated');
  await passed.first().waitFor();
  await requestThroughTunnel(lesson, 'clear; kubectl port-forward pod/typo 8900:80', 8900);
  await goOn(lesson);

  await lesson.locator('[data-focus=sentence]').pressSequentially('Its address works only inside.');
  await lesson.locator('.field .button').click();
  for (const [index, option] of ['me', 'pod', 'forward'].entries()) await chooseOption(lesson, index, option);
  await pressNext(lesson);
  await lesson.locator('.lesson-summary pre', { hasText: 'kind: Pod' }).waitFor();
}

/** Opens a tunnel, sends a request from a second terminal, and closes the tunnel once the step has seen it. */
async function requestThroughTunnel(lesson: Frame, command: string, port: number): Promise<void> {
  const page = lesson.page();
  await runInTerminal(page, command, `Forwarding from 127.0.0.1:${port}`);
  await page.keyboard.press('Control+Shift+Backquote');
  const second = page.locator('.terminal-wrapper.active .xterm:visible', {
    hasText: '$',
    hasNotText: /Forwarding|hello-/,
  });
  await second.locator('textarea').focus();
  await page.keyboard.type(`curl localhost:${port}\n`);
  await lesson.locator('.checks .passed', { hasText: '도착했습니다' }).waitFor();
  await page.keyboard.press('ControlOrMeta+J');
  await second.waitFor({ state: 'detached' });
  await siteTerminalOf(page).locator('textarea').focus();
  await page.keyboard.press('Control+C');
  await untilShown(page, /Forwarding.*\$/);
}
