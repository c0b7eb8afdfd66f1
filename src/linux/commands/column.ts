import { displayWidth, serverText } from '../../base/index.ts';
import { forEachLine } from '../lib/input.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';
import { trimSpace } from '../lib/white-space.ts';

/** The most characters of a table. */
const lengthMax = 256 * 1024;

export const column = defineCommand({
  summary: 'Line up words as a table',
  usage: '[FILE]...',
  flags: {
    isTable: flag.boolean('-t --table', 'Make a table (required in this lab)'),
    separator: flag.text('-s --separator TEXT', 'Split lines at TEXT, not at blanks'),
    outputSeparator: flag.text('-o --output-separator TEXT', 'Put TEXT between columns, not two spaces'),
  },
  async run(process, { isTable, separator, outputSeparator }, operands) {
    if (!isTable) return process.complain(serverText('column: this lab only has column -t'));
    const rows: string[][] = [];
    const widths: number[] = [];
    let length = 0;
    const status = await forEachLine(process, operands, async (line) => {
      length += line.length + 1;
      if (length > lengthMax || trimSpace(line) === '') return length <= lengthMax;
      const cells = separator === undefined ? trimSpace(line).split(/[ \t-\r]+/) : line.split(separator);
      for (const [at, cell] of cells.entries()) widths[at] = Math.max(widths[at] ?? 0, displayWidth(cell));
      rows.push(cells);
      return true;
    });
    if (length > lengthMax)
      return process.complain(serverText('column: this lab lines up at most {0} characters', lengthMax));
    const gap = (outputSeparator ?? '  ').slice(0, 16);
    for (const cells of rows) {
      const padded = cells.map((cell, at) =>
        at === cells.length - 1 ? cell : cell + ' '.repeat((widths[at] ?? 0) - displayWidth(cell)),
      );
      await printText(process, `${padded.join(gap)}\n`);
      await giveWay(process);
    }
    return status;
  },
});
