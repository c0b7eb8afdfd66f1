// @module-tag whole-machine
import { it } from '../support/window/fixture.ts';
import { clearWindow, startOver } from '../support/window/start-over.ts';
import { laptop, openWindow } from '../support/window/user-window.ts';
import { sharePort80 } from './replay/port-80.ts';
import { ownService, replaySteps } from './replay/steps.ts';
import { avoidTakenPort } from './replay/taken-port.ts';

/** In Korean. The lessons' default ports are its subject: 80, 4100, 8090 and 8888. */
it('a learner replays steps, while other programs and their own app have the lessons’ ports', async ({ walk }) => {
  const window = await openWindow(walk, { language: 'ko', size: laptop });
  await sharePort80(window);
  await clearWindow(window);
  await avoidTakenPort(window);
  await startOver(window, { 'mine.yaml': ownService });
  await replaySteps(window);
});
