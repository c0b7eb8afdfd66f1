/** Helm: pkg/cmd/search. */
import { compareText, compileRegex, matchesOf, patternProblem } from '../../../base/index.ts';
import { explained } from '../chart/chart-error.ts';
import { parseRange, parseVersion } from '../chart/semver.ts';
import { fail } from '../errors.ts';
import type { ChartIndex, IndexEntry } from './chart-index.ts';

/** What `helm search repo` asks. */
export interface Query {
  readonly words: string;
  readonly isRegex: boolean;
  readonly range: string;
  /** Otherwise only the best version of each chart. */
  readonly listsVersions: boolean;
}

/** One version of a chart that was found. */
export interface Found {
  /** With the repository's name before it. */
  readonly name: string;
  readonly entry: IndexEntry;
}

/** Helm searches the fields of a chart as one line, so `^` means the start of its name. */
const separator = '\v';

/** Searches indexes by their repositories' names. A match in a name comes before one in a description or a keyword. */
export function searchCharts(indexes: ReadonlyMap<string, ChartIndex>, query: Query): readonly Found[] {
  const find = finderOf(query);
  const fits = explained('an invalid version/constraint format: ', () => parseRange(query.range));
  const found: (Found & { readonly rank: number })[] = [];
  for (const [repository, index] of indexes)
    for (const [chart, versions] of index)
      for (const entry of versions) {
        const name = `${repository}/${chart}`;
        const line = [entry.name, name, entry.description, entry.keywords.join(' ')].join(separator);
        const before = find(line);
        if (before !== undefined && fits(parseVersion(entry.version)))
          found.push({ name, entry, rank: before.split(separator).length });
      }
  found.sort((a, b) => a.rank - b.rank || compareText(a.name, b.name)); // stable, so the newest stays first
  const seen = new Set<string>();
  return query.listsVersions ? found : found.filter(({ name }) => !seen.has(name) && seen.add(name));
}

/** The function returns what stands before the first match in a line. */
function finderOf({ words, isRegex }: Query): (line: string) => string | undefined {
  const upTo = (line: string, at = -1) => (at < 0 ? undefined : line.slice(0, at));
  if (!isRegex) return (line) => upTo(line.toLowerCase(), line.toLowerCase().indexOf(words.toLowerCase()));
  const problem = patternProblem(words);
  if (problem !== undefined) fail(problem);
  const regex = compileRegex(words);
  return (line) => (regex.test(line) ? upTo(line, [...matchesOf(regex, line, 1, () => undefined)][0]?.[0]) : undefined);
}
