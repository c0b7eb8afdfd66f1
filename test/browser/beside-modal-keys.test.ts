import { modalKeys } from './stand-ins.ts';
import { inWindow } from './typing-window.ts';
import { it } from '../support/window/fixture.ts';
import { settings, checkCases } from './other-extensions.ts';

/** An extension that handles typed keys gets Enter too. */
it('typing works beside an extension with modes', ({ walk }) =>
  inWindow(walk, { language: 'en', beside: modalKeys, settings }, (window) =>
    checkCases(walk, window, [
      ['Enter types nothing in its normal mode', 'spec:', ['~\n~ a', '@8'], 'spec: a\n'],
      ['Enter indents in its insert mode', '', ['spec:\n', '=', '@3', '#', '@4'], 'spec:\n  #\n'],
      ['Drydock formats on save if no other does', 'a:   1\nspec', [':', '@6'], 'a: 1\nspec:\n'],
    ]),
  ));
