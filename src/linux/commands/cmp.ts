import type { Program } from '../kernel/process/process.ts';
import { readBytes } from '../lib/input.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { printText } from '../lib/output.ts';
import { type Work, doWork } from '../lib/cpu-and-memory.ts';
import { unsupported } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';

export const cmp: Program = async (process) => {
  const options = optionsOf(process, 's', { silent: 's', quiet: 's' });
  const [left = '', right = '-', skip] = options.operands;
  if (skip !== undefined) throw unsupported('skipping bytes');
  const a = await readBytes(process, left);
  const b = await readBytes(process, right);
  const { at, line } = await doWork(process, firstDifference(a, b));
  if (at === a.length && at === b.length) return 0;
  if (options.has('s')) return 1;
  const [unit, where] = hasBusybox(process) ? ['char', ''] : ['byte', ` after byte ${at}, in line ${line}`];
  if (at === a.length || at === b.length)
    await process.write(2, `cmp: EOF on ${at === a.length ? left : right}${where}\n`);
  else await printText(process, `${left} ${right} differ: ${unit} ${at + 1}, line ${line}\n`);
  return 1;
};

/** The offset and the line of the first byte that differs, or of the end of the shorter input. */
export function* firstDifference(a: Uint8Array, b: Uint8Array): Work<{ readonly at: number; readonly line: number }> {
  let line = 1;
  for (let at = 0; ; at++) {
    if (at === a.length || at === b.length || a[at] !== b[at]) return { at, line };
    if (a[at] === 10) line++;
    if (at % 100_000 === 0) yield;
  }
}
