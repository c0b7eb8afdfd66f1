/** What a template can name: values, built-in objects, named templates and functions. */
import { isMap, isNode, isScalar, isSeq } from 'yaml';
import { ownValue, shortText, type Translate } from '../../../base/index.ts';
import { chartFunctions, nodeChartHost } from '../../../tools/helm/index.ts';
import { Templates } from '../../../formats/template/index.ts';
import { parseYaml } from '../documents/parse-yaml.ts';
import type { TextRange } from '../problem.ts';
import { actionsOf } from './actions.ts';
import { functionWords, objectWords } from './hover-texts.ts';

/** A place in a chart. The file's path begins in the chart's folder. */
export interface ChartPlace {
  readonly file: string;
  readonly range: TextRange;
}

/** Something that has a name in templates. */
export interface Named {
  /** One short line, such as the value. */
  readonly detail: string;
  readonly markdown: string;
  readonly place?: ChartPlace;
  readonly fields?: Names;
}

export type Names = ReadonlyMap<string, Named>;

const shownLinesMax = 20;
const depthMax = 32;

/** The top object of a chart's templates. `folder` is empty, or that of a subchart. */
export function topObject(folder: string, textOf: (file: string) => string, translate: Translate): Named {
  const read = (name: string) => {
    const text = textOf(folder + name);
    return fieldsOf(parseYaml(text).contents, { file: folder + name, text }, 0);
  };
  const goName = (name: string) =>
    name === 'apiVersion' ? 'APIVersion' : name.replace(/^./, (first) => first.toUpperCase());
  const own: Readonly<Record<string, Names>> = {
    Values: read('values.yaml'),
    Chart: new Map([...read('Chart.yaml')].map(([name, field]) => [goName(name), field])),
  };
  const all = new Map([['', new Map<string, Named>()]]);
  for (const [path, words] of Object.entries(objectWords(translate))) {
    const at = path.lastIndexOf('.');
    const [siblings, name] = [all.get(path.slice(0, Math.max(0, at))), path.slice(at + 1)];
    const known = siblings?.get(name);
    const fields = new Map(ownValue(own, path));
    all.set(path, fields);
    const place = Object.hasOwn(own, path) && {
      file: folder + (path === 'Values' ? 'values.yaml' : 'Chart.yaml'),
      range: { start: 0, end: 0 },
    };
    siblings?.set(name, {
      detail: '',
      ...(place && { place }),
      ...known,
      markdown: paragraphs(words, known?.markdown),
      fields,
    });
  }
  return { detail: '', markdown: '', fields: all.get('') ?? new Map() };
}

/** The fields of a map with their values and comments. A list has its first item, as `0`. */
function fieldsOf(node: unknown, source: { readonly file: string; readonly text: string }, depth: number): Names {
  const { file, text } = source;
  if (depth > depthMax) return new Map();
  if (isSeq(node))
    return new Map([['0', { detail: '', markdown: '', fields: fieldsOf(node.items[0], source, depth + 1) }]]);
  const fields = new Map<string, Named>();
  for (const { key, value } of isMap(node) ? node.items : []) {
    if (!isScalar(key) || !key.range) continue;
    const [start, end] = key.range;
    const valueEnd = (isNode(value) && value.range?.[1]) || end;
    const firstLine = () =>
      shortText(
        text
          .slice(end + 1, valueEnd)
          .trim()
          .replace(/\n.*/s, ''),
        40,
      );
    fields.set(String(key.value), {
      detail: isMap(value) ? '{…}' : isSeq(value) ? '[…]' : firstLine(),
      // Few of them are ever looked at.
      get markdown() {
        const lineStart = text.lastIndexOf('\n', start) + 1;
        const lineEnd = text.indexOf('\n', valueEnd - 1);
        const lines = text
          .slice(lineStart, lineEnd < 0 ? undefined : lineEnd)
          .trimEnd()
          .split(/\r?\n/);
        const indent = text.slice(lineStart, start).search(/\S|$/);
        return codeBlock(
          [...commentAbove(text, lineStart, indent), ...lines].map((line) =>
            line.replace(new RegExp(`^ {0,${indent}}`), ''),
          ),
        );
      },
      place: { file, range: { start, end } },
      fields: fieldsOf(value, source, depth + 1),
    });
  }
  return fields;
}

/** The lines of comment right above a line. Those that are indented further are examples for the field before. */
function commentAbove(text: string, lineStart: number, indent: number): readonly string[] {
  const lines = text
    .slice(Math.max(0, lineStart - 2000), lineStart)
    .split(/\r?\n/)
    .slice(0, -1);
  return lines
    .slice(lines.findLastIndex((line) => line.search(/\S/) !== indent || line[indent] !== '#') + 1)
    .slice(-shownLinesMax / 2);
}

/** The named templates of some files, each with its comment and its text. */
export function namedTemplates(texts: Iterable<readonly [file: string, text: string]>): Names {
  const names = new Map<string, Named>();
  for (const [file, text] of texts) {
    const actions = actionsOf(text);
    const open: number[] = [];
    for (const [index, { body, end }] of actions.entries()) {
      if (/^\s*(if|with|range|define|block)\b/.test(body)) open.push(index);
      const at = /^\s*end\b/.test(body) ? (open.pop() ?? -1) : -1;
      const [before, first] = [actions[at - 1], actions[at]];
      const name = /^\s*(?:define|block)\s+"([^"]*)"/.exec(first?.body ?? '')?.[1];
      if (first === undefined || name === undefined) continue;
      const start = before?.isComment ? before.start : first.start;
      const markdown = codeBlock(text.slice(start, end).split(/\r?\n/, shownLinesMax + 1));
      names.set(name, {
        detail: file.replace(/.*\//, ''),
        markdown,
        place: { file, range: { start: first.start, end: first.end } },
      });
    }
  }
  return names;
}

/** The keywords, and all functions of the engine. */
export function functionNames(translate: Translate): Names {
  const functions = chartFunctions(
    () => new Templates(),
    () => undefined,
    { host: nodeChartHost },
  );
  const names = new Map<string, Named>();
  for (const [name, { parameters, isVariadic }] of Object.entries(functions)) {
    const detail = parameters.join(' ') + (isVariadic ? '…' : '');
    names.set(name, { detail, markdown: codeBlock([`${name} ${detail}`]) });
  }
  for (const [name, [example, words]] of Object.entries(functionWords(translate)))
    names.set(name, {
      detail: names.get(name)?.detail ?? '',
      markdown: paragraphs(words, codeBlock([`{{ ${example} }}`])),
    });
  return names;
}

/** Text of a chart is shown only as code, so that it can't bring links or pictures. */
function codeBlock(lines: readonly string[]): string {
  const shown = [...lines.slice(0, shownLinesMax), ...(lines.length > shownLinesMax ? ['…'] : [])];
  return ['```yaml', ...shown.map((line) => shortText(line, 300).replace(/```|\r/g, "'''")), '```'].join('\n');
}

const paragraphs = (...texts: readonly (string | undefined)[]) => texts.filter(Boolean).join('\n\n');
