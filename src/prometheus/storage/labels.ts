import { compareText } from '../../template/index.ts';

/** The labels of a series. The metric's name is the label `__name__`. An empty value is the same as no label. */
export type Labels = ReadonlyMap<string, string>;

/** Labels that are sorted by name and have no empty values, with a key that only equal labels have. */
export interface SeriesId {
  readonly labels: Labels;
  readonly key: string;
}

export const nameLabel = '__name__';

/** Sorts labels and computes their key. Of two labels with one name, the later counts. Keep the result to save time. */
export function identify(labels: Iterable<readonly [string, string]>): SeriesId {
  const pairs = [...new Map(labels)].filter(([, value]) => value !== '').sort(([a], [b]) => compareText(a, b));
  return { labels: new Map(pairs), key: JSON.stringify(pairs) };
}

/** Prometheus' order of series: label by label. */
export function compareSeries(first: SeriesId, second: SeriesId): number {
  const others = second.labels.entries();
  for (const [name, value] of first.labels) {
    const other = others.next().value;
    if (other === undefined) return 1;
    if (name !== other[0]) return compareText(name, other[0]);
    if (value !== other[1]) return compareText(value, other[1]);
  }
  return first.labels.size - second.labels.size;
}
