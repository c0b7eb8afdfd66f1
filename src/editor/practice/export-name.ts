/** An export's file name is its pupil's name, so a teacher can correct it by renaming the file. */

const nameLengthMax = 50;

/** A file name that every system accepts. Without dots and with the suffix, it is no device of Windows, such as CON. */
export const exportFileName = (pupilName: string): string => `${stemOf(pupilName) ?? 'drydock-progress'}.json`;

/** The same for the archive of all work. */
export const archiveFileName = (pupilName: string): string => `${stemOf(pupilName) ?? 'drydock-work'}.tgz`;

function stemOf(pupilName: string): string | undefined {
  const words = pupilName
    .normalize()
    .replace(/[\s\p{C}<>:"/\\|?*.]+/gu, ' ')
    .trim();
  return words === '' ? undefined : `${[...words].slice(0, nameLengthMax).join('')}-drydock`;
}

/** Also for a file that was renamed, or numbered by a browser. */
export const pupilNameOf = (fileName: string): string =>
  fileName.replace(/(\.json|\.tgz|\.tar|\.tar\.gz)?(\.txt)?$/i, '').replace(/(?<=.)-drydock(?= ?\(\d+\)$|$)/, '');
