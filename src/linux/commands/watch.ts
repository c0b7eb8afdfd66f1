import { concatBytes, decodeText, displayWidth } from '../../base/index.ts';
import { DeviceFile, FunctionOutput } from '../kernel/process/open-file.ts';
import type { Process } from '../kernel/process/process.ts';
import type { Executable } from '../kernel/process/system.ts';
import { formatCalendar } from '../lib/strftime.ts';
import { type Work, doWork } from '../lib/cpu-and-memory.ts';
import { clearScreen, screenSize } from '../lib/full-screen.ts';
import { findCommand, refuseCommand } from '../lib/other-commands.ts';
import { printText } from '../lib/output.ts';
import { exitOnStopSignals } from '../lib/procps-signals.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { delayMsOf } from '../lib/units.ts';

/** How much of a command's output is kept. It is more than a screen shows. */
const outputBytesMax = 256 * 1024;

/** An escape sequence, or one character. */
const cellPattern = /\x1b\[[\d;]{0,32}[A-Za-z]|[^]/gu;

/** Draws the screen only when the command has ended, so that it does not flicker, and shows what fits. */
export const watch = defineCommand({
  summary: 'Run a command again and again, and show its latest output',
  usage: 'COMMAND [ARG]...',
  helpFlags: '-h',
  flagsFirst: true,
  flags: {
    interval: flag.text('-n --interval SECONDS', 'The pause between runs (default: 2)'),
    isPrecise: flag.boolean('-p --precise', 'Count the interval from the start of each run'),
    marksChanges: flag.boolean('-d --differences [MODE]', 'Mark what changed since the last run, in any MODE'),
    keepsColors: flag.boolean('-c --color', 'Keep the colours of the output'),
    omitsTitle: flag.boolean('-t --no-title', 'Leave out the title'),
    cutsLines: flag.boolean('-w --no-wrap', 'Cut long lines'),
    beeps: flag.boolean('-b --beep', 'Ring the bell when the command fails'),
    endsOnError: flag.boolean('-e --errexit', 'Stop when the command fails'),
    endsOnChange: flag.boolean('-g --chgexit', 'Stop when the output changes'),
    skipsShell: flag.boolean('-x --exec', 'Run the command without a shell'),
  },
  async run(
    process,
    {
      interval,
      isPrecise,
      marksChanges,
      keepsColors,
      omitsTitle,
      cutsLines,
      beeps,
      endsOnError,
      endsOnChange,
      skipsShell,
    },
    operands,
  ) {
    exitOnStopSignals(process);
    const command = operands.join(' ');
    if (command === '') return process.complain('Usage: watch [-n SEC] [-cdegtwx] PROG ARGS');
    const args = skipsShell ? operands : ['/bin/sh', '-c', command];
    const executable = findCommand(process, args);
    if ('error' in executable) return refuseCommand(process, "can't execute", args, executable.error);
    const delayMs = delayMsOf(interval ?? '2');
    let before: { readonly output: string; readonly rows: readonly string[][] } | undefined;
    while (true) {
      const startMs = process.system.nowMs();
      const { output, code } = await capture(process, executable);
      if (code === 130 || code === 143) return code;
      const { columns, rows: height } = screenSize(process);
      const title = omitsTitle
        ? []
        : [titleOf(process, `Every ${(delayMs / 1000).toFixed(1)}s: ${command}`, columns), ''];
      const layout = {
        columns,
        rowsMax: height - title.length - 1,
        wraps: !cutsLines,
        keepsColors,
      };
      const rows = await doWork(process, layOut(output, layout));
      const old = marksChanges ? before?.rows : undefined;
      const lines = rows.map((cells, row) =>
        cells
          .map((cell, at) => (old === undefined || old[row]?.[at] === cell ? cell : `\x1b[7m${cell}\x1b[27m`))
          .join(''),
      );
      await printText(
        process,
        `${clearScreen}${[...title, ...lines].join('\n')}\n${layout.keepsColors ? '\x1b[m' : ''}`,
      );
      if (beeps && code !== 0) await printText(process, '\x07');
      if (endsOnError && code !== 0) return process.complain('command exit with a non-zero status', 8);
      if (endsOnChange && before !== undefined && before.output !== output) return 0;
      before = { output, rows };
      await process.sleep(isPrecise ? Math.max(0, startMs + delayMs - process.system.nowMs()) : delayMs);
    }
  },
});

function titleOf(process: Process, text: string, columns: number): string {
  const time = formatCalendar('%F %T', process.system.nowMs());
  const width = Math.max(0, columns - time.length - 1);
  return `${text.slice(0, width).padEnd(width)} ${time}`;
}

/** Runs a command without input, and returns the start of what it wrote to standard output and standard error. */
async function capture(process: Process, { program, args }: Executable): Promise<{ output: string; code: number }> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  const file = new FunctionOutput((chunk) => {
    if (size < outputBytesMax) chunks.push(chunk.slice(0, outputBytesMax - size));
    size += chunk.length;
    return undefined;
  });
  const { environment, workingFolder, group } = process;
  const files = [new DeviceFile(), file, file.retain()];
  const child = process.system.spawn(program, { args, environment, workingFolder, files, parent: process, group });
  const code = await process.block(child.exited, () => child.signal('TERM'));
  return { output: decodeText(concatBytes(chunks)), code };
}

/** Puts text into the rows of a screen. A cell is a character, with the escape sequences for colours before it. */
function* layOut(
  text: string,
  { columns, rowsMax, wraps, keepsColors }: { columns: number; rowsMax: number; wraps: boolean; keepsColors: boolean },
): Work<readonly string[][]> {
  const rows: string[][] = [[]];
  let [column, colors] = [0, ''];
  for (const { 0: token, index } of text.matchAll(cellPattern)) {
    if (index % 64 === 0) yield;
    if (token < ' ' && token !== '\n' && token !== '\t') {
      if (keepsColors && token.endsWith('m')) colors += token;
      continue;
    }
    const cell = token === '\t' ? ' '.repeat(8 - (column % 8)) : token;
    if (token === '\n' || (wraps && column + displayWidth(cell) > columns)) {
      if (rows.length >= rowsMax) return rows;
      rows.push([]);
      column = 0;
    }
    if (token === '\n' || (column += displayWidth(cell)) > columns) continue;
    rows.at(-1)?.push(colors + cell);
    colors = '';
  }
  return rows.at(-1)?.length === 0 ? rows.slice(0, -1) : rows;
}
