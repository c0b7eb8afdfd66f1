import { it } from '../support/window/fixture.ts';
import { startOver } from '../support/window/start-over.ts';
import { laptop, openWindow, smallLaptop } from '../support/window/user-window.ts';
import { takeCka } from './exam/cka.ts';
import { meetCovers } from './exam/covers.ts';

/** In Korean. */
it('a candidate takes mock exams and puzzles, whose answers the graph covers', async ({ walk }) => {
  const window = await openWindow(walk, { language: 'ko', size: laptop });
  await takeCka(window);
  await window.page.setViewportSize(smallLaptop);
  await startOver(window);
  await meetCovers(window);
});
