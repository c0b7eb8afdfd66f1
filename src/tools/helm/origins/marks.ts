import type { Origin, OriginGap, OriginPart, OriginRole, OriginStep } from '../../../formats/index.ts';

/** The place that a value came from. */
export interface Source {
  readonly place: OriginStep;
  /** The lines that have read or printed the value, the first one first. */
  readonly via: readonly OriginStep[];
  /** The values that it has replaced, or from which it was computed. */
  readonly others: readonly OriginStep[];
  /** True for a key that several merged maps have. An edit of one of them does not remove it. */
  readonly isShared?: boolean;
}

/** The characters of a text from `start` up to `end`. An empty value has a span too. */
export interface Span {
  readonly start: number;
  readonly end: number;
  /** Undefined: no file has these characters, or it is unknown which. */
  readonly source: Source | undefined;
  /** True if the characters stand in their file as they are, so that a later one has a later column. */
  readonly isCopy?: boolean | undefined;
}

/** Where a value came from: one source, none that is known, or spans in order. Only layout lies between spans. */
export type Mark = Source | undefined | readonly Span[];

/** A text with its mark. */
export interface MarkedText {
  readonly text: string;
  readonly mark: Mark;
}

/** True if a mark has spans. */
export const isComposed = (mark: Mark): mark is readonly Span[] => Array.isArray(mark);

/** The mark of a file's own text. Without a path, it is unknown. */
export function fileMark(file: string | undefined, role: OriginRole, text: string): Mark {
  if (file === undefined) return undefined;
  let start = 0;
  return text.split(/(?<=\n)/).map((line, index): Span => {
    const source = { place: { file, role, line: index + 1, column: 1 }, via: [], others: [] };
    start += line.length;
    return { start: start - line.length, end: start, source, isCopy: true };
  });
}

/** The mark of a part of a text. Empty values at its edges belong to it. */
export function sliceMark(mark: Mark, start: number, end: number): Mark {
  if (!isComposed(mark)) return mark;
  let low = 0;
  for (let high = mark.length; low < high;) {
    const middle = (low + high) >> 1;
    if ((mark[middle] as Span).end < start) low = middle + 1;
    else high = middle;
  }
  const spans: Span[] = [];
  for (let span = mark[low]; span !== undefined && span.start <= end; span = mark[++low]) {
    const from = Math.max(span.start, start);
    const to = Math.min(span.end, end);
    if (from === to && span.start < span.end) continue;
    const source = span.isCopy && span.source ? shifted(span.source, from - span.start) : span.source;
    spans.push({ start: from - start, end: to - start, source, isCopy: span.isCopy });
  }
  return spans;
}

const shifted = (source: Source, columns: number): Source =>
  columns === 0 ? source : { ...source, place: { ...source.place, column: source.place.column + columns } };

/** A part of a text, with its mark. */
export const sliceText = ({ text, mark }: MarkedText, start: number, end = text.length): MarkedText => ({
  text: text.slice(start, end),
  mark: sliceMark(mark, start, end),
});

/** The source of one character. */
export function sourceAt(mark: Mark, offset: number): Source | undefined {
  const slice = sliceMark(mark, offset, offset + 1);
  return isComposed(slice) ? slice.find(({ start, end }) => start < end)?.source : slice;
}

/** A template can double a text in each round of a loop. With more spans than this, its origins are unknown. */
const spansMax = 200_000;

/** Joins texts. A plain string is layout, such as indentation. */
export function joinTexts(pieces: readonly (MarkedText | string)[]): MarkedText {
  let text = '';
  const spans: Span[] = [];
  for (const piece of pieces) {
    const at = text.length;
    text += typeof piece === 'string' ? piece : piece.text;
    if (typeof piece === 'string') continue;
    if (!isComposed(piece.mark)) spans.push({ start: at, end: text.length, source: piece.mark });
    else for (const span of piece.mark) spans.push({ ...span, start: at + span.start, end: at + span.end });
  }
  return { text, mark: spans.length > spansMax ? undefined : spans };
}

/** The parts of a text between the occurrences of a separator, which must not be empty. */
export function splitText(whole: MarkedText, separator: string): MarkedText[] {
  let start = 0;
  return whole.text.split(separator).map(({ length }) => {
    const part = sliceText(whole, start, start + length);
    start += length + separator.length;
    return part;
  });
}

/** Joins texts with a separator between them. */
export const joinWith = (parts: readonly MarkedText[], separator: MarkedText | string): MarkedText =>
  joinTexts(parts.flatMap((part, index) => (index === 0 ? [part] : [separator, part])));

/** A mark with each known source replaced. */
export function mapSources(mark: Mark, change: (source: Source) => Source | undefined): Mark {
  if (!isComposed(mark)) return mark && change(mark);
  return mark.map((span) => (span.source === undefined ? span : { ...span, source: change(span.source) }));
}

/** The mark of a key that this many merged maps have. */
export const sharedBy = (count: number, keyMark: Mark): Mark =>
  count < 2 ? keyMark : mapSources(keyMark, (source) => ({ ...source, isShared: true }));

