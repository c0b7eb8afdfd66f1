import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { closeTab, openFile, runCommand, webviewWith } from '../../scripts/browser.ts';
import { freePort } from '../../scripts/code-server.ts';
import { cleanUp, goOn as leaveStep, pressNext } from '../support/window/take-lesson.ts';
import { typeText } from '../support/window/typist.ts';
import { partsOf, startVsCode, waitMsMax, type Walk, withChat } from '../support/window/walk.ts';

/**
 * The first minute of somebody who has nothing but VS Code: the welcome page, its one button, and then the whole first
 * lesson, command by command as its page shows them.
 */
export async function takeFirstMinute(walk: Walk): Promise<void> {
  const { scratch, step } = walk;
  const home = path.join(scratch, 'home');
  const bin = path.join(home, 'bin');
  const workspace = path.join(home, 'work');
  for (const folder of [bin, workspace]) mkdirSync(folder, { recursive: true });
  writeFileSync(path.join(workspace, 'typed.yaml'), '');
  const code = await startVsCode(walk, 'first', {
    settings: { ...withChat.settings, 'drydock.lessonButtons': 'all', 'drydock.strictInit': undefined },
    environment: { HOME: home, PATH: bin, VSCODE_CLI: '1' }, // with this, VS Code does not ask a login shell for its PATH
  });
  const page = await code.open(workspace);
  await page.setViewportSize({ width: 1366, height: 768 });
  const { picture } = partsOf(page);
  await step('a welcome page opens by itself; its one button starts an app, which the graph shows', async () => {
    const welcome = await webviewWith(page, 'button.start', 3 * waitMsMax); // a busy machine starts slowly
    await welcome.locator('p', { hasText: 'called nodes, and nothing on them yet.' }).waitFor();
    const graph = await webviewWith(page, '.empty:visible:has-text("Your app will appear in this row.")');
    await picture('40-welcome');
    await page.keyboard.press('Enter'); // the button has the focus
    await welcome.locator('h1', { hasText: 'This is your first app.' }).waitFor();
    await graph.locator('.summary', { hasText: '2 of 2 pods ready' }).waitFor();
    await graph.locator('.pod:visible').nth(1).waitFor();
    assert.equal(await graph.locator('.diagram').count(), 0);
    await picture('41-first-pods');
  });
  await step('a click shows its start in the tab Inside', async () => {
    await (await webviewWith(page, 'button.start')).getByText('See what happened inside').click();
    const graph = await webviewWith(page, '.diagram');
    const back = graph.locator('[data-do=back][aria-disabled=false]');
    // A recent start plays by itself, and may be at any step by now. An older one waits.
    await graph.locator('[data-do=forth]').waitFor();
    while (!(await back.isVisible())) await graph.locator('[data-do=forth]').click();
    while (await back.isVisible()) await back.click();
    await graph.locator('[data-do=forth]').click();
    await graph.locator('.sentence', { hasText: 'The API server runs authentication' }).waitFor();
    assert.equal(await graph.locator('.inside-pod').count(), 0);
    for (let count = 0; count < 4; count++) await graph.locator('[data-do=forth]').click();
    await graph.locator('.sentence', { hasText: 'The scheduler chooses a node for each of the 2 pods' }).waitFor();
    await picture('41-first-app');
  });
  await step('the whole diagram is in sight on a laptop, and the side bar stays', async () => {
    const graph = await webviewWith(page, '.diagram');
    const cutOffPx = await graph.evaluate<number>(
      'document.querySelector(".diagram").getBoundingClientRect().right - innerWidth',
    );
    assert.ok(cutOffPx <= 0, `${cutOffPx} px are cut off`);
    assert.ok(await page.locator('.part.sidebar').isVisible());
  });
  await step('the app’s page shows both pods, and a new one after a pod is deleted', () => deletePodOfApp(page));
  await step('a manifest is typed key by key, applied and drawn', () => typeAndApply(page));
  await step('a secondary button has a border, also in a theme that gives it none', async () => {
    const welcome = await webviewWith(page, 'button.secondary');
    const border = await welcome.evaluate<string>(`
        document.documentElement.style.removeProperty('--vscode-button-secondaryBorder');
        getComputedStyle(document.querySelector('button.secondary')).borderTopColor`);
    assert.notEqual(border, 'rgba(0, 0, 0, 0)');
  });
  await step('the page and the graph change to Korean at once', async () => {
    const welcome = await webviewWith(page, 'button.start');
    await welcome.locator('button', { hasText: '한국어' }).click();
    await welcome.locator('h1', { hasText: '첫 번째 앱이 실행 중입니다.' }).waitFor();
    await (await webviewWith(page, '.pod')).locator('.pod', { hasText: 'Running' }).first().waitFor();
    await page.locator('.statusbar-item', { hasText: '노드 3개' }).waitFor();
    await picture('42-first-app-korean');
    await welcome.locator('button', { hasText: 'English' }).click();
    await welcome.locator('h1', { hasText: 'This is your first app.' }).waitFor();
    await welcome.locator('button', { hasText: 'I know Docker' }).click();
    await picture('42-docker-test');
    for (const answer of ['Only the first container', '8080', 'The image in a registry'])
      await welcome.locator('button.option', { hasText: answer }).click();
    await welcome.locator('h1', { hasText: '3 of 3 right' }).waitFor();
    await welcome.locator('button.start', { hasText: 'Begin with Kubernetes' }).click();
  });
  await step('the whole first lesson can be done with nothing on the PATH', () => doLesson(page, picture));
  await step('the walkthrough ticks what was done before it was opened', async () => {
    await runCommand(page, 'Welcome: Open Walkthrough');
    const picker = page.locator('.quick-input-widget');
    await picker.locator('.monaco-list-row', { hasText: 'Drydock' }).first().click();
    for (const title of ['Start the cluster', 'See it live', 'Apply a manifest', 'Use kubectl', 'Take a lesson'])
      await page.locator(`[role=checkbox][aria-label="${title}: Completed"]`).waitFor();
    await picture('45-walkthrough');
    await page.locator('.tab[aria-label^="Pods: your first app, Editor Group 1"]').click();
  });
  await code.stop();
}

