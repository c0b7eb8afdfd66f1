// @module-tag rest
import { inKorean } from '../support/window/korean.ts';
import { inWindow } from './typing-window.ts';
import { it } from '../support/window/fixture.ts';
import { habits, typeApp, applyApp, checkKeys } from './typing-steps.ts';

/** An app is typed into an empty file, each manifest with another habit, and applied with one click. In Korean. */
it('an app is typed and applied', ({ walk }) =>
  inWindow(walk, { language: 'ko' }, async (window) => {
    await typeApp(walk, window, habits);
    await applyApp(walk, window, inKorean('Apply all ({0})', 4));
    await checkKeys(walk, window);
  }));
