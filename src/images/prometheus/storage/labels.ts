import { compareText } from '../../../base/index.ts';
import { nameLabel } from '../../shared/exposition.ts';

/** The labels of a series. The metric's name is the label `__name__`. An empty value is the same as no label. */
export type Labels = ReadonlyMap<string, string>;

/** Labels that are sorted by name and have no empty values, with a key that only equal labels have. */
export interface SeriesId {
  readonly labels: Labels;
  readonly key: string;
}

export { nameLabel };

/** Sorts labels and computes their key. Of two labels with one name, the later counts. Keep the result to save time. */
export function identify(labels: Iterable<readonly [string, string]>): SeriesId {
  const pairs = [...new Map(labels)].filter(([, value]) => value !== '').sort(([a], [b]) => compareText(a, b));
  const key = JSON.stringify(pairs);
  // The texts are copied, because a part of a long text, such as a scrape, would keep all of it in memory.
  return { labels: new Map(JSON.parse(key) as typeof pairs), key };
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

/** The series with only those labels whose names are wanted. */
export function keepLabels(id: SeriesId, isWanted: (name: string) => boolean): SeriesId {
  const pairs: [string, string][] = [];
  for (const pair of id.labels) if (isWanted(pair[0])) pairs.push(pair);
  return pairs.length === id.labels.size ? id : { labels: new Map(pairs), key: JSON.stringify(pairs) };
}

/** Labels as Prometheus writes them in messages: `{job="web", pod="a"}`. */
export function labelsText(labels: Labels): string {
  return `{${[...labels].map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(', ')}}`;
}

/** Prometheus 3 allows every name that is not empty. Before it, only letters, digits and `_`. */
export function isLabelName(name: string, major: number): boolean {
  return major >= 3 ? name !== '' : isPlainLabelName(name);
}

/** True for a name of letters, digits and `_`. The configuration allows only these. */
export function isPlainLabelName(name: string): boolean {
  return /^[a-zA-Z_]\w*$/.test(name);
}

/** A series as a query would select it: `up{job="web"}`. */
export function seriesText(labels: Labels): string {
  const name = labels.get(nameLabel) ?? '';
  const others = new Map([...labels].filter(([key]) => key !== nameLabel));
  return name !== '' && others.size === 0 ? name : name + labelsText(others);
}
