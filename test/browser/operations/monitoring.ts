import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Frame } from 'playwright-core';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { setSpeed } from '../../../src/editor/extension/cluster/break/break-choices.ts';
import { connectToLab, lessonLabOf } from '../../support/window/lesson-labs.ts';
import { goOn, openLesson } from '../../support/window/take-lesson.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';
import { untilSeries } from '../until-series.ts';

/** Takes the lesson on monitoring with the dashboard. */
export async function monitorShop({ page, step, code }: UserWindow): Promise<void> {
  const { picture } = partsOf(page);
  const lesson = await openLesson(page, '모니터링: Prometheus와 메트릭');
  const graph = await webviewWith(page, '.summary');
  const cluster = await connectToLab(lessonLabOf(code.lab, 'monitoring'));
  const press = (index: number) => lesson.locator('.command button').nth(index).click();
  const printed = (text: string | RegExp) => page.locator('.xterm-rows', { hasText: text }).first().waitFor();
  let board!: Frame;
  let sick = '';
  const tab = (name: RegExp) => board.getByRole('tab', { name });

  await step('kubectl top shows one quiet pod', async () => {
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await lesson.locator('.command button').first().waitFor();
    await setSpeed(cluster.client, 10);
    await untilSeries(cluster, 'signals', 'shop_database_up offset 2m'); // two healthy minutes, for the pictures
    await press(1);
    await printed('Something has happened');
    await untilSeries(cluster, 'signals', 'shop_database_up offset 1m == 0'); // rates are those of a minute
    await setSpeed(cluster.client, 1);
    await press(0);
    await printed(/shop-\S+\s+\dm/);
    await graph
      .locator('.pod', { hasText: /CPU [3-9]\d%/ })
      .first()
      .waitFor();
    await picture('80-top');
    await press(2);
    await goOn(lesson);
  });
  await step('a query finds the errors, and the dashboard their pod', async () => {
    await runCommand(page, 'Drydock: Open Dashboard');
    board = await webviewWith(page, '.legend button');
    await tab(/쿼리/).click();
    await board.getByRole('textbox').fill('sum by (code) (rate(http_requests_total[1m]))');
    await board.getByRole('textbox').press('Enter');
    await board.getByRole('cell', { name: '503', exact: true }).waitFor();
    await picture('81-query');
    await lesson.locator('.ask input').fill('503');
    await goOn(lesson);
    await tab(/대시보드/).click();
    const failing = board
      .getByRole('group', { name: '오류', exact: true })
      .locator('.legend button', { hasText: '100%' });
    sick = await failing.locator('span').innerText();
    await lesson.locator('.ask input').fill(sick);
    await lesson.locator('[data-focus=next]:not([aria-disabled])').waitFor();
    await picture('82-golden-signals');
    await goOn(lesson);
  });
  await step('the alert waits, fires, and ends when the pod is replaced', async () => {
    const file = path.join(code.lab, '..', 'lessons', 'monitoring', 'files', 'alert.yaml');
    writeFileSync(file, readFileSync(file, 'utf8').replace('for: 0s', 'for: 30s'));
    await press(0);
    await tab(/알림/).click();
    await board.locator('.rule.pending').waitFor();
    await picture('83-pending');
    await setSpeed(cluster.client, 10);
    await board.locator('.rule.firing').waitFor();
    await picture('84-firing');
    await goOn(lesson);
    await page.locator('.terminal-wrapper.active .xterm').first().click();
    await page.keyboard.type(`kubectl delete pod ${sick}\n`);
    await board.locator('.rule.inactive').waitFor();
    await tab(/대시보드/).click();
    await goOn(lesson);
    await picture('85-mended');
  });
  cluster.dispose();
}
