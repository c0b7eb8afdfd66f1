import { commandGapText } from '../command-gap.ts';
import { serverText } from '../server-text.ts';
import { fails, note, refused, repeatedNote, type Table } from './difference.ts';

/** Found by the kernel of a container, or by a program that any image may have. */
export const programDifferences = {
  withoutNetAdmin: (program: string, error: string) =>
    fails(error, serverText('{0} has failed, because it needs root and the capability NET_ADMIN.', program)),
  shortLookup: (answer: string, fullName: string) =>
    fails(answer, serverText('nslookup has failed, because since busybox 1.29 it needs the full name: {0}', fullName)),

  missingCommand: (name: string) => refused(commandGapText(name)),
  largeUploads: (mebibytesMax: number) =>
    refused(
      serverText(
        'An upload got 503: in this lab, a container holds at most {0} MiB of request bodies at a time.',
        mebibytesMax,
      ),
    ),

  ignoredFlag: (program: string, flag: string) =>
    repeatedNote(serverText('{0}: warning: {1} has no effect in this lab', program, flag)),
  lowMemoryLimit: (server: string, mebibytesMin: number) =>
    note(
      serverText(
        'The lab does not apply the memory limit to {0}. On a real cluster this would probably end with OOMKilled: the limit is below {1}Mi.',
        server,
        mebibytesMin,
      ),
    ),
  quickEnd: () =>
    note(
      serverText(
        'PID 1 has no handler for SIGTERM, and the lab ended it at once. On a real cluster this would take the whole grace period, and end with SIGKILL. Handle the signal, or start the program with tini.',
      ),
    ),
} satisfies Table;
