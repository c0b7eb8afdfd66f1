import { readBytes } from '../lib/input.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { type Work, doWork } from '../lib/cpu-and-memory.ts';
import { defineCommand, flag, unsupported } from '../lib/command/index.ts';

export const cmp = defineCommand({
  summary: 'Find the first byte in which two files differ',
  usage: 'FILE1 [FILE2]',
  usageExitCode: { gnu: 2, busybox: 1 },
  flags: {
    isSilent: flag.boolean('-s --silent --quiet', 'Answer only with the exit code'),
  },
  async run(process, { isSilent }, operands) {
    const [left = '', right = '-', skip] = operands;
    if (skip !== undefined) throw unsupported('skipping bytes');
    const a = await readBytes(process, left);
    const b = await readBytes(process, right);
    const { at, line } = await doWork(process, firstDifference(a, b));
    if (at === a.length && at === b.length) return 0;
    if (isSilent) return 1;
    const [unit, where] = hasBusybox(process) ? ['char', ''] : ['byte', ` after byte ${at}, in line ${line}`];
    if (at === a.length || at === b.length)
      await process.write(2, `cmp: EOF on ${at === a.length ? left : right}${where}\n`);
    else await printText(process, `${left} ${right} differ: ${unit} ${at + 1}, line ${line}\n`);
    return 1;
  },
});

/** The offset and the line of the first byte that differs, or of the end of the shorter input. */
export function* firstDifference(a: Uint8Array, b: Uint8Array): Work<{ readonly at: number; readonly line: number }> {
  let line = 1;
  for (let at = 0; ; at++) {
    if (at === a.length || at === b.length || a[at] !== b[at]) return { at, line };
    if (a[at] === 10) line++;
    if (at % 100_000 === 0) yield;
  }
}
