import { it } from '../support/window/fixture.ts';
import { startOver } from '../support/window/start-over.ts';
import { laptop, openWindow, smallLaptop } from '../support/window/user-window.ts';
import { closedFiles, fixClosedFile } from './why/closed-files.ts';
import { getHints, mistakenFiles } from './why/hints.ts';
import { buildMissingImage, imageFiles } from './why/missing-image.ts';
import { explainPatches, patchFiles } from './why/patches.ts';
import { meetPlaceholders, placeholderFiles } from './why/placeholders.ts';
import { fixSources, sourceFiles } from './why/sources.ts';

/** In Korean. Each part counts the lab's problems, so it gets a new lab. */
it('a user learns why an app does not work, and repairs it', async ({ walk }) => {
  const window = await openWindow(walk, { folder: 'shop', files: closedFiles, language: 'ko', size: laptop });
  await fixClosedFile(window);
  await startOver(window, placeholderFiles);
  await meetPlaceholders(window);
  await startOver(window, mistakenFiles);
  await getHints(window);

  await startOver(window, sourceFiles);
  await window.page.setViewportSize(smallLaptop);
  await fixSources(window);
  await startOver(window, imageFiles);
  await buildMissingImage(window);
  await startOver(window, patchFiles);
  await explainPatches(window);
});