async function typeAndApply(page: Page): Promise<void> {
  const { lens } = partsOf(page);
  await page.locator('.tab').first().click();
  await openFile(page, 'typed.yaml');
  await lens(/./).waitFor();
  const pod =
    'apiVersion: v1\nkind: Pod\nmetadata:\n  name: typed\nspec:\n  containers:\n    - name: web\n      image: nginx\n';
  await typeText(page, pod, 'fast');
  await page.keyboard.press('ControlOrMeta+S');
  await lens('Apply').click();
  await webviewWith(page, '.summary:has-text("3 of 3 pods ready")');
  await closeTab(page, 'typed.yaml');
}

/** Opens the app's page, and does what it says. */
async function deletePodOfApp(page: Page): Promise<void> {
  const opened = page.context().waitForEvent('page');
  await (await webviewWith(page, 'button.start')).locator('button', { hasText: 'Open my app' }).click();
  const site = await opened;
  const names = site.locator('li code b');
  const graph = await webviewWith(page, '.pod:visible');
  const pod = graph.locator('.pod', { hasText: await names.first().innerText() });
  await page.bringToFront();
  await pod.click({ button: 'right' });
  await page.getByRole('menuitem', { name: 'Delete' }).hover();
  await page.keyboard.press('Enter');
  await page.locator('.monaco-dialog-box .monaco-button', { hasText: 'Delete' }).click();
  await site.bringToFront();
  await names.nth(2).waitFor();
  await site.getByText('A new pod has answered.').waitFor();
  await site.getByRole('button', { name: '한국어' }).click();
  await site.getByText('파드를 하나 지워 보세요.').waitFor();
  await partsOf(site).picture('41-first-app-page');
  await site.close();
}

