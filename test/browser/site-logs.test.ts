// @module-tag browser-only
import assert from 'node:assert/strict';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { koreanTitleOf } from '../support/site/korean-titles.ts';
import {
  createVisitor,
  focusFirstGroup,
  openTerminal,
  runInTerminal,
  startSite,
  untilEditor,
  untilShown,
} from '../support/site/site-tab.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf } from '../support/window/walk.ts';

const files = {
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

it('drydock run --watch and the tab of logs work on the site', async ({ browser, scratch, steps: { step } }) => {
  const site = await startSite(scratch);
  const viewport = { width: 1366, height: 650 };
  const { context, problems } = await createVisitor(browser, site, { locale: 'ko-KR', viewport });
  const page = await context.newPage();
  await page.goto(site.url);
  await untilEditor(page);
  await page.locator('.statusbar-item', { hasText: t('{0} nodes', 3) }).waitFor();
  await openTerminal(page);
  await runInTerminal(page, 'mkdir -p app/greeter app/k8s; echo made $((1))', 'made 1');
  for (const [name, text] of Object.entries(files))
    await runInTerminal(page, `echo ${btoa(text)} | base64 -d > ${name}; clear; echo ${name} $((1))`, `${name} 1`);

  await step('a changed file is built and rolled out, and the terminal shows its log', async () => {
    const change =
      '(until kubectl logs deploy/greeter 2>&1 | grep -q says; do sleep 1; done; echo two > greeter/word) &';
    await runInTerminal(page, `cd app; ${change} drydock run k8s --watch; echo ended $?`, 'says two');
    await untilShown(page, t('Watching for changes. Press Ctrl-C to stop.'));
    await partsOf(page).picture('site-logs-1-watch');
    await page.keyboard.press('Control+c');
    await runInTerminal(page, 'echo back $((1))', 'back 1');
  });

  await step('the tab shows the log', async () => {
    await focusFirstGroup(page);
    await runCommand(page, koreanTitleOf('command.logs'));
    await page.getByPlaceholder(t('Choose by name')).fill('greeter');
    await page.keyboard.press('Enter');
    await (await webviewWith(page, '.log .rows')).getByText('says two').waitFor();
    await partsOf(page).picture('site-logs-2-tab');
    assert.deepEqual(problems, []);
  });
});
