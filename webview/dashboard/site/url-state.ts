import type { Times } from '../tools.ts';

/** What the user has chosen. The URL keeps it, under Grafana's names, so that a reload or a link shows the same. */
export interface UrlState {
  times: Partial<Times>;
  /** By the name of the variable. The data source is the variable `datasource`. */
  readonly variables: Map<string, readonly string[]>;
}

/** Reads the page's URL. */
export function readUrlState(): UrlState {
  const search = new URLSearchParams(location.search);
  const variableKeys = [...search.keys()].filter((key) => key.startsWith('var-'));
  return {
    times: Object.fromEntries([...search].filter(([key]) => ['from', 'to', 'refresh'].includes(key))),
    variables: new Map(variableKeys.map((key) => [key.slice('var-'.length), search.getAll(key)])),
  };
}

/** Changes the page's URL, without a new entry in the history. */
export function writeUrlState({ times, variables }: UrlState): void {
  const search = new URLSearchParams(times);
  for (const [name, values] of variables) for (const value of values) search.append(`var-${name}`, value);
  if (search.size > 0) history.replaceState(null, '', `?${search}`);
}
