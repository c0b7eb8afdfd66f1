import { expect, it } from 'vitest';
import {
  type EditorLayout,
  lessonLayout,
  withHeightFor,
  withoutRows,
  withTerminalGroups,
} from '../../../../src/editor/extension/lessons/layout-sizes.ts';
import { mainPaneOf } from '../../../../src/editor/extension/lessons/main-pane.ts';

const runs = (run: string) => ({ commands: [{ run }] });
const long = runs('kubectl describe pod web');

it.each([
  ['an exercise', [{ type: 'repair' }], 'terminal'],
  ['long output, a question, a change', [long, {}, runs('kubectl scale')], 'terminal terminal graph'],
  ['output that goes to a file', [runs('kubectl get pod web -o yaml > web.yaml')], 'graph'],
  ['a step that points at the graph', [{ ...long, body: 'Watch the graph.' }], 'graph'],
  ['a tab that needs its height', [{ view: 'inside' }, long], 'graph graph'],
  [
    'a manifest to write',
    [
      { view: 'objects', solution: ['web.yaml'] },
      { ...long, solution: ['db.yaml'] },
    ],
    'editor graph',
  ],
])('chooses the main panes for %s', (_, parts, panes) => {
  const steps = parts.map((part, at) => ({ id: `${at}`, body: '', commands: [], checks: [], solution: [], ...part }));
  expect(steps.map(({ id }) => mainPaneOf({ steps } as never, id)).join(' ')).toBe(panes);
});

const laptop = lessonLayout({ width: 1310, height: 700 }, 16);
const rowsOf = (layout: EditorLayout | undefined) => layout?.groups[1]?.groups?.map(({ size }) => size);

it('gives the height to a pane, and changes nothing if it has enough', () => {
  expect(rowsOf(withHeightFor(laptop, 'terminal', 16, 0))).toEqual([280, 420]);
  expect(rowsOf(withHeightFor(laptop, 'editor', 16, 0))).toEqual([550, 150]);
  expect(withHeightFor(laptop, 'graph', 16, 0)).toBeUndefined();
  expect(withHeightFor(lessonLayout({ width: 1600, height: 1000 }, 16), 'editor', 16, 0)).toBeUndefined();
});

it('keeps a dragged height, and tells it from a resized window', () => {
  const halves = { orientation: 0, groups: [{ size: 600 }, { size: 710, groups: [{ size: 350 }, { size: 350 }] }] };
  expect(withHeightFor(halves, 'terminal', 16, 0.33)).toBeUndefined();
  expect(withHeightFor(halves, 'terminal', 16, 0.5)?.groups).toEqual([
    { size: 600 },
    { size: 710, groups: [{ size: 280 }, { size: 420 }] },
  ]);
});

it('neither adds nor merges groups', () => {
  expect(withHeightFor(withoutRows(laptop), 'terminal', 16, 0)).toBeUndefined();
  const split = withTerminalGroups(laptop, 2) as EditorLayout;
  expect(withHeightFor(split, 'terminal', 16, 0)?.groups[1]?.groups?.[1]?.groups).toHaveLength(2);
});
