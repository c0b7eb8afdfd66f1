import type { Frame, Page } from 'playwright-core';
import { runCommand } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { until } from '../../../scripts/lesson/until.ts';
import { goOn, openLesson, pressNext } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';

const screenOf = (page: Page) => page.locator('.terminal-wrapper:visible .xterm-rows').last();
const press = (lesson: Frame, name: string) => lesson.getByRole('button', { name, exact: true }).first().click();

/** Whenever a lesson shows its terminal, the prompt is on the screen and not only in the buffer. */
export async function keepPromptInView({ page, step }: UserWindow): Promise<void> {
  const terminal = terminalOf(page);
  const open = async (id: string) => openLesson(page, (await readLessonAt(id, 'en')).title);
  const lesson = await open('desired-state');

  await step('a second terminal takes keys as soon as it has the focus', async () => {
    await lesson.locator('.option').first().click();
    await goOn(lesson);
    await terminal.prompt();
    await terminal.enter('kubectl run extra --image=luksa/kubia --labels=app=kubia; kubectl describe rs kubia');
    await lesson.locator('.option', { hasText: /controller/i }).click();
    await goOn(lesson);
    await terminal.enter('kubectl get pods -w');
    await terminal.shows(/RESTARTS/);
    await press(lesson, 'Open a second terminal');
    await page.locator('.editor-group-container').nth(3).locator('.xterm.focus').waitFor();
    await page.keyboard.type('echo early\n');
    await expectOnScreen(page, /^early$/m);
  });
  await step('the next lesson shows the prompt of a terminal that ran a watch behind another tab', async () => {
    await terminal.enter('kubectl delete $(kubectl get pods -o name | head -1)');
    await read(lesson);
    await terminal.enter('kubectl scale rs/kubia --replicas=2');
    await terminal.shows('scaled');
    await open('expose');
    await expectOnScreen(page, /expose \$$/);
  });
  await step('the prompt is in view after a reading', async () => {
    await lesson.locator('.option').first().click();
    await read(lesson);
    await expectOnScreen(page, /expose \$$/);
  });
  await step('Open the terminal scrolls down to the prompt', async () => {
    await scrollUp(page);
    await press(lesson, 'Open the terminal');
    await expectOnScreen(page, /expose \$$/);
  });
  await step('it does so from behind another tab, and the terminal gets the keys', async () => {
    await terminal.enter('seq 50');
    await expectOnScreen(page, /^50$/m);
    await runCommand(page, 'View: Unlock Editor Group');
    await runCommand(page, 'Terminal: Create New Terminal in Editor Area');
    await screenOf(page).filter({ hasNotText: 'expose' }).waitFor();
    await page.setViewportSize({ width: 1366, height: 560 });
    await press(lesson, 'Open the terminal');
    await page.waitForTimeout(1000); // it is resized after it has appeared
    await expectOnScreen(page, /^50\n.*expose \$$/ms);
    await page.keyboard.type('echo back\n');
    await expectOnScreen(page, /^back$/m);
  });
  await step('the prompt stays in view when the window is resized', async () => {
    await terminal.enter('seq 60');
    for (const size of [
      { width: 1920, height: 1400 },
      { width: 1000, height: 600 },
    ]) {
      await page.setViewportSize(size);
      await page.waitForTimeout(1000); // VS Code changes the columns later than the rows
      await expectOnScreen(page, /^60\n.*expose \$$/ms);
    }
  });
}

/** Goes into a reading, and on to the step after it. */
async function read(lesson: Frame): Promise<void> {
  await pressNext(lesson);
  await lesson.locator('main .reading').waitFor();
  await lesson.page().waitForTimeout(1000); // a hidden terminal stops drawing only after some frames
  await goOn(lesson);
}

async function scrollUp(page: Page): Promise<void> {
  await terminalOf(page).focus();
  await until(
    () => 'the terminal does not scroll up',
    async () => {
      await page.keyboard.press('Shift+PageUp');
      await page.waitForTimeout(1000); // the lesson may still scroll down
      return !(await screenOf(page).innerText()).includes('expose');
    },
  );
}

async function expectOnScreen(page: Page, wanted: RegExp): Promise<void> {
  let text = '';
  const isShown = async (): Promise<boolean> => {
    const rows = await screenOf(page).locator('> div').allTextContents();
    text = rows
      .map((row) => row.replace(/\s/g, ' ').trimEnd())
      .join('\n')
      .trimEnd();
    return wanted.test(text);
  };
  await until(() => `the screen does not show ${wanted}:\n${text}`, isShown, 100);
}
