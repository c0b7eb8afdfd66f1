// The text format of /metrics. Prometheus: model/textparse.

/** The label that holds a metric's name. */
export const nameLabel = '__name__';

/** A line with a sample. */
export interface SampleLine {
  /** The name and the labels as they were written. */
  readonly series: string;
  readonly value: number;
  readonly timeMs: number | undefined;
}

/** Real lines are far shorter, and the patterns here need a stack for each escape. */
const lineLengthMax = 16_384;
const specialValues = new Map([
  ['nan', Number.NaN],
  ['inf', Infinity],
  ['+inf', Infinity],
  ['-inf', -Infinity],
]);
const metricName = /^[a-zA-Z_:][\w:]*/;
const label = /[ \t]*([a-zA-Z_]\w*)[ \t]*=[ \t]*"((?:[^"\\]|\\.)*)"[ \t]*(?:,[ \t]*|(?=\}))/y;

/** Splits a line that is neither empty nor a comment. Throws Error. */
export function readSampleLine(line: string): SampleLine {
  if (line.length > lineLengthMax)
    throw new Error(`the lab's Prometheus reads lines of at most ${lineLengthMax} characters`);
  const name = metricName.exec(line)?.[0];
  if (name === undefined) throw unexpected('a valid start token', line, 0);
  const end = Math.max(name.length, line.lastIndexOf('}') + 1);
  const [text = '', time, more] = line
    .slice(end)
    .trim()
    .split(/[ \t]+/);
  if (text === '' || text.startsWith('{'))
    throw unexpected(text === '' ? 'value after metric' : 'label name', line, end);
  const value = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i.test(text)
    ? Number(text)
    : specialValues.get(text.toLowerCase());
  if (value === undefined)
    throw new Error(`strconv.ParseFloat: parsing ${quote(text)}: invalid syntax while parsing: ${quote(line)}`);
  if (more !== undefined || (time !== undefined && !/^-?\d+$/.test(time)))
    throw unexpected('timestamp or new record', line, line.lastIndexOf(more ?? time ?? ''));
  return { series: line.slice(0, end), value, timeMs: time === undefined ? undefined : Number(time) };
}

/** The labels of `SampleLine.series`, with the name. Throws Error. */
export function readSeries(series: string): Map<string, string> {
  const name = metricName.exec(series)?.[0] ?? '';
  const labels = new Map([[nameLabel, name]]);
  if (name === series) return labels;
  let at = series.indexOf('{') + 1;
  if (at === 0 || series.slice(name.length, at).trim() !== '{')
    throw unexpected('value after metric', series, name.length);
  while (series.slice(at).trimStart() !== '}') {
    label.lastIndex = at;
    const [, key, value = ''] = label.exec(series) ?? [];
    if (key === undefined) throw unexpected('label name', series, at);
    if (labels.has(key)) throw new Error(`label name "${key}" is not unique: invalid sample`);
    labels.set(
      key,
      value.replace(/\\([\\"n])/g, (_, letter: string) => (letter === 'n' ? '\n' : letter)),
    );
    at = label.lastIndex;
  }
  return labels;
}

/** Reads `# HELP name text` and `# TYPE name type`. Undefined for other comments. Throws Error. */
export function readComment(line: string): { kind: 'help' | 'type'; metric: string; text: string } | undefined {
  const [, word, metric = '', text = ''] = /^#[ \t]+(HELP|TYPE)[ \t]+(\S+)[ \t]*(.*)/.exec(line.slice(0, 1024)) ?? [];
  if (word === 'TYPE' && !/^(counter|gauge|histogram|summary|untyped)$/.test(text))
    throw new Error(`invalid metric type ${quote(text)}`);
  return word === undefined ? undefined : { kind: word === 'HELP' ? 'help' : 'type', metric, text };
}

const quote = (text: string): string => JSON.stringify(text.slice(0, 200));

function unexpected(what: string, line: string, at: number): Error {
  const got = quote(line[at] ?? '\n');
  return new Error(`expected ${what}, got ${got} ("INVALID") while parsing: ${quote(line.slice(0, at + 1))}`);
}
