import { serverText } from './server-text.ts';
import { shortText } from './text.ts';

/**
 * Marks a failure that is the browser's limit, and no mistake of the learner. Logs and events carry nothing but text, so
 * readers look for this code, and never for the sentence around it.
 */
export const desktopOnlyCode = 'ERR_DESKTOP_ONLY';

/** The exit code of a program that a lab in a browser can't run. Shells use it for a command that can't be executed. */
export const desktopOnlyExitCode = 126;

/** What such a program says. `name` is a command, or an API such as `node:fs`. */
export function desktopOnlyText(name: string): string {
  const sentence = serverText('drydock: {0} needs Drydock on the desktop, because a browser tab cannot run it.', name);
  return `${sentence} (${desktopOnlyCode})`;
}

/** Like `desktopOnlyCode`, for a program that the learner has chosen to leave stopped after the tab crashed. */
export const programHeldCode = 'ERR_PROGRAM_HELD';

/** Like `desktopOnlyCode`, for a program whose runtime the browser could not load. */
export const runtimeNotLoadedCode = 'ERR_RUNTIME_NOT_LOADED';

/** Like `desktopOnlyCode`, for a program that any lab refuses because it runs as many of its kind as it may. */
export const labFullCode = 'ERR_LAB_FULL';

/** Like `desktopOnlyCode`, for a program whose process any lab has refused or failed to start for another cause. */
export const notStartedCode = 'ERR_NOT_STARTED';

/** Readers of a log cut its long lines, so the code has to come early enough. */
const causeLengthMax = 250;

/** What such a program says. */
export const notStartedText = (cause: string): string => `${shortText(cause, causeLengthMax)} (${notStartedCode})`;
