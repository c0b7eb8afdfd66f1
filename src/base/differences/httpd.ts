import { serverText } from '../server-text.ts';
import { fails, note, type Table } from './difference.ts';

/** Found by Apache's httpd. */
export const httpdDifferences = {
  // The original prints nothing.
  daemonAsMainProcess: () =>
    fails(
      '',
      serverText('httpd has gone to the background, and a container ends with its main process. Add -DFOREGROUND.'),
    ),

  // The distribution's configuration says where Apache writes, and the lab does not read it.
  unwritableLogs: (error: string) =>
    note(
      serverText(
        'On a real cluster this would fail unless Apache may write its logs and its pid file (/var/log: {0}).',
        error,
      ),
    ),
} satisfies Table;
