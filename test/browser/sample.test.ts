import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import path from 'node:path';
import {
  activeWebview,
  closeAllEditors,
  closeTab,
  closeWelcome,
  openFile,
  runCommand,
  webviewWith,
} from '../../scripts/browser.ts';
import { root } from '../../scripts/root.ts';
import { it } from '../support/window/fixture.ts';
import { startOver } from '../support/window/start-over.ts';
import { goOn } from '../support/window/take-lesson.ts';
import { laptop, openWindow, type UserWindow } from '../support/window/user-window.ts';
import { partsOf, setTheme } from '../support/window/walk.ts';
import { drawnFiles, drawObjects } from './sample/objects.ts';
import { whyFiles, whyWalk } from './sample/why.ts';
import { openTimeLine } from './time-line.ts';

/** What VS Code itself asks for: its gallery, and its own name for a webview's files. */
const vsCodeOwn = /^https:\/\/(open-vsx\.org\/|[^/]*\.vscode-cdn\.net\/)|^vscode-/;

it('a user works with the sample', async ({ walk }) => {
  cpSync(path.join(root, 'media', 'sample-workspace'), path.join(walk.scratch, 'work'), { recursive: true });
  const window = await openWindow(walk, { files: whyFiles, keepsWelcome: true });
  const { page, step, workspace } = window;
  const foreign: string[] = [];
  page.on('request', (request) => {
    if (!/^(http:\/\/(127\.0\.0\.1|localhost)|data:|blob:)/.test(request.url())) foreign.push(request.url());
  });
  await useSample(window);
  await whyWalk(page, workspace, step);

  await page.setViewportSize(laptop);
  await startOver(window, drawnFiles);
  await drawObjects(window);
  await step('nothing was asked of any other machine', async () =>
    assert.deepEqual(
      foreign.filter((url) => !vsCodeOwn.test(url)),
      [],
    ),
  );
});

