import { forEachLine, refuseExtraOperands } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { withOutputFile } from '../lib/output-file.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { parseCount } from '../lib/units.ts';

export const uniq = defineCommand({
  summary: 'Print equal lines that follow each other only once',
  usage: '[INPUT [OUTPUT]]',
  flags: {
    showsCounts: flag.boolean('-c --count', 'Say how often each line came'),
    onlyRepeated: flag.boolean('-d --repeated', 'Keep only lines that are repeated'),
    onlyUnique: flag.boolean('-u --unique', 'Keep only lines that are not'),
    ignoresCase: flag.boolean('-i --ignore-case', 'Treat upper and lower case alike'),
    fieldsToSkip: flag.text('-f --skip-fields N', 'Compare after the first N words'),
    bytesToSkip: flag.text('-s --skip-chars N', 'Compare after the first N bytes'),
    bytesToCompare: flag.text('-w --check-chars N', 'Compare only N bytes'),
  },
  async run(
    process,
    { showsCounts, onlyRepeated, onlyUnique, ignoresCase, fieldsToSkip, bytesToSkip, bytesToCompare },
    operands,
  ) {
    refuseExtraOperands(operands, 2);
    const [input = '-', output = '-'] = operands;
    let previous: string | undefined;
    let count = 0;
    const fields = parseCount(fieldsToSkip ?? '0', 0);
    const skippedFields = new RegExp(`^(?:[ \\t]*(?![ \\t])[^ \\t]*(?![^ \\t])){${Math.min(fields, 1000)}}`);
    const skipped = parseCount(bytesToSkip ?? '0', 0);
    const length = bytesToCompare !== undefined ? parseCount(bytesToCompare, 0) : undefined;
    const key = (line: string) => {
      const part = line.replace(skippedFields, '').slice(skipped).slice(0, length);
      return ignoresCase ? part.toLowerCase() : part;
    };
    const flush = async () => {
      if (previous === undefined || (onlyRepeated && count < 2) || (onlyUnique && count > 1)) return;
      await printText(process, showsCounts ? `${String(count).padStart(7)} ${previous}\n` : `${previous}\n`);
    };
    const add = async (line: string) => {
      if (previous !== undefined && key(previous) === key(line)) {
        count++;
        return;
      }
      await flush();
      previous = line;
      count = 1;
    };
    return withOutputFile(process, output === '-' ? undefined : output, async () => {
      const status = await forEachLine(process, [input], add, { asBytes: true });
      await flush();
      return status;
    });
  },
});
