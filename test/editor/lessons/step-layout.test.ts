import { expect, it } from 'vitest';
import { isAboutGraph, layoutOf, type Lesson } from '../../../src/editor/lessons/index.ts';

const plain = { type: 'observe', body: '', commands: [], checks: [], files: [], solution: [] };
const lessonOf = (parts: readonly object[]): Lesson =>
  ({ steps: parts.map((part, index) => ({ id: `${index}`, ...plain, ...part })) }) as never;
const runs = (run: string): object => ({ commands: [{ run }] });
const long = runs('kubectl describe pod web');
const read = { type: 'read' };
const files = ['files/web.yaml'];
const solution = ['solutions/web.yaml'];

it.each([
  ['an exercise', [{ type: 'repair' }], 'terminal 22'],
  ['long output, a question, a change', [long, {}, runs('kubectl scale')], 'terminal 22, terminal 22, graph 12'],
  ['output that goes to a file', [runs('kubectl get pod web -o yaml > web.yaml')], 'graph 12'],
  ['a text that names the graph', [{ ...long, body: 'Watch the graph.' }], 'terminal 22'],
  ['a declared layout', [{ ...long, layout: 'graph', rows: 15 }, {}, runs('ls')], 'graph 15, graph 15, graph 12'],
  ['a tab that needs its height', [{ view: 'inside' }, long], 'graph 12, graph 12'],
  ['a manifest to write', [{ solution }, { ...long, solution }], 'editor 10, graph 12'],
  ['a question after a reading', [long, read, {}], 'terminal 22, reading 22, terminal 22'],
  ['a reading about an object', [{ ...read, about: 'pod' }], 'graph 12'],
  ['a reading about a file', [{ ...read, files }], 'editor 10'],
  ['a guess and a recap', [{ type: 'predict' }, { type: 'recap', view: 'apps' }], 'graph 12, reading 12'],
])('lays out %s', (_, parts, expected) => {
  const lesson = lessonOf(parts);
  const layouts = lesson.steps.map(({ id }) => layoutOf(lesson, id));
  expect(layouts.map(({ pane, rows }) => `${pane} ${rows}`).join(', ')).toBe(expected);
});

it('keeps a tall tab’s height, unless a step asks for more rows', () => {
  const lesson = lessonOf([{}, { view: 'inside' }, { rows: 16 }, runs('ls'), { view: 'apps' }]);
  expect(lesson.steps.map(({ id }) => layoutOf(lesson, id).needsTallGraph)).toEqual([false, true, false, true, false]);
});

it.each([
  [{}, true],
  [{ files, body: 'Watch the graph.' }, false],
  [{ files, layout: 'graph' }, true],
  [{ files, view: 'docker' }, true],
  [{ files, about: 'pod', layout: 'editor' }, false],
  [{ files, about: 'pod', solution }, false],
])('lets the graph cover a file in the step %j: %s', (part, expected) => {
  const lesson = lessonOf([part]);
  expect(lesson.steps.map((step) => isAboutGraph(lesson, step))).toEqual([expected]);
});
