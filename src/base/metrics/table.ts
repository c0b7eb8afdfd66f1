import { labelText } from './families.ts';
import { numberText } from './writer.ts';

/** The content type of Prometheus' text format. */
export const metricsType = 'text/plain; version=0.0.4; charset=utf-8';

export type MetricLabels = Readonly<Record<string, string | undefined>>;

/** Undefined: the value is not known, so there is no sample. */
type MetricValue = number | boolean | undefined;

/** One sample, or several that differ in their labels. */
export type MetricRows = MetricValue | readonly (readonly [MetricLabels, MetricValue])[];

/** Gauges and counters by name, each with its help text and how to read it. A name with `_total` is a counter, unless it is marked. */
export type MetricTable<T> = Readonly<Record<string, readonly [string, (item: T) => MetricRows, 'gauge'?]>>;

/** The text of a table for some items, in small parts. Families without samples are not written. */
export function* tableParts<T>(
  table: MetricTable<T>,
  items: readonly T[],
  labelsOf: (item: T) => MetricLabels = () => ({}),
): Iterable<string> {
  for (const [name, [help, read, type = name.endsWith('_total') ? 'counter' : 'gauge']] of Object.entries(table)) {
    let head = `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`;
    for (const item of items) {
      const rows = read(item);
      let part = '';
      for (const [own, value] of typeof rows === 'object' ? rows : [[{}, rows] as const]) {
        if (value === undefined) continue;
        const labels = labelText({ ...labelsOf(item), ...own });
        part += `${head}${name}${labels === '' ? '' : `{${labels}}`} ${numberText(Number(value))}\n`;
        head = '';
      }
      yield part;
    }
  }
}

/** Like tableParts, for few items. */
export function tableText<T>(table: MetricTable<T>, items: readonly T[], labelsOf?: (item: T) => MetricLabels): string {
  return [...tableParts(table, items, labelsOf)].join('');
}
