// @module-tag browser-only
import assert from 'node:assert/strict';
import { cpSync, rmSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { launchChromiumWithProfile, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { serveSite } from '../../scripts/site/serve.ts';
import { waitFactor } from '../../scripts/wait-limits.ts';
import { buildFirstSite, firstSite, hasCommit } from '../releases/build-release.ts';
import { finishFirstLesson, openTab } from '../support/site/first-visit.ts';
import { koreanTitleOf } from '../support/site/korean-titles.ts';
import {
  appendLine,
  focusFirstGroup,
  runInTerminal,
  saveFile,
  type Site,
  siteTerminalOf,
  startSite,
  untilEditor,
  untilShown,
} from '../support/site/site-tab.ts';
import { outputOf } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean } from '../support/window/korean.ts';
import { goOn } from '../support/window/take-lesson.ts';
import { partsOf, waitMsMax } from '../support/window/walk.ts';

const lessonTitle = '파드: 첫 번째 앱';
const savedLine = '# saved-before';
const unsavedLine = '# unsaved-before';
const uidCommand = 'kubectl get pod kubia -o jsonpath={.metadata.uid}';

/** Resolves with true once VS Code has stored its backup of the unsaved text. */
const hasBackup = `new Promise((resolve, reject) => {
  const opening = indexedDB.open('vscode-web-db');
  opening.onerror = reject;
  opening.onsuccess = () => {
    const store = 'vscode-userdata-store';
    opening.result.transaction(store).objectStore(store).getAll().onsuccess = ({ target }) => {
      opening.result.close();
      resolve(target.result.some((bytes) => new TextDecoder().decode(bytes).includes('${unsavedLine}')));
    };
  };
})`;

it(`the work in the site of ${firstSite} opens whole in today’s`, async ({
  scratch,
  recorder,
  steps: { step },
  skip,
}) => {
  skip(!hasCommit(firstSite), `needs the commit ${firstSite}`);
  const today = await startSite(scratch);
  const folder = path.join(scratch, 'hosted');
  cpSync(await buildFirstSite(), folder, { recursive: true });
  const { url, stop } = await serveSite(folder, { basePath: '/class/lab/' });
  onTestFinished(stop);
  const site: Site = { folder, url };
  const profile = path.join(scratch, 'profile');

  const { uid, podNames } = await workInFirstSite(await openProfile(profile), site);
  rmSync(folder, { recursive: true });
  cpSync(today.folder, folder, { recursive: true });

  const page = await openProfile(profile);
  recorder.watch(page.context());
  const failures: string[] = [];
  page.on('pageerror', (error) => failures.push(String(error.stack)));
  await step('the lesson is open at its step, and its pod runs', async () => {
    await page.goto(site.url);
    await untilEditor(page);
    await showTab(page, lessonTitle);
    await webviewWith(page, 'h1:has-text("포트 포워딩으로 접속하기")');
    await showTab(page, '클러스터 그래프');
    await webviewWith(page, '.pod:has-text("kubia"):has-text("Running")');
    await untilShown(page, 'first-app $');
    assert.equal(await outputOf(page, uidCommand), uid);
    await partsOf(page).picture('site-upgraded');
  });
  await step('the saved files and the unsaved text are there', async () => {
    assert.equal(await outputOf(page, 'cat mine.txt'), '내 메모');
    await showTab(page, 'kubia-rc.yaml');
    for (const line of [savedLine, unsavedLine]) await page.locator('.view-line', { hasText: line }).waitFor();
    await saveFile(page);
  });
  await step('the lesson can be finished', async () => {
    await showTab(page, lessonTitle);
    await finishFirstLesson(await webviewWith(page, '.bar'));
  });
  await step('the learner’s own lab has its app, whose page opens', async () => {
    await page.locator('.tab', { hasText: lessonTitle }).first().click({ button: 'middle' });
    await page.locator('.statusbar-item', { hasText: '내 실습 환경 · 노드 3개 · 파드 2개' }).waitFor();
    await focusFirstGroup(page);
    await runCommand(page, koreanTitleOf('command.welcome'));
    await showTab(page, '시작 안내');
    const welcome = await webviewWith(page, '.go-on');
    await welcome.getByRole('button', { name: inKorean('Show my first app') }).click();
    const name = await openApp(welcome);
    assert.ok(podNames.includes(name), `${name} is none of ${podNames}`);
  });
  await step('nothing has thrown', async () => assert.deepEqual(failures, []));
});

const showTab = (page: Page, title: string): Promise<void> =>
  page.locator('.tab', { hasText: title }).first().locator('.label-name').click();

/** Starts Chromium with a profile that outlasts it, and returns its tab. */
async function openProfile(profile: string): Promise<Page> {
  const context = await launchChromiumWithProfile(profile);
  onTestFinished(() => context.close());
  context.setDefaultTimeout(waitMsMax * waitFactor());
  const page = context.pages()[0] ?? (await context.newPage());
  await page.setViewportSize({ width: 1366, height: 768 });
  return page;
}

/** Leaves an app, half a lesson and files, and quits the browser. Its texts are the old site's, and never change. */
async function workInFirstSite(page: Page, site: Site): Promise<{ readonly uid: string; readonly podNames: string }> {
  await page.goto(`${site.url}?lang=ko`);
  await untilEditor(page);
  const welcome = await webviewWith(page, 'button.start:has-text("첫 번째 앱 실행하기")');
  await welcome.locator('button.start').first().click();
  const graph = await webviewWith(page, '.summary:has-text("파드 2개 중 2개 준비됨")');
  await openApp(welcome); // it registers the service worker of the lab's pages
  const podNames = (await graph.locator('.pod').allTextContents()).join(' ');

  await welcome.getByText('도커를 이미 안다면').click();
  for (const answer of ['첫 번째 컨테이너만', '8080', '레지스트리에 올린 이미지'])
    await welcome.locator('button.option', { hasText: answer }).click();
  await welcome.locator('button.start:visible', { hasText: '쿠버네티스부터 시작하기' }).click();
  const lesson = await webviewWith(page, '.bar');
  await lesson.locator('.option').first().click();
  await goOn(lesson);
  await untilShown(page, '$');
  await runInTerminal(page, 'echo 내 메모 > mine.txt; kubectl run kubia --image=luksa/kubia --port=8080', 'created');
  await goOn(lesson);
  const request = 'until kubectl exec kubia -- curl -s localhost:8080; do sleep 1; done; kubectl get pods -o wide';
  await runInTerminal(page, `clear; ${request}`, /You've hit kubia.*10\.244\./);
  const [address = ''] = /10\.244\.\d+\.\d+/.exec(await siteTerminalOf(page).innerText()) ?? [];
  await lesson.locator('.checks input').fill(address);
  await page.keyboard.press('Enter');
  await goOn(lesson);
  await lesson.locator('h1', { hasText: '포트 포워딩으로 접속하기' }).waitFor();
  const uid = await outputOf(page, uidCommand);
  assert.match(uid, /^[\da-f-]{36}$/);

  await focusFirstGroup(page);
  await openFile(page, 'kubia-rc.yaml', '/home/learner/work/kubia-rc.yaml');
  await appendLine(page, savedLine);
  await saveFile(page);
  await appendLine(page, unsavedLine);
  await expect.poll(() => page.evaluate(hasBackup), { timeout: waitMsMax * waitFactor() }).toBe(true);
  page.on('dialog', (dialog) => void dialog.accept());
  await page.goto(`${site.url}NOTICE.txt`);
  await page.context().close();
  return { uid, podNames };
}

/** Opens the first app's page from the welcome page. Returns the name of the pod that has answered. */
async function openApp(welcome: Frame): Promise<string> {
  const app = await openTab(welcome.page(), () => welcome.getByRole('button', { name: '내 앱 열기' }).click());
  const podName = /hello-[a-z\d]+-[a-z\d]{5}/;
  const [name = ''] = podName.exec(await app.getByText(podName).first().innerText()) ?? [];
  await app.close();
  return name;
}
