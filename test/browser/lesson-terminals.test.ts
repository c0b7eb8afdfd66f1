import path from 'node:path';
import { runCommand, webviewWith } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { goOn, openLesson } from '../support/window/take-lesson.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { partsOf, startVsCode } from '../support/window/walk.ts';

it('the terminal in sight is in the lesson’s folder', async ({ walk }) => {
  const code = await startVsCode(walk, 'terminals');
  const page = await code.open(path.join(walk.scratch, 'work'));
  const terminal = terminalOf(page);
  const begin = async (title: string) => {
    const lesson = await openLesson(page, title);
    await lesson.locator('.option').first().click();
    await goOn(lesson);
  };
  await webviewWith(page, '.summary');

  await walk.step('the palette opens a second one there, also in a lesson without a namespace', async () => {
    await begin('Pods: your first app');
    await terminal.shows(/first-app \$$/);
    await terminal.enter('echo busy; sleep 1000');
    await terminal.shows(/\nbusy$/);
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows(/first-app \$$/);
  });

  await walk.step('the next lesson’s terminal comes before one in the user’s folder', async () => {
    await runCommand(page, 'Drydock: Open Course Map');
    await webviewWith(page, '[role=searchbox]');
    await runCommand(page, 'Drydock: Open Drydock Terminal');
    await terminal.shows(/work \$$/);
    await begin('Labels and selectors: grouping pods');
    await terminal.shows(/labels \$$/);
    await partsOf(page).picture('lesson-terminal-in-front');
  });
});
