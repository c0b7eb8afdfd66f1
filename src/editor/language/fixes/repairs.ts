import type { Translate } from '../../../base/index.ts';
import { isBareKey, scanEntries } from '../documents/entries.ts';
import { firstContentOf, indentOf, lineEndOf, lineStartOf, linesOf, reindentations } from '../documents/lines.ts';
import { isInString, outlineOf } from '../documents/spans.ts';
import { insertion, quote, type TextEdit, type TextRange } from '../problem.ts';
import { hidingErrorCount, type Repair } from './best-repair.ts';

const keyWithoutSpace = /^\s*(?:- +)*["']?[\w./-]+["']?:(?=[^\s:])(?!\/\/)/;

/** The usual mistakes in the signs of one line: spaces, colons, quotes and brackets. start: the line's. */
export function signRepairs(text: string, start: number, translate: Translate): readonly Repair[] {
  const line = text.slice(start, lineEndOf(text, start)).trimEnd();
  const range = contentRange(text, start);
  const repairs: Repair[] = [];
  const add = (message: string, title: string, edit: TextEdit) =>
    repairs.push({ range, message, fix: { title, edits: [edit] } });
  const insert = (column: number, newText: string) => insertion(start + column, newText);

  const noSpace = keyWithoutSpace.exec(line)?.[0];
  if (noSpace !== undefined)
    add(translate('A space is missing after the ":".'), translate('Add a space'), insert(noSpace.length, ' '));
  const tightDash = /^\s*-(?=[\w"'])/.exec(line)?.[0];
  if (tightDash !== undefined)
    add(translate('A space is missing after the "-".'), translate('Add a space'), insert(tightDash.length, ' '));
  const noColon = /:(\s|$)/.test(line) ? undefined : /^\s*(?:- +)*\w[\w./-]*(?!\S| +=)/.exec(line)?.[0];
  if (noColon !== undefined && (noColon === line || !followsBlockScalar(text, start)))
    add(translate('A ":" is missing after the name of the field.'), translate('Add ":"'), insert(noColon.length, ':'));
  const open = /^[^"'#]*(["'])(?:(?!\1).)*$/.exec(line)?.[1];
  if (open !== undefined)
    add(translate('The closing quote is missing.'), translate('Add the quote'), insertion(range.end, open));
  const bracket = /^[^[{#]*(?:(\[)[^\]#]*|\{[^}#]*)$/.exec(line);
  const closing = bracket?.[1] === undefined ? '}' : ']';
  if (bracket !== null)
    add(translate('The closing bracket is missing.'), translate('Add {0}', closing), insertion(range.end, closing));
  const special = /^\s*(?:- +)*(?:[\w./-]+: +)?([@`%*&!|>[{][^#]*|[^"'#\s][^#"]*: [^#"]*)$/.exec(line)?.[1];
  // Quotes around a whole line with a key would make one text of the key and its value.
  const isField = special !== undefined && /^[\w./-]+: /.test(special) && !line.slice(0, -special.length).includes(':');
  if (special !== undefined && !isField && special !== line)
    add(
      translate('This text has characters that mean something else in YAML. Put it in quotes.'),
      translate('Put it in quotes'),
      { range: { start: range.end - special.length, end: range.end }, newText: JSON.stringify(special) },
    );
  return repairs;
}

/** Moves a line, alone or with the lines below it, to each column where it could belong. */
export function indentationRepairs(text: string, start: number, translate: Translate): readonly Repair[] {
  return reindentations(text, start).map((edit) => indentationRepair(contentRange(text, start), [edit], translate));
}

/** Makes a line the start of a list item. The dash takes the place of spaces, or it moves the line or the whole item. */
export function dashRepairs(text: string, start: number, translate: Translate): readonly Repair[] {
  const range = contentRange(text, start);
  const column = range.start - start;
  if ((column === 0 && start === 0) || text.startsWith('{}', range.start)) return [];
  if (text[range.start] === '-' && !/^--?\w/.test(text.slice(range.start, range.end))) return [];
  const rest: { readonly at: number; readonly isLevel: boolean }[] = [];
  for (const line of linesOf(text.slice(range.end))) {
    const indent = line.start - line.lineStart;
    if (indent < column) break;
    rest.push({ at: range.end + line.start, isLevel: indent === column });
  }
  const dash = insertion(range.start, '- ');
  const isField = /:(\s|$)/.test(text.slice(range.start, range.end));
  const ways: readonly (readonly TextEdit[])[] = [
    ...(column >= 2 ? [[{ range: { start: range.start - 2, end: range.start }, newText: '- ' }]] : []),
    [dash],
    [dash, ...rest.map(({ at, isLevel }) => insertion(at, isLevel && !isField ? '- ' : '  '))],
  ];
  const message = translate('An item of a list starts with a dash: "- ".');
  return ways.map((edits) => ({
    range,
    message,
    fix: { title: translate('Add a dash'), edits },
    countToBeat: hidingErrorCount,
  }));
}

/** The fields that have other fields below them in the manifests of most courses. */
const usualParents = [
  ...['metadata', 'spec', 'template', 'selector', 'matchLabels', 'labels', 'containers', 'ports', 'env', 'data'],
  ...['resources', 'volumes', 'volumeMounts', 'rules', 'http', 'paths', 'backend', 'service', 'port'],
];

/** Adds the line with the key that a line belongs to. That is believed only if it leaves no problem. */
export function lostLineRepairs(
  text: string,
  start: number,
  translate: Translate,
  mayBeParent: (name: string) => boolean = () => true,
): readonly Repair[] {
  const range = contentRange(text, start);
  if (!/:(\s|$)/.test(text.slice(range.start, range.end))) return [];
  const column = range.start - start;
  const columns = [column - 2, ...(text[range.start] === '-' ? [column] : [])].filter((one) => one >= 0);
  return columns.flatMap((one) =>
    usualParents.filter(mayBeParent).map((name) => ({
      range,
      message: translate('The line {0} is missing above this line.', quote(`${name}:`)),
      fix: { title: translate('Add {0}', `${name}:`), edits: [insertion(start, `${' '.repeat(one)}${name}:\n`)] },
      countToBeat: 1,
    })),
  );
}

/** The mistakes that are in many lines at once. A copy often lacks the indentation of its first line, or adds some. */
export function documentRepairs(text: string, translate: Translate): readonly Repair[] {
  const first = firstContentOf(text);
  if (first === undefined) return [];
  const lines = [...linesOf(text)].filter(({ start, content }) => start >= first.start && !content.startsWith('#'));
  const others = lines.slice(1);
  const column = others.reduce((least, { start, lineStart }) => Math.min(least, start - lineStart), Infinity);
  const range = { start: first.start, end: first.end };
  const repairs: Repair[] = [];
  const firstColumn = first.start - first.lineStart;
  if (column !== firstColumn && others.length > 0) {
    const by = column - firstColumn;
    const moved =
      by < 0
        ? [first]
        : [...linesOf(text)].filter(({ start, lineStart }) => start > first.start && start - lineStart >= by);
    const edits = moved.map(({ lineStart }) => ({
      range: { start: lineStart, end: lineStart + Math.abs(by) },
      newText: '',
    }));
    const message = translate('The first line and the lines below it must start in the same column.');
    repairs.push({ ...indentationRepair(range, edits, translate), message });
  }
  const outline = outlineOf(text);
  const tight = lines.flatMap(({ start, content }) => {
    const key = content.startsWith('-') || isInString(outline, start) ? undefined : keyWithoutSpace.exec(content)?.[0];
    return key === undefined ? [] : [insertion(start + key.length, ' ')];
  });
  if (tight[0] !== undefined && tight.length > 1)
    repairs.push({
      range: contentRange(text, lineStartOf(text, tight[0].range.start)),
      message: translate('A space is missing after the ":".'),
      fix: { title: translate('Add a space'), edits: tight },
    });
  return repairs;
}

/** Adds the colons of several keys that stand alone on their lines, unless the error is above them. */
export function bareKeyRepairs(text: string, at: number, translate: Translate): readonly Repair[] {
  const bare = scanEntries(text).filter(isBareKey);
  if (bare[0] === undefined || bare.length === 1 || at < bare[0].lineStart) return [];
  return [
    {
      range: contentRange(text, bare[0].lineStart),
      message: translate('A ":" is missing after the name of the field.'),
      fix: { title: translate('Add ":"'), edits: bare.map(({ end }) => insertion(end, ':')) },
    },
  ];
}

/** Several words after a script are more likely its next line than a field. */
function followsBlockScalar(text: string, lineStart: number): boolean {
  const above = text.slice(0, lineStart).trimEnd();
  return /\s[|>][-+]?$/.test(above.slice(-3)) || outlineOf(above).spans.at(-1)?.kind === 'block';
}

function indentationRepair(range: TextRange, edits: readonly TextEdit[], translate: Translate): Repair {
  const message = translate('The indentation of this line does not match the lines above it.');
  return { range, message, fix: { title: translate('Fix the indentation'), edits } };
}

function contentRange(text: string, lineStart: number): TextRange {
  const line = text.slice(lineStart, lineEndOf(text, lineStart));
  return { start: lineStart + indentOf(line), end: lineStart + line.trimEnd().length };
}
