import titles from '../../package.nls.json' with { type: 'json' };
import { openFile, runCommand } from '../../scripts/browser.ts';
import { shopFiles } from '../editor/extension/editing/targets/shop.ts';
import { it } from '../support/window/fixture.ts';
import { startOver } from '../support/window/start-over.ts';
import { terminalOf } from '../support/window/terminal-parts.ts';
import { laptop, openWindow, smallLaptop } from '../support/window/user-window.ts';
import { applyBesideKubectl, sharedFiles } from './apply/beside-kubectl.ts';
import { applyInPart, refusedFiles } from './apply/in-part.ts';
import { linkFiles, linkSteps } from './apply/links.ts';
import { overlaySteps } from './overlay-steps.ts';

/** In Korean. */
it('a user applies files, overlays and a chart from the editor', async ({ walk }) => {
  const files = { ...sharedFiles, ...linkFiles };
  const window = await openWindow(walk, { folder: 'shop', files, language: 'ko', size: laptop });
  const { page, step } = window;
  await applyBesideKubectl(window);
  await linkSteps(page, step);

  await startOver(window, refusedFiles);
  await applyInPart(window);

  await page.setViewportSize(smallLaptop);
  await startOver(window, shopFiles);
  await openFile(page, 'web.yaml', 'base/web.yaml');
  await runCommand(page, 'Drydock: Open Drydock Terminal');
  await terminalOf(page).prompt();
  await overlaySteps(page, step, 'overlays', (key) => `Drydock: ${titles[key]}`);
});
