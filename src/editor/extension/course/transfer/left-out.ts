/** Tells the user which files did not move, and why. */
import type { Translate } from '../../../../base/index.ts';

/** A file or a whole folder that stays where it is. */
export interface LeftOut {
  readonly reason: 'credentials' | 'installed' | 'link' | 'name' | 'unreadable' | 'outside' | 'untrusted' | 'unsaved';
  /** As the user knows it. */
  readonly path: string;
}

const namedFilesMax = 3;

/** The first few names, for a notification. */
export const listSome = (names: readonly string[]): string =>
  [...names.slice(0, namedFilesMax), ...(names.length > namedFilesMax ? [`… (${names.length})`] : [])].join(', ');

/** One line for each reason. `list` joins its paths. */
export function describeLeftOut(
  leftOut: readonly LeftOut[],
  t: Translate,
  list: (paths: readonly string[]) => string,
): readonly string[] {
  const titles: Readonly<Record<LeftOut['reason'], string>> = {
    unsaved: t('Unsaved text'),
    unreadable: t('Files that could not be read'),
    name: t('Names that are not allowed or come twice'),
    link: t('Links and special files'),
    outside: t('Files outside the work folder'),
    untrusted: t('Lessons of an untrusted folder'),
    credentials: t('Credentials and command history'),
    installed: t('Installed packages and caches'),
  };
  return Object.entries(titles).flatMap(([reason, title]) => {
    const paths = leftOut.filter((one) => one.reason === reason).map((one) => one.path);
    return paths.length === 0 ? [] : `${title}: ${list(paths)}`;
  });
}
