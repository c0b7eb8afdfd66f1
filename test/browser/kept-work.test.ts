import { it } from '../support/window/fixture.ts';
import { clearWindow } from '../support/window/start-over.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { repairDamage } from './kept-work/damage.ts';
import { keepDraftsAndLabs } from './kept-work/drafts-and-labs.ts';
import { keepOwnApp, ownFiles } from './kept-work/own-app.ts';

/** In Korean. */
it('a learner’s work outlives lessons, reloads and mistakes', async ({ walk }) => {
  const window = await openWindow(walk, { files: ownFiles, language: 'ko', size: laptop });
  await keepDraftsAndLabs(window);
  await clearWindow(window);
  await keepOwnApp(window);
  await clearWindow(window);
  await repairDamage(window);
});
