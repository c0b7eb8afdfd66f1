import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame, Page } from 'playwright-core';
import { deployments, nodes } from '../../src/kubernetes/api/index.ts';
import { type ClusterSession, connectSession } from '../../src/editor/extension/cluster/connection/session.ts';
import { goOn, openLesson } from '../../test/support/window/take-lesson.ts';
import { partsOf, startVsCode } from '../../test/support/window/walk.ts';
import { closeTab, closeWelcome, launchChromium, openFile, runCommand, systemKeys, webviewWith } from '../browser.ts';
import { packageVsix } from '../package.ts';
import { costRow, middleOf, type Row } from './row.ts';
import { pauseDeployment } from '../../test/support/pause-deployment.ts';

const rounds = 11;
const pauseMs = 700;
/** With one more letter, its namespace does not exist. Only the API server knows that. */
const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: bench\n  namespace: default';

/** Measures what the user waits for in a real VS Code with a real cluster, with everything that lies between. */
export async function measureWindow(scratch: string): Promise<readonly Row[]> {
  const vsix = await packageVsix();
  const workspace = path.join(scratch, 'work');
  mkdirSync(workspace);
  writeFileSync(path.join(workspace, 'bench.yaml'), manifest);
  const browser = await launchChromium();
  const settings = { 'drydock.nodes': 6, 'editor.quickSuggestions': { other: 'off', strings: 'off' } };
  const code = await startVsCode({ browser, vsix, scratch }, 'code', { settings });
  let session: ClusterSession | undefined;
  try {
    const page = await code.open(workspace);
    await closeWelcome(page);
    const answerMs = await measureAnswer(page);
    session = await connectSession(path.join(code.lab, 'kubeconfig'), 30_000, console.error);
    await session.client.resource(deployments).create(pauseDeployment(600, 'registry.k8s.io/pause:3.10') as never);
    return [
      costRow("in VS Code: from a key to the line under the API server's answer", answerMs, 'ms'),
      costRow(
        'in VS Code, 600 pods: from a request that changes an object to the screen',
        await measureChange(page, session),
        'ms',
      ),
      await measureOpening(page),
      costRow(
        "in VS Code: from a request that changes an object to a lesson's tick",
        await measureTick(page, path.join(code.lab, '..', 'lesson-labs', 'scheduler', 'lab')),
        'ms',
      ),
    ];
  } finally {
    session?.dispose();
    await code.stop();
    await browser.close();
  }
}

async function measureAnswer(page: Page): Promise<number> {
  await openFile(page, 'bench.yaml');
  await partsOf(page).lens('not in the cluster').waitFor();
  await page.keyboard.press(systemKeys.fileEnd);
  await page.evaluate("addEventListener('keydown', () => (globalThis.keyMs = Date.now()), true)");
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const shown = whenShown(page, '[class*=squiggly]');
    await page.waitForTimeout(pauseMs);
    await page.keyboard.press('x');
    times.push((await shown) - (await page.evaluate<number>('keyMs')));
    await page.keyboard.press('Backspace');
    await page.locator('[class*=squiggly]').first().waitFor({ state: 'detached' });
  }
  await page.keyboard.press('ControlOrMeta+S'); // or closing the file would open a dialog
  return middleOf(times);
}

async function measureChange(page: Page, { client }: ClusterSession): Promise<number> {
  const graph = await openGraph(page);
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const unschedulable = round % 2 === 0;
    const cordoned = ':has([aria-label*="cordoned"])';
    const shown = whenShown(graph, unschedulable ? `.heads${cordoned}` : `.heads:not(${cordoned})`);
    await page.waitForTimeout(pauseMs);
    const startMs = Date.now();
    await client.resource(nodes).patch({ name: 'node-1' }, { spec: { unschedulable } });
    times.push((await shown) - startMs);
  }
  return middleOf(times);
}

async function measureTick(page: Page, lab: string): Promise<number> {
  await runCommand(page, 'View: Close All Editors');
  await page.locator('.tab').first().waitFor({ state: 'detached' });
  const lesson = await openLesson(page, 'Scheduling: choosing a node');
  await lesson.locator('.option').first().click();
  await goOn(lesson);
  await lesson.locator('.checks .missing').first().waitFor();
  const { client, dispose } = await connectSession(path.join(lab, 'kubeconfig'), 30_000, console.error);
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const unschedulable = round % 2 === 0;
    const shown = whenShown(lesson, unschedulable ? '.checks:has(.passed)' : '.checks:not(:has(.passed))');
    await page.waitForTimeout(pauseMs);
    const startMs = Date.now();
    await client.resource(nodes).patch({ name: 'node-2' }, { spec: { unschedulable } });
    times.push((await shown) - startMs);
  }
  dispose();
  return middleOf(times);
}

async function measureOpening(page: Page): Promise<Row> {
  const [ours, theirs]: [number[], number[]] = [[], []];
  for (let round = 0; round < rounds / 2; round++) {
    await closeTab(page, 'Cluster Graph');
    const graph = await openGraph(page);
    const { startTime, duration } = await graph.evaluate<{ startTime: number; duration: number }>(
      "performance.measure('opening', 'script', 'picture').toJSON()",
    );
    ours.push(duration);
    theirs.push(
      (await graph.evaluate<number>('performance.timeOrigin')) + startTime - (await page.evaluate<number>('keyMs')),
    );
  }
  const id = "in VS Code, 600 pods: from the graph's script to its first picture; peer: from the key to that script";
  return costRow(id, middleOf(ours), 'ms', middleOf(theirs));
}

async function openGraph(page: Page): Promise<Frame> {
  await runCommand(page, 'Drydock: Open Graph');
  await page.waitForTimeout(3 * pauseMs); // looking for the picture would slow it down
  return webviewWith(page, '.summary:has-text("600 of 600")');
}

/** Resolves with the time after the frame in which such an element appears. */
const whenShown = (where: Page | Frame, selector: string): Promise<number> =>
  where.evaluate(`new Promise((resolve) => new MutationObserver((_, observer) => {
    if (document.querySelector(${JSON.stringify(selector)}) === null) return;
    observer.disconnect();
    setTimeout(() => resolve(Date.now()));
  }).observe(document.body, { childList: true, subtree: true }))`);
