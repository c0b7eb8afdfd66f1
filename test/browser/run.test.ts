import { it } from '../support/window/fixture.ts';
import { startOver } from '../support/window/start-over.ts';
import { openWindow, smallLaptop } from '../support/window/user-window.ts';
import { boardFiles, runSteps } from './run-steps.ts';
import { tryWeakShop } from './run/trial.ts';
import { weakShopFiles } from './trial-steps.ts';

/** In Korean, on a small screen. */
it('a developer puts one project on trial, and runs another in the lab', async ({ walk }) => {
  const window = await openWindow(walk, {
    folder: 'board',
    files: weakShopFiles,
    language: 'ko',
    size: smallLaptop,
    settings: { 'drydock.autoStart': 'never' },
  });
  await tryWeakShop(window);
  await startOver(window, boardFiles);
  await runSteps(window.page, window.step, 'run');
});
