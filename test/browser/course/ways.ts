import assert from 'node:assert/strict';
import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { goOn, openLesson } from '../../support/window/take-lesson.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** A learner chooses between Node.js and Python. */
export async function chooseWays({ page, step }: UserWindow): Promise<void> {
  const titleOf = async (id: string): Promise<string> => (await readLessonAt(id, 'en')).title;
  const { picture } = partsOf(page);
  const chosen = (name: string) => webviewWith(page, `.variant-choice [aria-pressed=true]:has-text("${name}")`);
  await step('a click chooses the other way of a lesson', async () => {
    await openLesson(page, await titleOf('web-service'));
    await webviewWith(page, '.summary'); // the graph opens beside it
    await (await chosen('Node.js')).getByRole('button', { name: 'Python' }).click();
    await (await chosen('Python')).locator('h1', { hasText: 'Counting visits in two pods' }).waitFor();
    await picture('66-way-python');
  });
  await step('the keyboard chooses it too, and the choice stands only at the first step', async () => {
    await openLesson(page, await titleOf('docker-build'));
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
    await map.locator('nav button').first().click();
    await map.locator('.lesson strong', { hasText: await titleOf('docker-build-python') }).waitFor();
    assert.equal(await map.locator('.lesson strong', { hasText: await titleOf('docker-build') }).count(), 1);
    await picture('66-way-map');
  });
}
