import { expect, it } from 'vitest';
import {
  type EditorLayout,
  lessonLayout,
  terminalPxOf,
  withoutRows,
  withSharesOf,
  withTerminalGroups,
} from '../../../../../src/editor/extension/course/layout/layout-sizes.ts';
import { type RowsNeed, TerminalHeight } from '../../../../../src/editor/extension/course/layout/terminal-height.ts';

const laptop = { width: 1310, height: 700 };
const usual: RowsNeed = { rows: 12, pane: 'graph', above: 'graph', needsTallGraph: false };
const tall: RowsNeed = { ...usual, rows: 22, pane: 'terminal' };

/** A laptop's window, whose 14 px font has rows of this height. */
function openWindow(rowPx = 16) {
  let stored: unknown;
  const height = new TerminalHeight({ get: () => stored, update: async (_, value) => void (stored = value) }, () => 14);
  let layout = lessonLayout(laptop, height.allot(laptop.height, usual));
  const rows = () => Math.floor(((terminalPxOf(layout) ?? 0) - 38) / rowPx);
  const rowsFor = (need: RowsNeed): number => {
    height.measure(layout, rows());
    layout = height.fit(layout, need) ?? layout;
    return rows();
  };
  return { height, layout, rowsFor };
}

it.each([14, 16, 17.6, 19, 20])('gives a step its rows, and at least ten, if a row has %d px', (rowPx) => {
  const { rowsFor } = openWindow(rowPx);
  for (const rows of [18, 6, 17, 12]) expect(rowsFor({ ...tall, rows }) - Math.max(rows, 10)).toBeOneOf([0, 1, 2]);
});

it('leaves room for what is above the terminal', () => {
  const { rowsFor } = openWindow(20);
  const mostRows = (above: RowsNeed['above']) => [tall, usual].map((need) => rowsFor({ ...need, rows: 50, above }));
  expect(mostRows('graph')).toEqual([18, 18]);
  expect(mostRows('editor')).toEqual([13, 13]);
});

it.each([
  ['a broken cluster', 612, tall, 300],
  ['a broken cluster', 547, tall, 300],
  ['a tall tab', 612, { ...usual, needsTallGraph: true }, 370],
])('keeps the graph’s height for %s in a browser’s %d px', (_, areaPx, need, graphPx) => {
  const { height, layout } = openWindow(19);
  height.measure(layout, 10);
  expect(areaPx - height.allot(areaPx, need)).toBe(graphPx);
});

it('learns the height of a row below a compact tab', () => {
  const storage = { get: () => undefined, update: async () => undefined };
  const height = new TerminalHeight(
    storage,
    () => 13,
    () => true,
  );
  height.measure(lessonLayout(laptop, 29 + 12 * 19), 12);
  expect(height.allot(612, { ...usual, above: 'editor' })).toBe(29 + 10 * 19);
});

it('does not shrink for two rows', () => {
  const { rowsFor } = openWindow();
  expect([14, 12, 13, 11].map((rows) => rowsFor({ ...usual, rows }))).toEqual([14, 14, 14, 11]);
});

it('ignores the rows of a terminal that has no place yet', () => {
  const { height, layout } = openWindow();
  height.measure(layout, 30);
  expect(height.fit(layout, usual)).toBeUndefined();
});

it('keeps a dragged height, also for a new terminal, until the lesson closes', () => {
  const { height } = openWindow();
  expect(height.fit(lessonLayout(laptop, 350), tall)).toBeUndefined();
  expect(height.allot(700, tall)).toBe(350);
  height.forget();
  expect(height.allot(700, tall)).toBe(396);
});

it('does not take a resized window for a drag, and keeps the lesson’s width', () => {
  const { height } = openWindow();
  const large = { width: 1600, height: 1400 };
  expect(height.fit(lessonLayout(large, 466, 700), tall)).toEqual(lessonLayout(large, 396, 700));
});

it('neither adds nor merges groups', () => {
  const { height, layout } = openWindow();
  expect(height.fit(withoutRows(layout), tall)).toBeUndefined();
  const split = withTerminalGroups(layout, 2) as EditorLayout;
  expect(height.fit(split, tall)?.groups[1]?.groups?.[1]?.groups).toHaveLength(2);
  expect(withSharesOf(withoutRows(lessonLayout(laptop, 0, 1090)), layout)).toEqual(withoutRows(layout));
});
