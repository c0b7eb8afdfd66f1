import { redHatYaml } from './stand-ins.ts';
import { checkKeys } from './typing-steps.ts';
import { inWindow } from './typing-window.ts';
import { it } from '../support/window/fixture.ts';
import { settings, everywhere, checkCases, checkBusyWindow } from './other-extensions.ts';

/** Red Hat's YAML turns VS Code's indentation off, and brings a formatter. */
it('typing works beside Red Hat’s YAML', ({ walk }) =>
  inWindow(walk, { language: 'en', beside: redHatYaml, settings }, async (window) => {
    await checkCases(walk, window, everywhere);
    await checkBusyWindow(walk, window);
    await checkKeys(walk, window);
  }));
