/** Guesses the edits that may change a rendered field. Only a new rendering can tell which one does. */
import { literally, type Span, valueAtField } from '../../base/index.ts';
import {
  locateYaml,
  type Origin,
  type OriginPart,
  type OriginStep,
  toYaml,
  type TracedObject,
  YamlError,
} from '../../formats/index.ts';
import { isJsonObject } from '../../kubernetes/api/index.ts';
import { differingSpan, endOfList, type FieldChange, type FieldPath } from '../../why/index.ts';
import { existingPart, isWord, lackingValues, leavesAt, partsAt } from './live-origin.ts';

/** The texts of files, by path. */
export type FileTexts = ReadonlyMap<string, string>;

/** What guessing needs. */
export interface EditTools {
  /** Undefined for a file that must not be edited. */
  read(file: string): Promise<string | undefined>;
  /** Changes fields in the text of one YAML document, and keeps its layout. Returns the same text if it can't. */
  changeFields(text: string, changes: readonly FieldChange[]): string;
}

/** A text in a file that becomes another one. It stands at the place, or after it. */
interface Replacement {
  readonly place: OriginStep;
  readonly old: string;
  readonly next: string;
}

/** The new texts of each guess, the likeliest first. A field that exists is edited only at its own origin. */
export async function* guessEdits(
  tools: EditTools,
  traced: TracedObject,
  change: FieldChange,
): AsyncIterable<FileTexts> {
  const { path, value } = change;
  const old = valueAtField(traced.object, path) ?? undefined;
  const origin = old === undefined ? undefined : traced.originOf(path);
  if (origin !== undefined && typeof old !== 'object' && value !== undefined && typeof value !== 'object')
    for (const replacements of replacementsOf(origin, String(old), String(value)))
      for (const isQuoted of [false, true]) yield await replaceAll(tools, replacements, isQuoted);

  for (const near of old === undefined
    ? neighboursOf(traced, path)
    : [path, ...leavesAt(traced.object, path).slice(0, 1)]) {
    const found = traced.originOf(near);
    // A line of a template has the key of a value. Any other step has only a value that was replaced.
    for (const place of found === undefined ? [] : [found, ...found.steps.filter(({ role }) => role === 'template')]) {
      const text = await tools.read(place.file);
      if (text === undefined || overwritesCall(traced, place, near, change)) continue;
      if (place.role === 'template' && repeatsKey(traced, near, path)) continue;
      // A new line would put a constant in place of the values that this one prints.
      if (place.role === 'template' && origin?.gaps !== undefined && value !== undefined) continue;
      const asYaml = place.role === 'template' ? undefined : editDocument(tools, text, place, near, change);
      const isOwn = place === found || old === undefined || value === undefined;
      const edited = asYaml ?? (isOwn ? editLines(text, place, near, change) : undefined);
      if (edited !== undefined) yield new Map([[place.file, edited]]);
    }
  }
}

/** True if an edit of `near` at a place would overwrite the call of a packed template. One beside it does not. */
function overwritesCall(
  traced: TracedObject,
  place: OriginStep,
  near: FieldPath,
  { path, value }: FieldChange,
): boolean {
  if (!near.every((key, at) => key === path[at])) return false;
  // A field that is removed at its own key takes all that it holds with it.
  const inner = value === undefined ? [] : leavesAt(traced.object, near).flatMap((leaf) => traced.originOf(leaf) ?? []);
  const parts = inner.flatMap((each) => each.parts ?? []).map((part) => part.origin);
  return [place, ...inner, ...parts].some(({ file, isCall }) => isCall && file === place.file);
}

/** True if a line beside `near` would repeat a key that is there without a value, and so hide the line of that key. */
const repeatsKey = ({ object }: TracedObject, near: FieldPath, path: FieldPath): boolean =>
  near.at(-1) !== path[near.length - 1] && valueAtField(object, path.slice(0, near.length)) === null;

