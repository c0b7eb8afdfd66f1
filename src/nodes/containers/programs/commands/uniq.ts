import type { Program } from '../../process/process.ts';
import { forEachLine } from '../input.ts';
import { printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';

export const uniq: Program = async (process) => {
  const options = optionsOf(process, 'cduif:s:w:');
  let previous: string | undefined;
  let count = 0;
  const key = (line: string) => (options.has('i') ? line.toLowerCase() : line);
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