async function useSample({ page, step, workspace }: UserWindow): Promise<void> {
  const { picture, row } = partsOf(page);
  const palette = (title: string) => runCommand(page, `Drydock: ${title}`);

  await step('the tree and the status bar show the cluster', async () => {
    await closeWelcome(page);
    await page.locator('.activitybar [aria-label^="Drydock"]').first().click();
    await row('node-3').waitFor();
    await page.locator('.statusbar-item', { hasText: /3 nodes/ }).waitFor();
    await picture('02-cluster');
  });
  await step('a cluster that was stopped stays so, and the empty tree says how to go on', async () => {
    await palette('Stop Cluster');
    const start = page.locator('.monaco-button', { hasText: 'Start Cluster' }).first();
    await start.waitFor();
    await picture('01-welcome');
    await start.click();
    await row('node-3').waitFor();
  });
  await step('a manifest is applied from the line above it, which then tells its state', async () => {
    await openFile(page, 'nginx-deployment.yaml');
    await page.locator('.codelens-decoration a', { hasText: 'Apply' }).first().click();
    await page.locator('.codelens-decoration', { hasText: '3/3 ready' }).waitFor();
    await picture('03-applied');
  });
  await step('a mistake is marked while it is typed', async () => {
    await page.locator('.view-line', { hasText: 'replicas: 3' }).first().click();
    await page.keyboard.press('End');
    await page.keyboard.type('x');
    await page.locator('.squiggly-error').first().waitFor();
    await picture('04-mistake');
    for (const key of ['Backspace', 'ControlOrMeta+S']) await page.keyboard.press(key);
    await page.locator('.squiggly-error').first().waitFor({ state: 'detached' });
  });
  await step('the graph shows apps as rows and nodes as columns', async () => {
    await palette('Open Graph');
    await activeWebview(page).locator('.summary', { hasText: '3 of 3 pods ready' }).waitFor();
    assert.equal(await activeWebview(page).locator('.pod.ready').count(), 3);
    // The editor lost the focus right after its last edit.
    await page.locator('.codelens-decoration', { hasText: '3/3 ready' }).waitFor();
    await picture('05-graph');
  });
  await step('every cell of the graph can be reached by keyboard, and its pod opened', async () => {
    const inner = activeWebview(page);
    await inner.locator('[role=rowheader]').first().focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await inner.locator('.box', { hasText: 'runs on node-1' }).waitFor();
    await picture('06-graph-keyboard');
    const words = await inner.locator('body').ariaSnapshot();
    for (const part of [
      'toolbar "Graph"',
      'grid "Apps and the nodes that they run on"',
      'columnheader "node-1: 1 pod +7 for Kubernetes, CPU',
      'rowheader "nginx-deployment, Deployment, 3 of 3 ready, revision 1',
      'gridcell "nginx-deployment, node-2: 1 pod,',
      'button "Open log"',
    ])
      assert.ok(words.includes(part), `${part} is in:\n${words}`);
    await page.keyboard.press('Escape');
    await inner.locator('.box').waitFor({ state: 'detached' });
  });
  await step('a change can be followed from the line above its manifest, and the past can be looked at', async () => {
    await page.locator('.codelens-decoration a', { hasText: 'Follow' }).first().click();
    const graph = await webviewWith(page, '.stop');
    await graph.locator('h1', { hasText: 'applying nginx-deployment.yaml in the editor' }).waitFor();
    await graph.locator('.stop', { hasText: 'The scheduler picks' }).waitFor();
    await graph.locator('.stop', { hasText: 'Ready' }).waitFor();
    await picture('07-request');
    await graph.locator('.tab', { hasText: 'Apps' }).click();
    await (await openTimeLine(graph)).focus();
    await page.keyboard.press('Home');
    await graph.locator('.past', { hasText: 'the earliest moment that is still known' }).waitFor();
    await graph.locator('.pod').first().waitFor({ state: 'detached' });
    await page.keyboard.press('ArrowRight');
    await graph.locator('.past', { hasText: 'nginx-deployment.yaml applied' }).waitFor();
    await picture('07-past');
    await graph.locator('.past .link', { hasText: 'Back to now' }).click();
    await graph.locator('.past').waitFor({ state: 'hidden' });
  });
  await step('a lesson asks first, and says what is missing before the next step', async () => {
    await closeAllEditors(page);
    await row('Pods: your first app').dblclick();
    const lesson = await webviewWith(page, '.bar');
    await lesson.locator('h1', { hasText: 'IP respond?' }).waitFor();
    await picture('08-lesson');
    await lesson.locator('.note').scrollIntoViewIfNeeded();
    await lesson.locator('[data-focus=next]').click({ force: true }); // it is not done, but answers
    await lesson.locator('.gaps', { hasText: 'Choose an answer.' }).waitFor();
    await lesson.locator('.option', { hasText: 'It responds' }).click();
    await goOn(lesson);
    await lesson.locator('h1', { hasText: 'kubectl run: create a pod' }).waitFor();
  });
  await step('a command is typed, and the step ticks by itself and stays', async () => {
    const lesson = await webviewWith(page, '.bar');
    await lesson.locator('button', { hasText: 'Open the terminal' }).click();
    await page.locator('.xterm.focus').waitFor();
    await page.locator('.xterm.focus .xterm-rows', { hasText: /[$#%>]/ }).waitFor(); // the prompt
    await page.keyboard.type('kubectl run kubia --image=luksa/kubia --port=8080\n');
    await lesson.locator('.result', { hasText: 'You only requested a pod.' }).waitFor();
    await picture('09-lesson-step-done');
    await lesson.locator('.note').scrollIntoViewIfNeeded(); // otherwise, the first press leads to the result
    await lesson.locator('[data-focus=next]').click();
    await lesson.locator('.said', { hasText: 'It responds' }).waitFor();
  });
  await step('a hint is given when it is asked for', async () => {
    const lesson = await webviewWith(page, '.bar');
    await lesson.locator('[data-focus=hint]').click();
    await lesson.locator('.hint', { hasText: 'Hint 1' }).waitFor();
    await picture('10-hint');
    const words = await lesson.locator('body').ariaSnapshot();
    for (const part of [
      'heading "kubectl exec: inside the pod" [level=1]',
      'list "Steps"',
      'button "3. kubectl run: create a pod, done"',
      'region "Done when"',
      'textbox "Your answer"',
      'button "Next" [disabled]',
    ])
      assert.ok(words.includes(part), `${part} is in:\n${words}`);
  });
  await step('the terminal has a kubectl that knows the cluster', async () => {
    await page.locator('.terminal-wrapper.active .xterm').first().click();
    await page.keyboard.type('kubectl get nodes\n');
    await page.locator('.xterm.focus .xterm-rows', { hasText: 'node-3' }).waitFor();
    await picture('11-terminal');
    await page.keyboard.type('kubectl edit node node-3\n');
    await page.locator('.tab.active', { hasText: 'node-3.yaml' }).waitFor();
    await page.locator('.view-line', { hasText: 'Please edit the object below' }).waitFor();
    await closeTab(page, 'node-3.yaml');
    await page.locator('.xterm-rows', { hasText: 'Edit cancelled, no changes made.' }).first().waitFor();
    await page.locator('.terminal-wrapper.active .xterm').first().click();
    await page.keyboard.type(
      `(cd '${workspace}'; kubectl apply -f kubia-rc.yaml -f kubia-service.yaml); kubectl scale rc/kubia --replicas=3\n`,
    );
    await page.locator('.xterm-rows', { hasText: 'kubia scaled' }).first().waitFor();
    await page.locator('.tab', { hasText: 'Pods: your first app' }).first().click({ button: 'middle' });
    await row('Pods: your first app').waitFor(); // the side bar is back
  });
  await step('lesson and graph stand side by side, and the graph shows where traffic goes', async () => {
    await closeAllEditors(page);
    await openFile(page, 'kubia-rc.yaml'); // a Service without pods would count as a problem
    await partsOf(page).lens('Apply').click();
    await page.locator('.codelens-decoration', { hasText: /(\d)\/\1 ready/ }).waitFor();
    await closeAllEditors(page);
    await openFile(page, 'kubia-service.yaml');
    await page.locator('.codelens-decoration', { hasText: 'not in the cluster' }).waitFor(); // only the lesson's lab has it
    await page.locator('.codelens-decoration a', { hasText: 'Apply' }).first().click();
    await page.locator('.codelens-decoration', { hasText: 'ClusterIP' }).waitFor();
    await closeAllEditors(page);
    await row('Pods: your first app').dblclick();
    await webviewWith(page, '.checks');
    await webviewWith(page, '.rail');
    // The lesson's terminal moves from the panel to below the graph. That takes the focus, and would close the palette.
    await page.locator('.editor-group-container .xterm').waitFor();
    await page.locator('.part.panel').waitFor({ state: 'hidden' });
    await picture('13-everything');
  });
  await step('lesson and graph follow the theme', async () => {
    for (const [theme, name] of [
      ['Dark High Contrast', 'high-contrast'],
      ['Light Modern', 'light'],
    ] as const) {
      await setTheme(page, theme);
      for (const part of ['.checks', '.grid']) await webviewWith(page, `.vscode-${name} ${part}`);
      await picture(`14-${name}`);
    }
  });
}
