import { blanksBetween, shiftRegion } from '../edits/indent.ts';
import { joinRows } from '../edits/join.ts';
import { operators } from '../edits/operators.ts';
import { putLines } from '../edits/put.ts';
import { fail, Unsupported } from '../errors.ts';
import { setOption } from '../options.ts';
import type { ViState } from '../state.ts';
import { widthAt } from '../text/characters.ts';
import { checkSize } from '../text/limits.ts';
import { type Region, rewriteRows } from '../text/region.ts';
import { countedRange, type ExCall, type ExCommand, type ExRange, readAddress } from './ex-line.ts';

/** The `:` commands that work on whole lines. */
export const lineCommands: readonly ExCommand[] = [
  { names: 'd[elete]', range: 'line', run: operate('d') },
  { names: 'y[ank]', range: 'line', run: operate('y') },
  { names: '>', range: 'line', run: (vi, call) => shift(vi, call, 1 + call.line.take(/^>*/).length) },
  { names: '<', range: 'line', run: (vi, call) => shift(vi, call, -1 - call.line.take(/^<*/).length) },
  { names: 'j[oin]', range: 'line', run: join },
  { names: 'm[ove]', range: 'line', run: move },
  { names: 'co[py] t', range: 'line', run: copy },
  { names: 'pu[t]', range: 'gap', run: putRegister },
  { names: 'sor[t]', range: 'file', run: sort },
  { names: 'ret[ab]', range: 'file', run: retab },
  { names: 'p[rint]', range: 'line', run: print },
];

const printedLengthMax = 20_000;

const regionOf = ({ first, last }: ExRange): Region => ({
  shape: 'lines',
  start: { row: first, column: 0 },
  end: { row: last, column: 0 },
});

function operate(operator: 'd' | 'y'): ExCommand['run'] {
  return (vi, call) => {
    const register = call.line.take(/^[a-zA-Z_]/) || '"';
    const range = countedRange(vi, call);
    if (operator === 'd') vi.cursor = vi.buffer.firstNonBlank(range.first);
    operators[operator](vi, regionOf(range), { register });
  };
}

function shift(vi: ViState, call: ExCall, levels: number): void {
  const range = countedRange(vi, call);
  vi.cursor = vi.buffer.firstNonBlank(range.first);
  shiftRegion(vi, regionOf(range), levels);
  vi.cursor = vi.buffer.firstNonBlank(range.last);
}

function join(vi: ViState, call: ExCall): void {
  const { first, last, addressCount } = countedRange(vi, call);
  const end = addressCount < 2 ? Math.min(first + 1, vi.buffer.lastRow) : last;
  vi.cursor = { ...vi.cursor, row: first };
  if (end === first) return;
  joinRows(vi, first, end, !call.isForced);
  vi.cursor = vi.buffer.firstNonBlank(first);
}

/** The row that the first moved or copied line is put above. */
async function readDestination(vi: ViState, { line }: ExCall): Promise<number> {
  const row = await readAddress(vi, line);
  line.expectEnd();
  return row === undefined || row < -1 || row > vi.buffer.lastRow ? fail('E16: Invalid range') : row + 1;
}

async function copy(vi: ViState, call: ExCall): Promise<void> {
  const row = await readDestination(vi, call);
  vi.buffer.replaceLines(row, 0, vi.buffer.rows(call.first, call.last));
  vi.cursor = vi.buffer.firstNonBlank(row + call.last - call.first);
}

async function move(vi: ViState, call: ExCall): Promise<void> {
  const { buffer } = vi;
  const { first, last } = call;
  const destination = await readDestination(vi, call);
  if (destination > first && destination <= last) fail('E134: Cannot move a range of lines into itself');
  const lines = buffer.rows(first, last);
  const row = destination > last ? destination - lines.length : destination;
  if (row !== first) {
    const marks = [...buffer.marks].filter(([, mark]) => mark.row >= first && mark.row <= last);
    buffer.replaceLines(first, lines.length, []);
    buffer.replaceLines(row, 0, lines);
    for (const [name, mark] of marks) buffer.marks.set(name, { ...mark, row: mark.row + row - first });
  }
  vi.cursor = buffer.firstNonBlank(row + lines.length - 1);
}

function putRegister(vi: ViState, { last, line, isForced }: ExCall): void {
  const register = line.take(/^[\w-]/) || '"';
  line.expectEnd();
  vi.buffer.cursor = vi.buffer.clamp({ ...vi.cursor, row: last });
  vi.buffer.beginUndoStep();
  const { text } = vi.registers.read(register);
  putLines(vi, isForced ? Math.max(0, last) : last + 1, text);
  vi.cursor = vi.buffer.firstNonBlank(vi.cursor.row + text.split('\n').length - 1);
}

function sort(vi: ViState, { first, last, line, isForced }: ExCall): void {
  const flags = line.takeArgument();
  if (/[^inu ]/.test(flags)) throw new Unsupported(`':sort ${flags}'`);
  if (first === last) return;
  const entries = vi.buffer.rows(first, last).map((text) => {
    const folded = flags.includes('i') ? text.toLowerCase() : text;
    return { text, folded, key: flags.includes('n') ? Number(/-?\d+/.exec(text)?.[0] ?? -Infinity) : folded };
  });
  entries.sort((one, other) => Number(one.key > other.key) - Number(one.key < other.key));
  if (isForced) entries.reverse();
  const kept = entries.filter(({ folded }, index) => !flags.includes('u') || folded !== entries[index - 1]?.folded);
  vi.buffer.replaceLines(
    first,
    entries.length,
    kept.map(({ text }) => text),
  );
  vi.cursor = vi.buffer.firstNonBlank(first);
}

function retab(vi: ViState, call: ExCall): void {
  const { tabstop } = vi.settings;
  setOption(vi.settings, `tabstop=${call.line.takeArgument() || tabstop}`);
  const { options } = vi;
  rewriteRows(vi.buffer, regionOf(call), (line) => {
    let cell = 0;
    return line.replace(/[ \t]+|[^ \t]+/g, (run) => {
      const from = cell;
      for (const character of run) cell += widthAt(character, cell, tabstop);
      checkSize(cell);
      return run.includes('\t') || (call.isForced && run.startsWith('  ')) ? blanksBetween(from, cell, options) : run;
    });
  });
}

function print(vi: ViState, call: ExCall): void {
  const { first, last } = countedRange(vi, call);
  vi.message = ((vi.message && `${vi.message}\n`) + vi.buffer.rows(first, last).join('\n')).slice(0, printedLengthMax);
  vi.cursor = vi.buffer.firstNonBlank(last);
}
