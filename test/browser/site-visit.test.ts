// @module-tag browser-only
import assert from 'node:assert/strict';
import type { Page } from 'playwright-core';
import { openFile, webviewWith } from '../../scripts/browser.ts';
import { beginFirstLesson, listFirstPods, startFirstApp } from '../support/site/first-visit.ts';
import {
  appendLine,
  createVisitor,
  focusFirstGroup,
  runInTerminal,
  siteTerminalOf,
  startSite,
  typeInTerminal,
  untilEditor,
} from '../support/site/site-tab.ts';
import { copyReport, revealInReport } from '../support/window/copy-report.ts';
import { it } from '../support/window/fixture.ts';
import { inKorean as t } from '../support/window/korean.ts';
import { partsOf } from '../support/window/walk.ts';
import { saveBesideLoops } from './site/loop-steps.ts';

it('a Korean learner begins on the site, and finds the work again after a reload', async ({
  browser,
  scratch,
  steps,
}) => {
  const { step } = steps;
  const site = await startSite(scratch);
  const { context, problems } = await createVisitor(browser, site, { locale: 'ko-KR' });
  const page = await context.newPage();
  const { picture } = partsOf(page);

  await step('the first app runs, and the lab’s terminal opens', async () => {
    await startFirstApp(page, site);
    await listFirstPods(page);
  });
  await step('the editor checks kustomizations and charts against the files around them', () => checkToolFiles(page));
  await step('VS Code’s titles and dialogs are Korean too', () => readLabels(page));
  await saveBesideLoops(page, step);
  await step('exit closes the terminal', async () => {
    await typeInTerminal(page, 'exit');
    await siteTerminalOf(page).waitFor({ state: 'detached' });
  });
  await step('the first steps of a lesson run a Node.js program in a pod', async () => {
    await beginFirstLesson(page);
    await picture('site-lesson');
  });
  await step('after the last hint, Ask for help opens the report of the lesson’s lab', async () => {
    await runInTerminal(page, 'COLOUR=turquoise kubectl get namespaces', 'kube-system');
    const lesson = await webviewWith(page, '.bar');
    for (const count of [1, 2, 3]) {
      await lesson.locator('[data-focus=hint]').click();
      await lesson.locator('.hint h2', { hasText: t('Hint {0}', count) }).waitFor();
    }
    await lesson.locator('[data-focus=ask-for-help]').click();
    const report = await copyReport(page, 'site-help');
    for (const text of ['포트 포워딩으로 접속하기', '--image=luksa/kubia']) assert.ok(report.includes(text), report);
    assert.doesNotMatch(report, /turquoise/);
    await revealInReport(page, 'turquoise', 'site-reveal');
    assert.match(await copyReport(page, 'site-revealed'), /COLOUR=turquoise/);
    await page.locator('.tab', { hasText: 'drydock-report.md' }).click({ button: 'middle' });
  });
  await step('the tab asks before a reload, which keeps the files, the pod and the progress', async () => {
    const asked = page.waitForEvent('dialog').then(async (dialog) => (await dialog.accept(), dialog.type()));
    await page.reload();
    assert.equal(await asked, 'beforeunload');
    await untilEditor(page);
    await webviewWith(page, 'h1:has-text("포트 포워딩으로 접속하기")');
    await webviewWith(page, '.pod:has-text("kubia"):has-text("Running")');
    await picture('site-reloaded');
    await page.locator('.tab', { hasText: 'kubia-rc.yaml' }).locator('.label-name').click();
    await page.locator('.view-line', { hasText: '# beside' }).first().waitFor();
  });
  await step('no request has left the site or failed, and nothing has thrown', async () =>
    assert.deepEqual(problems, []),
  );
});

async function checkToolFiles(page: Page): Promise<void> {
  const commands = [
    'clear; mkdir base; cp kubia-rc.yaml base/app.yaml',
    'printf "resources:\\n- app.yaml\\n- lost.yaml\\n" > base/kustomization.yaml',
    'helm create chart; echo "a: {{ nofunction }}" > chart/templates/wrong.yaml; echo ma""de',
  ];
  await runInTerminal(page, commands.join('; '), 'made');
  await focusFirstGroup(page);
  for (const [index, file] of ['kustomization.yaml', 'wrong.yaml'].entries()) {
    await openFile(page, file);
    await page.locator(`[id="status.problems"]:has-text("${index + 1}")`).waitFor();
  }

  await page.keyboard.press('ControlOrMeta+Shift+M');
  const markers = page.locator('.markers-panel .marker-message-details-container');
  await markers.nth(1).waitFor();
  await partsOf(page).picture('site-problems');
  const [ofBase = '', ofChart = '', ...others] = await markers.allInnerTexts();
  assert.match(ofBase, /lost\.yaml/);
  assert.match(ofChart, /nofunction/);
  assert.deepEqual(others, []);
  await page.keyboard.press('Control+Backquote');
}

async function readLabels(page: Page): Promise<void> {
  const textsOf = async (selector: string): Promise<string[]> =>
    (await page.locator(selector).allTextContents()).map((text) => text.trim());
  assert.deepEqual(await textsOf('.part.sidebar .title-label h2'), ['탐색기']);
  assert.deepEqual(await textsOf('.part.panel .composite-bar [role=tab]:visible .action-label'), [
    '문제',
    '출력',
    '터미널',
  ]);

  await appendLine(page, '# unsaved');
  await page.locator('.tab.dirty').click({ button: 'middle' });
  await page.locator('.monaco-dialog-box', { hasText: '고친 내용을 저장할까요?' }).waitFor();
  await partsOf(page).picture('site-korean-dialog');
  assert.deepEqual((await textsOf('.monaco-dialog-box .monaco-button')).sort(), ['저장', '저장하지 않기', '취소']);
  await page.getByRole('button', { name: '저장하지 않기' }).click();
  await page.locator('.tab.dirty').waitFor({ state: 'detached' });
}
