// @module-tag browser-only
import assert from 'node:assert/strict';
import type { Browser, Page } from 'playwright-core';
import { expect } from 'vitest';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { shopFiles } from '../editor/extension/editing/targets/shop.ts';
import { sampleOf } from '../long/sample.ts';
import { koreanTitleOf } from '../support/site/korean-titles.ts';
import {
  focusFirstGroup,
  koreanLaptop,
  openSite,
  openTerminal,
  runInTerminal,
  startSite,
  untilShown,
  untilWelcome,
  writeFiles,
} from '../support/site/site-tab.ts';
import { outputOf } from '../support/site/site-terminal.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf, type Step, waitMsMax } from '../support/window/walk.ts';
import { overlaySteps } from './overlay-steps.ts';
import { boardFiles, runSteps } from './run-steps.ts';
import { editChart } from './site/chart-steps.ts';
import { findAndFix, weakShopFiles } from './trial-steps.ts';

const greeterFiles = {
  'app/greeter/Dockerfile': 'FROM busybox\nCOPY word /word\nCMD ["sh", "-c", "echo says $(cat /word); sleep 1000"]\n',
  'app/greeter/word': 'one',
  'app/k8s/greeter.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: {name: greeter}
spec:
  selector: {matchLabels: {app: greeter}}
  template:
    metadata: {labels: {app: greeter}}
    spec: {containers: [{name: main, image: greeter}]}
`,
};

it('a developer edits a chart, and watches an app and its log', async ({ browser, scratch, steps: { step } }) => {
  const { page, problems } = await openProject(browser, scratch, {});

  await editChart(page, step);
  await step('a changed file is built and rolled out, and the terminal shows its log', async () => {
    await writeFiles(page, greeterFiles);
    const change =
      '(until kubectl logs deploy/greeter 2>&1 | grep -q says; do sleep 1; done; echo two > greeter/word) &';
    await runInTerminal(page, `cd app; ${change} drydock run k8s --watch; echo ended $?`, 'says two');
    await untilShown(page, t('Watching for changes. Press Ctrl-C to stop.'));
    await partsOf(page).picture('site-logs-1-watch');
    await page.keyboard.press('Control+c');
    await runInTerminal(page, 'echo back $((1))', 'back 1');
  });
  await step('a container and the terminal append to one file of a bind mount', async () => {
    const append = "docker run --rm -u 1000 -v ./out:/out busybox sh -c 'echo b >> /out/log'";
    await runInTerminal(
      page,
      `clear; mkdir out; echo a > out/log; ${append}; echo c >> out/log; echo $(cat out/log)`,
      'a b c',
    );
  });

  await step('the tab shows the log', async () => {
    await focusFirstGroup(page);
    await runCommand(page, koreanTitleOf('command.logs'));
    await page.getByPlaceholder(t('Choose by name')).fill('greeter');
    await page.keyboard.press('Enter');
    await (await webviewWith(page, '.log .rows')).getByText('says two').waitFor();
    await partsOf(page).picture('site-logs-2-tab');
  });
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(problems, []),
  );
});

it('Run a Trial finds and fixes a weakness, in a lab of its own', async ({ browser, scratch, steps: { step } }) => {
  const { page } = await openProject(browser, scratch, weakShopFiles);
  await focusFirstGroup(page);
  await page.keyboard.press('ControlOrMeta+J'); // the picture needs the terminal's room
  await findAndFix(page, step, 'site-trial', 'work');

  const countPrograms = async (): Promise<number> => {
    const names = await Promise.all(page.workers().map((worker) => worker.evaluate('self.name').catch(() => 'gone')));
    return names.filter((name) => String(name).endsWith('node-worker.js')).length;
  };
  await step('it leaves no program behind, and nothing in the user’s lab', async () => {
    await expect.poll(countPrograms, { timeout: waitMsMax }).toBe(0);
    await page.locator('.tab', { hasText: 'app.yaml' }).click();
    await page.keyboard.press('ControlOrMeta+J');
    expect(await outputOf(page, 'kubectl get deployments,services -o name')).toBe('service/kubernetes');
  });
  await step('the programs of drydock trial end after kill -9', async () => {
    await runInTerminal(page, 'clear; drydock trial k8s > /dev/null 2>&1 & echo started $((1))', 'started 1');
    await expect.poll(countPrograms, { timeout: 3 * waitMsMax }).toBeGreaterThan(0);
    await runInTerminal(page, 'kill -9 $!; echo killed $((1))', 'killed 1');
    await expect.poll(countPrograms, { timeout: waitMsMax }).toBe(0);
  });
});

/** Walks in VS Code take the same steps. Each needs a folder that has only its own project. */
const sharedJobs = [
  {
    name: 'Apply follows a base, its overlays and a chart',
    files: shopFiles,
    take: (page: Page, step: Step) => overlaySteps(page, step, 'site-overlays', koreanTitleOf),
  },
  {
    name: 'Run in the Lab takes a project to a running app',
    files: boardFiles,
    take: (page: Page, step: Step) => runSteps(page, step, 'site-run'),
  },
];

for (const { name, files, take } of sampleOf('jobs that VS Code has too', sharedJobs, 1))
  it(name, async ({ browser, scratch, steps }) => take((await openProject(browser, scratch, files)).page, steps.step));

/** Opens the site with a terminal, and writes the files into the user's folder. */
async function openProject(browser: Browser, scratch: string, files: Readonly<Record<string, string>>) {
  const visit = await openSite(browser, await startSite(scratch), koreanLaptop);
  await untilWelcome(visit.page);
  await openTerminal(visit.page);
  await writeFiles(visit.page, files);
  return visit;
}
