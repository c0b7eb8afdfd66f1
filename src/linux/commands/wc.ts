import { FileHandle } from '../kernel/process/open-file.ts';
import { isDescriptorPath } from '../kernel/process/open-path.ts';
import type { Process } from '../kernel/process/process.ts';
import { chunksOf, forEachInput } from '../lib/input.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';

export const wc = defineCommand({
  summary: 'Count lines, words and bytes',
  usage: '[FILE]...',
  flags: {
    chosen: flag.inOrder({
      lines: flag.boolean('-l --lines', 'Count lines'),
      words: flag.boolean('-w --words', 'Count words'),
      letters: flag.boolean('-m --chars', 'Count characters'),
      bytes: flag.boolean('-c --bytes', 'Count bytes'),
      longest: flag.boolean('-L --max-line-length', 'Measure the longest line'),
    }),
  },
  async run(process, { chosen }, operands) {
    const asked = (['lines', 'words', 'letters', 'bytes', 'longest'] as const).filter((column) =>
      chosen.some(({ name }) => name === column),
    );
    const columns = asked.length > 0 ? asked : (['lines', 'words', 'bytes'] as const);
    const rows: { readonly counts: readonly number[]; readonly path: string }[] = [];
    let fileBytes = 0;
    let hasPipe = false;
    const status = await forEachInput(process, operands, async (path) => {
      const counts = await count(process, path);
      fileBytes += counts.bytes;
      hasPipe ||= path === '-' ? !(process.file(0) instanceof FileHandle) : isDescriptorPath(path);
      rows.push({ counts: columns.map((column) => counts[column]), path });
    });
    const totals = columns.map((column, index) =>
      rows.reduce(
        (sum, { counts }) => (column === 'longest' ? Math.max(sum, counts[index] ?? 0) : sum + (counts[index] ?? 0)),
        0,
      ),
    );
    if (rows.length > 1) rows.push({ counts: totals, path: 'total' });
    const width =
      columns.length === 1 && rows.length === 1 ? 0 : hasBusybox(process) ? 9 : hasPipe ? 7 : String(fileBytes).length;
    for (const { counts, path } of rows) {
      const text = counts.map((number) => String(number).padStart(width)).join(' ');
      await printText(process, `${text}${path === '-' ? '' : ` ${path}`}\n`);
    }
    return status;
  },
});

/** The counts of a file. */
async function count(process: Process, path: string) {
  let [lines, words, bytes, letters] = [0, 0, 0, 0];
  let [column, longest] = [0, 0];
  let inWord = false;
  for await (const chunk of chunksOf(process, path)) {
    bytes += chunk.length;
    for (const byte of chunk) {
      if (byte === 10) lines++;
      if ((byte & 0xc0) !== 0x80) letters++;
      if (byte === 10) column = 0;
      else if ((byte & 0xc0) !== 0x80) column += byte === 9 ? 8 - (column % 8) : 1;
      if (column > longest) longest = column;
      const isSpace = byte === 32 || (byte >= 9 && byte <= 13);
      if (!isSpace && !inWord) words++;
      inWord = !isSpace;
    }
  }
  return { lines, words, bytes, letters, longest };
}
