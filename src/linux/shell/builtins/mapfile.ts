import { flag } from '../../lib/command/index.ts';
import { decodeInput } from '../../kernel/process/byte-text.ts';
import { parseCount } from '../../lib/units.ts';
import { indexedArray } from '../arrays.ts';
import { wordsMax } from '../brace-expansion.ts';
import { valueLengthMax } from '../expand.ts';
import { defineBuiltin } from './define-builtin.ts';

export const mapfile = defineBuiltin({
  summary: 'Read lines into an array',
  usage: '[NAME]',
  flags: {
    trims: flag.boolean('-t', 'Remove the end of each line'),
    end: flag.text('-d CHARACTER', 'What ends a line'),
    limit: flag.text('-n N', 'Keep at most N lines'),
    skip: flag.text('-s N', 'Skip the first N lines'),
    input: flag.text('-u DESCRIPTOR', 'Read from this file descriptor'),
  },
  async run(shell, { trims, end, limit, skip, input }, operands) {
    const [descriptor, skipped, count] = [input, skip, limit].map((text) => parseCount(text ?? '0', 0));
    const delimiter = (end ?? '\n')[0] ?? '\0';
    const text = decodeInput(await shell.process.readAll(descriptor, valueLengthMax));
    const lines = text.split(delimiter, wordsMax);
    const last = lines.pop();
    const items = trims || delimiter === '\0' ? lines : lines.map((line) => line + delimiter);
    if (last) items.push(last);
    shell.setArray(operands[0] ?? 'MAPFILE', indexedArray(items.slice(skipped).slice(0, count || undefined)));
    return 0;
  },
});
