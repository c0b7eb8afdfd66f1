import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** A saved file of the step has one text, and no longer another. */
export interface FileCheck extends BaseCheck {
  readonly path: string;
  readonly contains: string;
  readonly lacks: string | undefined;
}

export const fileCheck: CheckKind<FileCheck> = {
  fields: ['contains', 'lacks'],
  parse: (place) => ({
    path: place.at('file').text(),
    contains: place.at('contains').text(),
    lacks: place.at('lacks').optionalText(),
  }),
  needsPolling: () => true, // no event announces a save
  evaluate({ path, contains, lacks }, view) {
    const text = view.fileText?.(path)?.normalize();
    if (text === undefined)
      return missing('{0} can’t be read. It must exist, be saved as UTF-8, and have at most 64 KiB.', path);
    if (lacks !== undefined && text.includes(lacks.normalize()))
      return missing('{0} still has “{1}”. Change it, and save the file.', path, lacks);
    // An empty input box holds the step anyway. Who fills it in last has not worked in the wrong order.
    return contains === '…' || text.includes(contains.normalize())
      ? passed
      : missing('{0} does not have “{1}” yet. Change it, and save the file.', path, contains);
  },
};
