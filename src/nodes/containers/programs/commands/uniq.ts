import type { Program } from '../../process/process.ts';
import { forEachLine } from '../input.ts';
import { printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';
import { parseCount } from '../units.ts';

export const uniq: Program = async (process) => {
  const options = optionsOf(process, 'cduif:s:w:', {
    count: 'c',
    repeated: 'd',
    unique: 'u',
    'ignore-case': 'i',
    'skip-fields': 'f',
    'skip-chars': 's',
    'check-chars': 'w',
  });
  let previous: string | undefined;
  let count = 0;
  const number = (letter: string) => parseCount(options.value(letter) ?? '0', 0);
  const skippedFields = new RegExp(`^(?:[ \\t]*(?![ \\t])[^ \\t]*(?![^ \\t])){${Math.min(number('f'), 1000)}}`);
  const [skipped, length] = [number('s'), options.has('w') ? number('w') : undefined];
  const key = (line: string) => {
    const part = line.replace(skippedFields, '').slice(skipped).slice(0, length);
    return options.has('i') ? part.toLowerCase() : part;
  };
  const flush = async () => {
    if (previous === undefined || (options.has('d') && count < 2) || (options.has('u') && count > 1)) return;
    await printText(process, options.has('c') ? `${String(count).padStart(7)} ${previous}\n` : `${previous}\n`);
  };
  const status = await forEachLine(process, options.operands.slice(0, 1), async (line) => {
    if (previous !== undefined && key(previous) === key(line)) {
      count++;
      return;
    }
    await flush();
    previous = line;
    count = 1;
  });
  await flush();
  return status;
};
