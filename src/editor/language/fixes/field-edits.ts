import { isMap, isSeq, type Node, type Pair, type Scalar, type YAMLMap } from 'yaml';
import { blockAt, lineEndOf, lineStartOf } from '../documents/lines.ts';
import { keyOf } from '../documents/nodes.ts';
import { insertion, type TextEdit } from '../problem.ts';

/** Lines of YAML for one field, with two spaces for each level below it. */
export type FieldLines = readonly [first: string, ...below: string[]];

/** Puts a field into a map: after the field `after`, if it is there, and otherwise first. */
export function insertField(text: string, map: YAMLMap, lines: FieldLines, after?: string): TextEdit {
  const first = map.items[0]?.key as Scalar | undefined;
  const at = map.range?.[0] ?? 0;
  if (map.flow === true) {
    const inside = text.indexOf('{', at) + 1;
    return insertion(inside, flowText(lines) + (first === undefined ? '' : ', '));
  }
  const column = columnOf(text, first?.range?.[0] ?? at);
  const indent = `\n${' '.repeat(column)}`;
  const before = after === undefined ? undefined : keyOf(map, after);
  if (before === undefined) return insertion(first?.range?.[0] ?? at, lines.join(indent) + indent);
  return insertion(endOfBlock(text, before.range?.[0] ?? 0), indent + lines.join(indent));
}

/** Gives a key that has no value a map with one field. */
export function fillField(text: string, key: Scalar, lines: FieldLines): TextEdit {
  const [start = 0] = key.range ?? [];
  const indent = `\n${' '.repeat(columnOf(text, start) + 2)}`;
  return insertion(lineEndOf(text, start), indent + lines.join(indent));
}

/** Replaces a field's value by a plain text. */
export function replaceValue(node: Node, newText: string): TextEdit {
  const [start = 0, end = 0] = node.range ?? [];
  return { range: { start, end }, newText };
}

/** Replaces a field and everything below it. */
export function replaceField(text: string, pair: Pair, lines: FieldLines): TextEdit {
  const [start = 0, keyEnd = 0] = (pair.key as Scalar).range ?? [];
  const value = pair.value as Node | null;
  const isBlock = (isMap(value) || isSeq(value)) && value.flow !== true;
  const end = isBlock ? endOfBlock(text, start) : Math.max(keyEnd, value?.range?.[1] ?? keyEnd);
  return { range: { start, end }, newText: lines.join(`\n${' '.repeat(columnOf(text, start))}`) };
}

/** Removes a field with its lines. */
export function removeField(text: string, key: Scalar): TextEdit {
  const [start = 0] = key.range ?? [];
  const lineStart = lineStartOf(text, start);
  if (text.slice(lineStart, start).trim() === '') {
    const { end } = blockAt(text, start);
    return { range: { start: lineStart, end }, newText: '' };
  }
  const end = Math.min(text.length, endOfBlock(text, start) + 1);
  return { range: { start, end: end + (/^ */.exec(text.slice(end))?.[0].length ?? 0) }, newText: '' }; // after a dash
}

const columnOf = (text: string, offset: number) => offset - lineStartOf(text, offset);

/** The end of a field's last line. After a dash, the field's own column counts, and not the dash's. */
function endOfBlock(text: string, start: number): number {
  const lineStart = lineStartOf(text, start);
  const alone = text.slice(0, lineStart) + text.slice(lineStart, start).replace(/-/g, ' ') + text.slice(start);
  const { end } = blockAt(alone, start);
  return text[end - 1] === '\n' ? end - 1 : end;
}

/** `selector:`, `  app: web` → `selector: {app: web}` */
function flowText([first, ...below]: FieldLines): string {
  if (below.length === 0) return first;
  const children: FieldLines[] = [];
  for (const line of below.map((text) => text.slice(2))) {
    const last = children.at(-1);
    if (last === undefined || !line.startsWith(' ')) children.push([line]);
    else children[children.length - 1] = [...last, line];
  }
  return `${first} {${children.map(flowText).join(', ')}}`;
}
