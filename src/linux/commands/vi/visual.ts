import { ownValue } from '../../../base/index.ts';
import { insertMode } from './edits/insert.ts';
import { joinRows } from './edits/join.ts';
import { insertInBlock, mapText, type Operator, operators } from './edits/operators.ts';
import { putOver } from './edits/put.ts';
import { fail, Unsupported } from './errors.ts';
import { keys, pastedText, quoteKeys } from './keys.ts';
import { readTextObject } from './motions/text-objects.ts';
import { endSelection, extentOf, regionAtCursor, selectedRegion, swapEnds } from './selection.ts';
import type { Extent, Prefix, Selection, ViState } from './state.ts';
import { cellOf, nextColumn, widthAt } from './text/characters.ts';
import { repeated } from './text/limits.ts';
import { cutLine, type Region, rewriteRows } from './text/region.ts';

const visualOperators: Readonly<Record<string, Operator>> = {
  ...operators,
  x: operators.d,
  X: operators.d,
  D: operators.d,
  [keys.delete]: operators.d,
  s: operators.c,
  S: operators.c,
  C: operators.c,
  R: operators.c,
  Y: operators.y,
  u: operators.gu,
  U: operators.gU,
  '~': operators['g~'],
  J: (vi, region) => join(vi, region, true),
  gJ: (vi, region) => join(vi, region, false),
  p: (vi, region, { register, count = 1 }) => putOver(vi, region, vi.registers.read(register), count, '"'),
  P: (vi, region, { register, count = 1 }) => putOver(vi, region, vi.registers.read(register), count, '_'),
  I: insertAtEdge('left'),
  A: insertAtEdge('right'),
  r: replaceAll,
};

const takesNewline = (name: string): boolean => !/^(?:[<>r]|g?J)$/.test(name);

/** Runs a command of visual mode that is not a motion. */
export async function runVisualCommand(vi: ViState, selection: Selection, name: string, prefix: Prefix): Promise<void> {
  const isBlock = selection.shape === 'block';
  if (name === 'o' || name === 'O') return swapEnds(vi, selection, isBlock && name === 'O');
  if (name === 'i' || name === 'a') return selectObject(vi, selection, name, prefix.count);
  const operator = operatorFor(name);
  if (isBlock && /^[DC]$/.test(name)) vi.wantedCell = Infinity;
  const takesLines = (isBlock ? /^[SR]$/ : /^[SRDCXYIA]$/).test(name);
  const widened: Selection = takesLines ? { ...selection, shape: 'lines' } : selection;
  const extent = extentOf(vi, widened);
  const region = selectedRegion(vi, widened, takesNewline(name));
  endSelection(vi);
  vi.cursor = region.start;
  await operator(vi, region, prefix);
  if (operator !== operators.y) vi.last.change = { prefix, extent, keys: /^p$/i.test(name) ? 'd' : vi.input.log };
}

/** Runs an operator again, on as much text as was selected. */
export async function repeatVisualCommand(vi: ViState, extent: Extent, name: string, prefix: Prefix): Promise<void> {
  const operator = operatorFor(name);
  const region = regionAtCursor(vi, extent, takesNewline(name));
  vi.cursor = region.start;
  await operator(vi, region, prefix);
}

function operatorFor(name: string): Operator {
  const text = pastedText(name);
  if (text !== undefined) return (vi, region) => putOver(vi, region, { shape: 'characters', text }, 1, '"');
  const operator = ownValue(visualOperators, name);
  if (operator === undefined) throw new Unsupported(`${quoteKeys(name)} in visual mode`);
  return operator;
}

async function selectObject(vi: ViState, old: Selection, article: string, count: number): Promise<void> {
  const { from = old.anchor, to, reach } = await readTextObject(vi, article, count);
  const keepsShape = reach === 'exact' || (old.shape === 'block' && /[wW"'`]$/.test(vi.input.log));
  vi.selection = { anchor: from, shape: keepsShape ? old.shape : reach === 'lines' ? 'lines' : 'characters' };
  vi.cursor = to;
}

function join(vi: ViState, { start, end }: Region, adjustsSpaces: boolean): void {
  if (start.row === vi.buffer.lastRow) fail();
  joinRows(vi, start.row, Math.max(end.row, start.row + 1), adjustsSpaces);
}

function insertAtEdge(edge: 'left' | 'right'): Operator {
  return async (vi, region, { count = 1 }) => {
    if (region.shape !== 'block') {
      const { start, end } = region;
      const column = end.column !== start.column ? nextColumn(vi.buffer.line(end.row), end.column) : end.column;
      if (edge === 'right') vi.cursor = { ...end, column };
      return insertMode(vi, { count });
    }
    await insertInBlock(vi, region, edge, count);
    if (vi.cursor.row === region.start.row) vi.cursor = region.start;
  };
}

async function replaceAll(vi: ViState, region: Region): Promise<void> {
  const character = await vi.input.character();
  if (character < ' ' && character !== '\t') throw new Unsupported(`${quoteKeys(`r${character}`)} in visual mode`);
  if (region.shape === 'lines') vi.cursor = { ...region.start, column: 0 };
  if (region.shape !== 'block') return mapText(vi, region, (text) => character.repeat([...text].length));
  const { tabstop } = vi.settings;
  const width = Math.max(1, widthAt(character, 0, 1));
  rewriteRows(vi.buffer, region, (line) => {
    const [before, , after] = cutLine(line, region, tabstop);
    const cells = Math.min(region.right, cellOf(line, line.length, tabstop)) - region.left;
    return before + repeated(character, Math.floor(cells / width)) + (after && repeated(' ', cells % width)) + after;
  });
}
