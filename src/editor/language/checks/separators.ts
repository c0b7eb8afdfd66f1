import { closest, type Translate } from '../../../base/index.ts';
import type { ManifestDocument } from '../documents/document.ts';
import { type Line, linesOf } from '../documents/lines.ts';
import { isInString, type Outline, outlineOf } from '../documents/spans.ts';
import { withoutSeparator } from '../documents/split.ts';
import { insertion, type Problem, type TextEdit } from '../problem.ts';

/** Finds the `---` lines that are written wrongly. If there are none, finds the places where one is missing. */
export function findSeparatorProblems({ text, yaml }: ManifestDocument, translate: Translate): readonly Problem[] {
  const lines = [...linesOf(withoutSeparator(text))];
  let outline: Outline | undefined;
  const miswritten = lines.flatMap((line, index): readonly Problem[] => {
    const edit = separatorFor(line) ?? (yaml.errors.length > 0 ? gluedSeparator(line, lines[index + 1]) : undefined);
    if (edit === undefined || isInString((outline ??= outlineOf(text)), line.start)) return [];
    const message = translate('A line between two objects is exactly "---", with nothing before or after it.');
    return [problemAt(line, message, translate('Write "---" on a line of its own'), edit)];
  });
  if (miswritten.length > 0 || yaml.errors.length === 0) return miswritten;
  return laterObjects(lines).map(({ line, above }) =>
    problemAt(
      line,
      translate('Another object starts here. A line with "---" must come before it.'),
      translate('Add the line "---"'),
      insertion(above, '---\n'),
    ),
  );
}

function problemAt({ start, end }: Line, message: string, title: string, edit: TextEdit): Problem {
  return {
    range: { start, end },
    severity: 'error',
    code: 'missing-separator',
    message,
    fix: { title, edits: [edit] },
  };
}

/** The edit that makes a separator of a line that is meant as one. */
function separatorFor({ content, lineStart, start, end }: Line): TextEdit | undefined {
  if (/^-{2,}$/.test(content)) return { range: { start: lineStart, end }, newText: '---' };
  const dashes = start === lineStart ? /^---[ \t]*(?=[\w{"'])/.exec(content)?.[0] : undefined;
  return dashes === undefined ? undefined : { range: { start, end: start + dashes.length }, newText: '---\n' };
}

/** Joining a file that has no last line break glues `---`, or the next file's first line, to its last line. */
function gluedSeparator({ content, end }: Line, next: Line | undefined): TextEdit | undefined {
  if (next === undefined || next.start > next.lineStart || content.startsWith('#')) return undefined;
  if (next.content.startsWith('apiVersion:') && /[^\s-]---$/.test(content)) return insertion(end - 3, '\n');
  const glued = next.content.startsWith('kind:') && /: .*\S(apiVersion: \S+)$/.exec(content.slice(-200))?.[1];
  return glued ? insertion(end - glued.length, '\n---\n') : undefined;
}

/** The first line of an object, and the start of the comments above it. */
interface ObjectStart {
  readonly line: Line;
  readonly above: number;
}

/** An object starts at a top-level key that is there already, if at least two keys of a header come again from there. */
function laterObjects(lines: readonly Line[]): readonly ObjectStart[] {
  const objects: { readonly start: ObjectStart; readonly keys: Set<string> }[] = [];
  let rootColumn: number | undefined;
  let comments: number | undefined;
  for (const line of lines) {
    const column = line.start - line.lineStart;
    const written = /^["']?(\w+)["']? *:/.exec(line.content)?.[1];
    if (written !== undefined && column <= (rootColumn ??= column)) {
      const key = closest(written, headerKeys) ?? written; // the header may have a slip too
      const keys = objects.at(-1)?.keys;
      if (keys !== undefined && !(keys.has(key) && hasHeader(keys))) keys.add(key);
      else objects.push({ start: { line, above: comments ?? line.lineStart }, keys: new Set([key]) });
    }
    comments = column === 0 && line.content.startsWith('#') ? (comments ?? line.lineStart) : undefined;
  }
  return objects.slice(1).flatMap(({ start, keys }) => (hasHeader(keys) ? [start] : []));
}

const headerKeys = ['apiVersion', 'kind', 'metadata'];
const hasHeader = (keys: ReadonlySet<string>): boolean =>
  keys.size > 2 && headerKeys.filter((key) => keys.has(key)).length >= 2;
