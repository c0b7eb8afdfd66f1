import { it } from '../support/window/fixture.ts';
import { clearWindow, startOver } from '../support/window/start-over.ts';
import { openWindow, smallLaptop } from '../support/window/user-window.ts';
import { backUpAndRestore } from './operations/backup.ts';
import { storeMarkedLab, trustMarkedLab } from './operations/folder-marks.ts';
import { monitorShop } from './operations/monitoring.ts';

/** In Korean. */
it('an operator takes over an old lab, backs it up, and learns to monitor', async ({ walk }) => {
  const window = await openWindow(walk, {
    language: 'ko',
    size: smallLaptop,
    settings: { 'drydock.lessonButtons': 'all' },
    prepare: storeMarkedLab,
    keepsWelcome: true,
  });
  await trustMarkedLab(window);

  await window.page.setViewportSize({ width: 1440, height: 900 });
  await startOver(window);
  await backUpAndRestore(window);
  await clearWindow(window);
  await monitorShop(window);
});
