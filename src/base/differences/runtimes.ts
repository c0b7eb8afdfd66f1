import { serverText } from '../server-text.ts';
import { note, repeatedNote, type Table } from './difference.ts';

/** Found by Node.js and Python. */
export const runtimeDifferences = {
  otherNode: (explanation: string, wanted: string) =>
    repeatedNote(
      serverText(
        'drydock: {0}\ndrydock: On a real cluster this would fail if the code needs another Node.js than {1}.',
        explanation,
        wanted,
      ),
    ),
  otherPython: (running: string, wanted: string, wantedMinor: string) =>
    note(
      serverText(
        'drydock: Python {0} runs instead of {1}. The lab has only this version. On a real cluster this would fail if the code needs a newer Python than {2}.',
        running,
        wanted,
        wantedMinor,
      ),
    ),
  overCpuLimit: () =>
    note(
      serverText(
        'The program uses more CPU than its limit. On a real cluster this would be throttled, so it would start and answer more slowly.',
      ),
    ),
} satisfies Table;
