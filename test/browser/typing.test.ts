// @module-tag rest
import { inKorean } from '../support/window/korean.ts';
import { inWindow } from './typing-window.ts';
import { it } from '../support/window/fixture.ts';
import { typeApp, applyApp, checkKeys } from './typing-steps.ts';

/** An app's two short manifests are typed, and it is applied with one click. In Korean. typing-summaries types all four. */
it('an app is typed and applied', ({ walk }) =>
  inWindow(walk, { language: 'ko' }, async (window) => {
    await typeApp(walk, window, ['Enter', undefined, undefined, 'Tab']);
    await applyApp(walk, window, inKorean('Apply all ({0})', 4));
    await checkKeys(walk, window);
  }));
