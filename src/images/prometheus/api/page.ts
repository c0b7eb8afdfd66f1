import { escapeHtml } from '../../../base/index.ts';
import { QueryError, type QueryResult } from '../promql/index.ts';
import type { RuleState } from '../rules/index.ts';
import { type Labels, seriesText } from '../storage/index.ts';
import { type Pieces, mapLazily } from './body.ts';
import { queryAtTime, valueText } from './queries.ts';
import { stateOf } from './rules-and-alerts.ts';
import type { ApiSources } from './types.ts';

const rowsMax = 500;
const examples = ['up', 'sum by (job) (scrape_samples_scraped)', 'avg_over_time(up[5m])', 'ALERTS'];
const style = `:root{color-scheme:light dark;font:16px/1.5 system-ui,sans-serif}body{max-width:70rem;margin:auto;padding:1rem}
nav a{margin-right:1rem}form{display:flex;gap:.5rem}input{flex:1;min-width:0}input,button{font:inherit;padding:.3rem .6rem}
input,td,code{font-family:ui-monospace,Consolas,monospace;font-size:.9rem}table{border-collapse:collapse;width:100%}
caption,th{text-align:left}th,td{border-bottom:1px solid #8886;padding:.3rem .8rem .3rem 0;vertical-align:top}
td{white-space:pre-line;overflow-wrap:break-word;max-width:30rem}strong{color:light-dark(#b00020,#ff9a9a)}`;

/** A cell of a table. An alarming one stands out. */
type Cell = string | { readonly alarming: string };

/** The page for a browser. It has no script, and its links are relative, so it also works behind a proxy. */
export function* page(sources: ApiSources, parameters: URLSearchParams): Pieces {
  const text = parameters.get('query') ?? '';
  yield `<!DOCTYPE html>
<!-- The lab's Prometheus. In a shell, try: promtool query instant http://localhost:9090 up -->
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>The lab's Prometheus</title><style>${style}</style>
<header><h1>The lab's Prometheus</h1>
<p>This is Drydock's own small Prometheus. It has the real one's queries and API, but not its web pages.</p>
<nav><a href="#query">Query</a> <a href="#targets">Targets</a> <a href="#alerts">Alerts</a></nav></header>
<main><h2 id="query"><label for="text">Query</label></h2>
<form action="./"><input id="text" name="query" value="${escapeHtml(text)}" spellcheck="false" autocapitalize="off"><button>Execute</button></form>
<p>Examples: ${examples.map((example) => `<a href="./?query=${encodeURIComponent(example)}"><code>${example}</code></a>`).join(' · ')}</p>\n`;
  try {
    if (text.trim() !== '') yield* resultTable(yield* queryAtTime(sources, parameters));
  } catch (error) {
    if (!(error instanceof QueryError)) throw error;
    yield `<p role="alert"><strong>${escapeHtml(error.message)}</strong></p>\n`;
  }
  yield '<h2 id="targets">Targets</h2>\n';
  const targets = mapLazily(sources.activeTargets(), ({ scrapePool, scrapeUrl, health, lastError }): Cell[] => [
    scrapePool,
    scrapeUrl,
    health === 'down' ? { alarming: health } : health,
    lastError,
  ]);
  yield* table(
    ['Job', 'Endpoint', 'State', 'Error'],
    targets,
    'No targets. They come from scrape_configs in prometheus.yml.',
  );
  yield '<h2 id="alerts">Alerts</h2>\n';
  const alerts = alertRows(sources.rules.groups.flatMap(({ rules }) => rules));
  yield* table(
    ['Alert', 'State', 'Rule or labels', 'Says'],
    alerts,
    'No alerting rules. They come from rule_files in prometheus.yml.',
  );
  yield '</main></html>\n';
}

function resultTable(result: QueryResult): Pieces {
  if (result.type === 'string') return table(['Value'], [[result.value]], '');
  const rows = mapLazily(result.series, ({ id, timesMs, values }) => {
    const lines = values.slice(-20).map((value, index, shown) => {
      const time = ` @${(timesMs.at(index - shown.length) as number) / 1000}`;
      return valueText(value) + (result.type === 'matrix' ? time : '');
    });
    if (values.length > lines.length) lines.unshift(`(${values.length - lines.length} earlier samples)`);
    return [result.type === 'scalar' ? 'scalar' : seriesText(id.labels), lines.join('\n')];
  });
  return table(
    ['Series', 'Value'],
    rows,
    'No series fits. Check the name and the labels. A rate needs two scrapes in its range.',
  );
}

function* alertRows(rules: readonly RuleState[]): Generator<Cell[]> {
  const lines = (labels: Labels): string => [...labels].map(([name, value]) => `${name}: ${value}`).join('\n');
  for (const state of rules) {
    const { rule, error, alerts } = state;
    if (error !== undefined) yield [rule.name, { alarming: 'error' }, rule.query, error];
    else if (rule.kind === 'alerting' && stateOf(state) === 'inactive') yield [rule.name, 'inactive', rule.query, ''];
    for (const { id, annotations, state: word } of alerts.values())
      yield [rule.name, word === 'firing' ? { alarming: word } : word, lines(id.labels), lines(annotations)];
  }
}

function* table(heads: readonly string[], rows: Iterable<readonly Cell[]>, ifEmpty: string): Pieces {
  const cellHtml = (cell: Cell): string =>
    typeof cell === 'string' ? escapeHtml(cell) : `<strong>${escapeHtml(cell.alarming)}</strong>`;
  let count = 0;
  for (const row of rows) {
    if (count === 0) yield `<table><tr>${heads.map((head) => `<th scope="col">${head}</th>`).join('')}</tr>\n`;
    if (++count > rowsMax) return yield `</table><p>Only the first ${rowsMax} rows are shown.</p>\n`;
    yield `<tr>${row.map((cell) => `<td>${cellHtml(cell)}</td>`).join('')}</tr>\n`;
  }
  yield count === 0 ? `<p>${ifEmpty}</p>\n` : '</table>\n';
}