/** Does every step of the first lesson: chooses, presses Run, writes, and goes on when the cluster has ticked. */
async function doLesson(page: Page, picture: (name: string) => Promise<unknown>): Promise<void> {
  const lesson = await webviewWith(page, '.bar');
  const run = (command: string) => lesson.locator(`button[aria-label^="Run ${command}"]`).first().click();
  const choose = (text: string) => lesson.locator('.option', { hasText: text }).click();
  const goOn = async (title: string) => {
    await leaveStep(lesson);
    await lesson.locator('h1', { hasText: title }).waitFor();
  };
  await choose('It does not respond');
  await goOn('kubectl run: create a pod');
  await run('kubectl run kubia');
  await goOn('kubectl exec: inside the pod');
  await repeatUntilKubiaAnswers(page, () => run('kubectl exec'));
  await page.locator('.terminal-wrapper.active .xterm').first().click();
  await page.keyboard.type('clear; pwd\n');
  await said(page, '/lessons/first-app');
  await webviewWith(page, '.pod.close:has-text("10.244.")'); // the graph has the answer too
  await lesson.locator('.checks input').fill(await podAddress(page));
  await page.keyboard.press('Enter');
  await picture('43-lesson');
  await goOn('kubectl port-forward');
  await run('kubectl port-forward');
  await said(page, 'Forwarding from 127.0.0.1:');
  await run('curl');
  const terminals = page.locator('.terminal-wrapper.active:visible');
  await terminals.nth(1).getByText('Handling connection').first().waitFor(); // beside the terminal of curl
  // Joining the two terminals gives each the focus. After the next step has appeared, they would get its answer.
  await page.evaluate(`addEventListener('focusin', ({ target }) => {
    if (target.closest('.xterm')) window.terminalFocusMs = Date.now();
  })`);
  await lesson.evaluate(`new MutationObserver(() => {
    if (document.querySelector('h1').textContent.includes('Outdated commands')) window.stepMs ??= Date.now();
  }).observe(document.body, { subtree: true, childList: true, characterData: true })`);
  await goOn('Outdated commands');
  await terminals.nth(1).waitFor({ state: 'detached' });
  await page.locator('.editor-group-container.active .tab.active', { hasText: 'your first app' }).waitFor();
  const lateMs =
    (await page.evaluate<number>('window.terminalFocusMs ?? 0')) - (await lesson.evaluate<number>('stepMs'));
  assert.ok(lateMs <= 0, `a terminal took the focus ${lateMs} ms after the step had appeared`);
  await run('kubectl run old');
  await said(page, 'unknown flag');
  await choose('It does not know the flag');
  await goOn('kubectl describe: find a typo');
  await page.locator('.terminal-wrapper.active .xterm').first().click();
  await page.keyboard.type('kubectl run typo --image=ngnix; kubectl set image pod/typo typo=nginx\n');
  await lesson.locator('.checks .passed', { hasText: 'is ready' }).waitFor();
  await picture('43-task');
  const port = await freePort();
  await page.keyboard.type(`kubectl port-forward pod/typo ${port}:80\n`);
  await said(page, `Forwarding from 127.0.0.1:${port}`);
  assert.match(await (await fetch(`http://127.0.0.1:${port}`)).text(), /nginx/);
  await goOn('Look back');
  await lesson.locator('[data-focus=sentence]').fill('Its address works only inside.');
  await lesson.locator('button', { hasText: 'Compare with an answer' }).click();
  await choose('Only this computer');
  await choose('Its pod');
  await lesson.locator('.option:has([name="recap scenario"][value=forward])').click();
  await pressNext(lesson); // shows the summary
  await lesson.locator('.lesson-summary pre', { hasText: 'kind: Pod' }).waitFor();
  await lesson.locator('button', { hasText: 'Next lesson · ReplicationControllers: healing and scaling' }).waitFor();
  await lesson.locator('.outcome', { hasText: 'First deployment · 1 of' }).waitFor();
  await picture('44-lesson-finished');
  await lesson.getByRole('button', { name: 'Open pod.yaml' }).click();
  await page.locator('.view-line', { hasText: 'kind: Pod' }).waitFor();
  await cleanUp(lesson);
  await page.locator('.tab', { hasText: 'kubectl port-forward' }).waitFor({ state: 'detached' });
}

/** A pod without a probe is Ready before its program listens. The step's hint says to try again. */
async function repeatUntilKubiaAnswers(page: Page, request: () => Promise<void>): Promise<void> {
  const failure = page.locator('.terminal-wrapper.active .xterm', { hasText: 'exit code 7' }).first();
  for (let tries = 0; tries < 20; tries++) {
    await request();
    await said(page, /You've hit kubia|exit code 7/);
    if (!(await failure.isVisible())) return;
    await failure.click();
    await page.keyboard.type('clear\n');
    await failure.waitFor({ state: 'detached' });
  }
  assert.fail('kubia does not answer');
}

/** Reads the pod's address in the terminal. */
async function podAddress(page: Page): Promise<string> {
  await page.keyboard.type('kubectl get pod kubia -o "jsonpath=address:{.status.podIP}:"\n');
  const address = /address:([\d.]+):/;
  await said(page, address);
  const rows = await page.locator('.terminal-wrapper.active .xterm-rows').first().textContent();
  return address.exec(rows ?? '')?.[1] ?? '';
}

/** Waits for a text in the terminal that shows. */
const said = (page: Page, text: string | RegExp) =>
  page.locator('.terminal-wrapper.active .xterm-rows', { hasText: text }).first().waitFor();
