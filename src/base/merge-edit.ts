import { hunksOf, stepsBetweenTexts } from './unified-diff.ts';

/** Some lines of the earlier text, and those that take their place. */
interface LineEdit {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

/**
 * Makes the edit from `before` to `after` in a YAML text that has got other edits since. An edit that the text has
 * already is made once. Undefined if both change the same line, or add the same key. All line ends must be LF.
 */
export function mergeEdit(before: string, after: string, current: string): string | undefined {
  if (current === before) return after;
  const made = editsBetween(before, current);
  const wanted = editsBetween(before, after).filter((edit) => !made.some((other) => contains(other, edit)));
  if (wanted.some((edit) => made.some((other) => clashes(edit, other)))) return undefined;

  // Of two insertions at one place, the deeper one continues the block above it.
  const edits = [...made, ...wanted].toSorted((a, b) => a.start - b.start || a.end - b.end || depthOf(b) - depthOf(a));
  const old = before.replace(/\n$/, '').split('\n');
  const lines = edits.flatMap((edit, at) => [...old.slice(edits[at - 1]?.end ?? 0, edit.start), ...edit.lines]);
  return `${[...lines, ...old.slice(edits.at(-1)?.end ?? 0)].join('\n')}\n`;
}

/** An insertion is cut before each line that is less deep than its first, because other lines may belong there. */
function editsBetween(before: string, after: string): readonly LineEdit[] {
  return [...hunksOf(stepsBetweenTexts(before, after), 0)].flatMap(({ before: { start, length }, steps }) => {
    const lines = steps.flatMap((step) => (step.startsWith('+') ? step.slice(1) : []));
    const end = start + length;
    const edits = length === 0 ? [] : [{ start, end, lines: lines.splice(0, length) }];
    for (const line of lines) {
      const last = edits.at(-1);
      const continues = last?.start === end && (depthOf(last) === 0 || indentOf(line) >= depthOf(last));
      if (continues) last.lines.push(line);
      else edits.push({ start: end, end, lines: [line] });
    }
    return edits;
  });
}

const indentOf = (line: string): number => Math.max(0, line.search(/\S/));
const depthOf = ({ lines }: LineEdit): number => indentOf(lines[0] ?? '');

const contains = (made: LineEdit, wanted: LineEdit): boolean =>
  made.start === wanted.start &&
  made.end === wanted.end &&
  `\n${made.lines.join('\n')}\n`.includes(`\n${wanted.lines.join('\n')}\n`);

function clashes(a: LineEdit, b: LineEdit): boolean {
  if (a.start < b.end && b.start < a.end) return true;
  const keysOf = (edit: LineEdit): readonly string[] =>
    edit.lines.flatMap((line) => (indentOf(line) === depthOf(edit) && /^ +\w+:/.exec(line)?.[0]) || []);
  return a.end === b.end && keysOf(a).some((key) => keysOf(b).includes(key));
}
