import { runCommand } from '../../scripts/browser.ts';
import { it } from '../support/window/fixture.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { reportBug } from './study/bug-report.ts';
import { selectByLabels } from './study/labels.ts';
import { followLinks, linkedFiles } from './study/links.ts';
import { useLessonTerminals } from './study/terminals.ts';

/** In Korean. */
it('a learner checks the computer, and goes from their own app to lessons', async ({ walk }) => {
  const window = await openWindow(walk, { files: linkedFiles, language: 'ko', size: laptop });
  await reportBug(window);
  await runCommand(window.page, 'View: Toggle Panel Visibility'); // it shows the log
  await clearWindow(window);
  await followLinks(window);
  await clearWindow(window);
  await selectByLabels(window);
  await clearWindow(window);
  await useLessonTerminals(window);
});
