import assert from 'node:assert/strict';
import path from 'node:path';
import { closeWelcome, runCommand, webviewWith } from '../../scripts/browser.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { it } from '../support/window/fixture.ts';
import { partsOf, startVsCode } from '../support/window/walk.ts';

/** A learner who reads Korean chooses between Node.js and Python, on a laptop. */
it('a learner chooses between Node.js and Python', async ({ walk }) => {
  const { scratch, step } = walk;
  const code = await startVsCode(walk, 'ways', { settings: { 'drydock.language': 'ko' } });
  const page = await code.open(path.join(scratch, 'work'));
  await page.setViewportSize({ width: 1366, height: 768 });
  const { picture } = partsOf(page);
  const chosen = (name: string) => webviewWith(page, `.variant-choice [aria-pressed=true]:has-text("${name}")`);
  await step('a click chooses the other way of a lesson', async () => {
    await closeWelcome(page);
    await openLesson(page, '웹 서비스: 프런트엔드와 백엔드');
    await webviewWith(page, '.summary'); // the graph opens beside it
    await (await chosen('Node.js')).getByRole('button', { name: 'Python' }).click();
    await (await chosen('Python')).locator('h1', { hasText: '파드 2개로 방문 횟수 세기' }).waitFor();
    await picture('66-way-python');
  });
  await step('the keyboard chooses it too, and the choice stands only at the first step', async () => {
    await openLesson(page, '이미지: 첫 빌드');
    await webviewWith(page, '.summary');
    await (await chosen('Node.js')).locator('h1').click();
    await page.keyboard.press('Shift+Tab');
    await picture('66-way-keyboard');
    await page.keyboard.press('Enter');
    const lesson = await chosen('Python');
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await lesson.locator('.link', { hasText: 'app.py' }).waitFor();
    assert.equal(await lesson.locator('.variant-choice').count(), 0);
  });
  await step('the course map lists the way that the learner has begun', async () => {
    await runCommand(page, 'Drydock: Open Course Map');
    const map = await webviewWith(page, '[role=searchbox]');
    await map.locator('.lesson strong', { hasText: '이미지: 첫 빌드 (Python)' }).waitFor();
    assert.equal(await map.locator('.lesson strong', { hasText: '이미지: 첫 빌드' }).count(), 1);
    await picture('66-way-map');
  });
});
