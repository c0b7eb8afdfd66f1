/** An export's file name is its pupil's name, so a teacher can correct it by renaming the file. */

const nameLengthMax = 50;

/** A file name that every system accepts. Without dots and with the suffix, it is no device of Windows, such as CON. */
export function exportFileName(pupilName: string): string {
  const words = pupilName
    .normalize()
    .replace(/[\s\p{C}<>:"/\\|?*.]+/gu, ' ')
    .trim();
  return words === '' ? 'drydock-progress.json' : `${[...words].slice(0, nameLengthMax).join('')}-drydock.json`;
}

/** Also for a file that was renamed, or numbered by a browser. */
export const pupilNameOf = (fileName: string): string =>
  fileName.replace(/(\.json)?(\.txt)?$/i, '').replace(/(?<=.)-drydock(?= ?\(\d+\)$|$)/, '');
