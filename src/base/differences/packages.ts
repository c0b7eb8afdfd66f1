import { serverText } from '../server-text.ts';
import { would, type Table } from './difference.ts';

/** Found by apt, apk and yum. Each depends on what the distribution offers on that day. */
export const packageDifferences = {
  possibleQuestion: (program: string) =>
    would(program, serverText('stop at a question if other packages had to change. Add -y')),
  pinnedVersion: (program: string) =>
    would(program, serverText('fail unless the distribution still has exactly that version of the package')),
  unknownRemoval: (program: string) =>
    would(program, serverText('remove more: the lab keeps the packages of a --virtual group, and skips unknown names')),
} satisfies Table;
