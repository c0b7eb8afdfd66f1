import { helpers } from './stand-ins.ts';
import { inWindow } from './typing-window.ts';
import { it } from '../support/window/fixture.ts';
import { settings, everywhere, withHelpers, checkCases, checkBusyWindow } from './other-extensions.ts';

/** The formatter, snippets and inline suggestions of an unknown extension. */
it('typing works beside another extension’s helpers', ({ walk }) =>
  inWindow(walk, { language: 'en', beside: helpers, settings }, async (window) => {
    await checkCases(walk, window, [...everywhere, ...withHelpers]);
    await checkBusyWindow(walk, window);
  }));
