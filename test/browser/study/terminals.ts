import { runCommand, webviewWith } from '../../../scripts/browser.ts';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { goOn, openLesson } from '../../support/window/take-lesson.ts';
import { terminalOf } from '../../support/window/terminal-parts.ts';
import type { UserWindow } from '../../support/window/user-window.ts';
import { partsOf } from '../../support/window/walk.ts';

/** The terminal in sight is in the lesson's folder. */
export async function useLessonTerminals({ page, step }: UserWindow): Promise<void> {
  const terminal = terminalOf(page);
  const begin = async (id: string) => {
    const lesson = await openLesson(page, (await readLessonAt(id, 'ko')).title);
    await lesson.locator('.option').first().click();
    await goOn(lesson);
  };

  await step('the palette opens a second one there, also in a lesson without a namespace', async () => {
    await begin('first-app');
    await terminal.shows(/first-app \$$/);
    await terminal.enter('echo busy; sleep 1000');
    await terminal.shows(/\nbusy$/);
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows(/first-app \$$/);
  });

  await step('the next lesson’s terminal comes before one in the user’s folder', async () => {
    await runCommand(page, 'Drydock: Open Course Map');
    await webviewWith(page, '[role=searchbox]');
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows(/work \$$/);
    await begin('heal-and-scale');
    await terminal.shows(/heal-and-scale \$$/);
    await partsOf(page).picture('lesson-terminal-in-front');
  });
}
