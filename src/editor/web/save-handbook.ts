/** Takes the place of the extension's save-handbook.ts, which expects that `require` can load the renderer. */
import { registerBundle } from '../../platform/browser/bundles.ts';
import { saveHandbook as saveWithRenderer } from '../extension/course/book/save-handbook.ts';

/** Loads the renderer, and then saves the handbook. */
export const saveHandbook: typeof saveWithRenderer = async (...args) => {
  const file = 'handbook.js';
  registerBundle(file, await import(new URL(file, import.meta.url).href));
  return saveWithRenderer(...args);
};