/** Ways to spread a new string over the origins of the old one. */
function replacementsOf(origin: Origin, old: string, next: string): readonly (readonly Replacement[])[] {
  const span = differingSpan(old, next);
  const growth = next.length - old.length;
  const { parts = [{ start: 0, end: old.length, origin }], gaps = [] } = origin;
  const empties = lackingValues(origin, old).flatMap(({ origin: place, ...gap }) =>
    place ? { ...gap, origin: place } : [],
  );
  const inOnePart = [...empties, ...partsAt({ ...origin, parts }, span)]
    .filter(({ start, end }) => start <= span.start && span.end <= end)
    .filter(
      (part) =>
        part.origin.role !== 'template' ||
        !extendsValue(origin, part, span, next.slice(span.start, span.end + growth), old),
    )
    .toSorted((a, b) => Number(a.origin.role === 'template') - Number(b.origin.role === 'template'))
    .map(({ start, end, origin: place }) => [
      { place, old: old.slice(start, end), next: next.slice(start, end + growth) },
    ]);

  // What stands between the values, such as the colon of an image, tells where each new one ends.
  const values = parts.filter((part) => part.origin.role !== 'template');
  const between = [...values, undefined].map((part, at) => old.slice(values[at - 1]?.end ?? 0, part?.start));
  const isSplit = values.length > 1 && values.length <= splitPartsMax;
  const groups = isSplit ? new RegExp(`^${between.map(literally).join('(.*)')}$`).exec(next) : null;
  const inEachPart = values
    .map(({ start, end, origin: place }, at) => ({ place, old: old.slice(start, end), next: groups?.[at + 1] ?? '' }))
    .filter((each) => each.old !== each.next);
  const asWhole = origin.role === 'template' && gaps.length > 0 ? [] : [[{ place: origin, old, next }]];
  const ways = [...inOnePart, ...(groups === null ? [] : [inEachPart]), ...asWhole];
  return ways.filter((way) => !way.some(({ place }) => place.isCall));
}

/** True if a new text at the edge of a template's own text would belong to the value beside it. */
function extendsValue(whole: Origin, part: OriginPart, span: Span, added: string, old: string): boolean {
  const values = [
    ...(whole.gaps ?? []),
    ...(whole.parts ?? []).filter(({ origin }) => origin.role !== 'template' || origin.isCall),
  ];
  const removed = old.slice(span.start, span.end);
  const isAtEdge = (edge: 0 | -1, offset: number): boolean =>
    values.some(({ start, end }) => start <= offset && offset <= end) &&
    (added.length > removed.length || (isWord(added.at(edge)) && !isWord(removed.at(edge))));
  return part.start === part.end || isAtEdge(0, span.start) || isAtEdge(-1, span.end);
}

/** Each part adds a group to a pattern that backtracks. */
const splitPartsMax = 4;

/** Empty if one of the texts is not found. isQuoted: keeps a new text such as 1.30 from being read as a number. */
async function replaceAll(
  tools: EditTools,
  replacements: readonly Replacement[],
  isQuoted: boolean,
): Promise<FileTexts> {
  const texts = new Map<string, string>();
  // From the end, so that the earlier places stay right.
  for (const { place, ...whole } of replacements.toSorted(
    (a, b) => b.place.line - a.place.line || b.place.column - a.place.column,
  )) {
    const text = texts.get(place.file) ?? (await tools.read(place.file)) ?? '';
    const { old, next } = differingLines(whole.old, whole.next);
    const from = offsetOf(text, place);
    const written = whole.old === '' ? (/^(?:""|'')/.exec(text.slice(from))?.[0] ?? '') : old;
    const at = written === '' ? -1 : text.indexOf(written, from);
    if (at < 0) return new Map();
    const fresh = isQuoted || written !== old ? JSON.stringify(next) : next;
    texts.set(place.file, text.slice(0, at) + fresh + text.slice(at + written.length));
  }
  return texts;
}

/** The lines of a block are indented in their file, so only those that differ are searched. */
function differingLines(old: string, next: string): Pick<Replacement, 'old' | 'next'> {
  const { start, end } = differingSpan(old, next);
  const from = old.slice(0, start).lastIndexOf('\n') + 1;
  const to = old.includes('\n', end) ? old.indexOf('\n', end) : old.length;
  return { old: old.slice(from, to), next: next.slice(from, to + next.length - old.length) };
}

/** The fields beside which a missing one can be written. Those of a patch or a values file come first. */
function neighboursOf(traced: TracedObject, path: FieldPath): readonly FieldPath[] {
  const parent = existingPart(traced.object, path);
  const value = valueAtField(traced.object, parent);
  const keys = Array.isArray(value) ? [...value.keys()].slice(-1) : isJsonObject(value) ? Object.keys(value) : [];
  const children = keys.flatMap((key) => [[...parent, key], ...leavesAt(traced.object, [...parent, key]).slice(0, 1)]);
  const isShared = (near: FieldPath): boolean => !['patch', 'values'].includes(traced.originOf(near)?.role ?? '');
  return [...children, parent].toSorted((a, b) => Number(isShared(a)) - Number(isShared(b)));
}

