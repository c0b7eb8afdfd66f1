import type { Program } from '../../process/process.ts';
import { chunksOf, forEachInput, forEachLine } from '../input.ts';
import { printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';

/** cat, and also more and less. */
export const cat: Program = (process) => {
  const options = optionsOf(process, 'nbeAsvtTuE');
  if (options.has('n', 'b')) {
    let number = 0;
    return forEachLine(process, options.operands, (line) =>
      printText(process, line === '' && options.has('b') ? '\n' : `${String(++number).padStart(6)}\t${line}\n`),
    );
  }
  if (options.has('A', 'e', 'E'))
    return forEachLine(process, options.operands, (line) =>
      printText(process, `${options.has('A') ? line.replaceAll('\t', '^I') : line}$\n`),
    );
  return forEachInput(process, options.operands, async (path) => {
    for await (const chunk of chunksOf(process, path)) await process.write(1, chunk);
  });
};