/** Adds a line that a value went through. */
export function passThrough(mark: Mark, site: Source | undefined): Mark {
  if (site === undefined) return mark;
  const isSite = (step: OriginStep): boolean => isSameLine(step, site.place);
  return mapSources(mark, (source) =>
    isSite(source.place) || source.via.some(isSite) ? source : { ...source, via: [...source.via, site.place] },
  );
}

const isSameLine = (one: OriginStep, other: OriginStep): boolean => one.line === other.line && one.file === other.file;

/** True for a value of a values file or of Chart.yaml, and false for a template's own text. */
export const isData = (source: Source | undefined): source is Source =>
  source !== undefined && source.place.role !== 'template';

/** The sources of a value, each place once. Those of empty values count only if there are no others. */
export function sourcesOf(mark: Mark): readonly (Source | undefined)[] {
  if (!isComposed(mark)) return [mark];
  const filled = mark.filter(({ start, end }) => start < end);
  return distinct((filled.length > 0 ? filled : mark).map(({ source }) => source));
}

function distinct(sources: readonly (Source | undefined)[]): (Source | undefined)[] {
  return [...new Map(sources.map((source) => [source && placeKeyOf(source), source])).values()];
}

/** A text that two sources share only if they have the same place. */
export const placeKeyOf = ({ place }: Source): string => `${place.line}:${place.column}:${place.file}`;

/** A checksum of a whole file has hundreds of inputs, and to list them helps nobody. */
const inputsListedMax = 5;

/** The source of a value that a template computes at a site. It is unknown if an input is. */
export function computedAt(site: Source | undefined, inputs: readonly Mark[]): Source | undefined {
  const sources = distinct(inputs.flatMap(sourcesOf));
  if (site === undefined || sources.includes(undefined)) return undefined;
  const others = sources.filter(isData).map(({ place }) => place);
  return { ...site, others: others.length > inputsListedMax ? [] : others };
}

/** The source of another form of a value, such as its base64. If several values are in it, the site has computed it. */
export function convertedAt(site: Source | undefined, inputs: readonly Mark[]): Source | undefined {
  const sources = distinct(inputs.flatMap(sourcesOf));
  const data = sources.filter(isData);
  const [only, second] = data.length > 0 ? data : sources;
  return second === undefined && only !== undefined && !sources.includes(undefined) ? only : computedAt(site, inputs);
}

/** The origin of a field with this mark. text: its value, if that is a scalar. */
export function originOfMark(mark: Mark, text: string): Origin | undefined {
  if (!isComposed(mark)) return mark && originOfSource(mark);
  const visible = mark.filter(({ start, end }) => text.slice(start, end).trim() !== '');
  const parts = partsOf(visible, text);
  const isWhole = visible.every(({ source }) => source !== undefined);
  const gaps = gapsOf(mark, visible);
  const withGaps = gaps.length > 0 && { gaps };
  if (isWhole && parts.length === 1) return parts[0] && { ...parts[0].origin, ...withGaps };

  // The colon between two values of --set is no reason to name the template.
  const words = parts.filter(({ start, end }) => /[\p{L}\p{N}]/u.test(text.slice(start, end)));
  const candidates = words.length === 0 && isWhole ? parts : words;
  const main = text.trim().includes('\n') ? candidates[0] : mainPartOf(candidates);
  return main && { ...main.origin, parts, ...withGaps };
}

function gapsOf(spans: readonly Span[], visible: readonly Span[]): OriginGap[] {
  return [...spans.filter(({ start, end }) => start === end), ...visible.filter(({ source }) => source === undefined)]
    .map(({ start, end, source }) => ({ start, end, origin: source && originOfSource(source) }))
    .sort((one, other) => one.start - other.start);
}

/** The longest part that is a value, or else the first one. */
function mainPartOf(parts: readonly OriginPart[]): OriginPart | undefined {
  const data = parts.filter(({ origin }) => origin.role !== 'template');
  return data.toSorted((one, other) => other.end - other.start - (one.end - one.start))[0] ?? parts[0];
}

/** Neighbours from the same value, or from the same line of a template, become one part. A call stays apart. */
function partsOf(spans: readonly Span[], text: string): OriginPart[] {
  const parts: OriginPart[] = [];
  for (const { start, end, source } of spans) {
    if (source === undefined) continue;
    const last = parts.at(-1);
    const { place } = source;
    const continues =
      last !== undefined &&
      isSameLine(last.origin, place) &&
      last.origin.isCall === place.isCall &&
      (place.role === 'template' || last.origin.column === place.column) &&
      text.slice(last.end, start).trim() === '';
    if (continues) parts[parts.length - 1] = { ...last, end };
    else parts.push({ start, end, origin: originOfSource(source) });
  }
  return parts;
}

const originOfSource = ({ place, via, others }: Source): Origin => ({ ...place, steps: [...via, ...others] });