/** Finds `near` in the document at a place, and makes the change at the same distance from it. */
function editDocument(
  tools: EditTools,
  text: string,
  place: OriginStep,
  near: FieldPath,
  { path, value }: FieldChange,
): string | undefined {
  const offset = offsetOf(text, place);
  const separators = [...text.matchAll(/^---.*\r?\n/gm)];
  const before = separators.findLast(({ index }) => index < offset);
  const start = before === undefined ? 0 : before.index + before[0].length;
  const end = separators.find(({ index }) => index > offset)?.index ?? text.length;
  const document = text.slice(start, end);

  const shared = near.findLastIndex((_, at) => near.slice(0, at + 1).every((key, index) => key === path[index])) + 1;
  const written = pathAt(document, offset - start, near.slice(shared), shared < path.length);
  if (written === undefined) return undefined;
  const changed = tools.changeFields(document, [{ path: [...written, ...path.slice(shared)], value }]);
  return changed === document ? undefined : text.slice(0, start) + changed + text.slice(end);
}

/** The path from which `tail` leads to the field at an offset. A list's items may have other indexes here. */
function pathAt(text: string, offset: number, tail: FieldPath, needsCollection: boolean): FieldPath | undefined {
  const isLike = (key: FieldPath[number] | undefined, other: FieldPath[number]): boolean =>
    key === other || (typeof key === 'number' && typeof other === 'number');
  try {
    const document = locateYaml(text);
    const root = document.value as object;
    return leavesAt(root, [])
      .flatMap((leaf) => leaf.map((_, at) => leaf.slice(0, at + 1)))
      .filter((path) => document.fieldAt(path)?.offset === offset)
      .filter((path) => tail.every((key, at) => isLike(path.at(at - tail.length), key)))
      .map((path) => path.slice(0, path.length - tail.length))
      .find((path) => !needsCollection || typeof valueAtField(root, path) === 'object');
  } catch (error) {
    if (error instanceof YamlError) return undefined;
    throw error;
  }
}

/** Edits whole lines in what is no YAML document of its own: a template, or a patch inside a kustomization. */
function editLines(text: string, place: OriginStep, near: FieldPath, { path, value }: FieldChange): string | undefined {
  const lines = text.split(/(?<=\n)/);
  const key = near.at(-1);
  const [, lead = '', rest = ''] =
    (typeof key === 'number' ? /^( *)(- .*)/ : /^( *(?:- +)?)(.*)/).exec(lines[place.line - 1] ?? '') ?? [];
  const isSibling = near.length <= path.length && near.slice(0, -1).every((each, at) => each === path[at]);
  if (!isSibling || !rest.startsWith(typeof key === 'number' ? '-' : `${key}:`)) return undefined;

  const isInside = (line: string): boolean =>
    line.search(/\S/) > lead.length || (typeof key === 'string' && line.startsWith(`${' '.repeat(lead.length)}- `));
  const outside = lines.findIndex((line, at) => at >= place.line && !isInside(line));
  const end = outside < 0 ? lines.length : outside;
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n';
  const below = path.slice(near.length - 1);
  const added = below.reduceRight(
    (inner, each) => (each === endOfList || typeof each === 'number' ? [inner] : { [each]: inner }),
    value,
  );
  const block = (
    value === undefined ? [] : toYaml(added, 2, { keepsOrder: true, folds: false }).trimEnd().split('\n')
  ).map((line) => ' '.repeat(lead.length) + line + lineEnd);
  if (below[0] !== key)
    return [
      lines
        .slice(0, end)
        .join('')
        .replace(/(?<!\n)$/, lineEnd),
      ...block,
      ...lines.slice(end),
    ].join('');
  // A call that has written nothing is no origin of any field.
  const hasCall = /\{\{[^}]*\b(include|template)\s/.test(lines.slice(place.line - 1, end).join(''));
  if (lead.includes('-') || (hasCall && value !== undefined)) return undefined;
  return lines.toSpliced(place.line - 1, end - place.line + 1, ...block).join('');
}

const offsetOf = (text: string, { line, column }: OriginStep): number =>
  text.split('\n', line - 1).reduce((sum, { length }) => sum + length + 1, column - 1);
