import { messageOf } from '../../base/index.ts';
import type { Look, Panel, Target } from './dashboard.ts';
import { queryAt, queryRange, type Series, seriesText } from './prometheus.ts';
import { durationMs, stepMsOf, type TimeRange } from './time-range.ts';
import { fillQuery, fillText, type Scope } from './variables.ts';

/** A series with its name and its look. */
export interface Line extends Series {
  readonly name: string;
  readonly refId: string;
  readonly look: Look;
}

/** What a panel shows. */
export interface PanelData {
  readonly range: TimeRange;
  readonly stepMs: number;
  readonly lines: readonly Line[];
  /** How many more series there are. */
  readonly moreCount: number;
  /** The queries as they were sent. */
  readonly queries: readonly string[];
  /** Those that have succeeded, and found nothing. */
  readonly emptyQueries: readonly string[];
  /** Prometheus' words about queries that have failed. */
  readonly errors: readonly string[];
}

const linesMax = 100;
const cellsMax = 2000;

/** Asks all queries of a panel. Never rejects: the others are shown if one fails. */
export async function loadPanel(panel: Panel, scope: Scope): Promise<PanelData> {
  const { ask, range, scrapeMs } = scope;
  // One step for all, so that their lines have the same times.
  const leastMs = panel.targets.map(
    ({ interval }) => durationMs(fillQuery(interval, scope).replace('>', '')) ?? scrapeMs,
  );
  const stepMs = stepMsOf(range, Math.max(1000, ...leastMs));
  const queries = panel.targets.map(({ expr }) => fillQuery(expr, scope, stepMs));
  const errors = new Set<string>();
  const found = await Promise.all(
    panel.targets.map(async (target, index) => {
      const query = queries[index] ?? '';
      try {
        const series = await (target.isInstant
          ? queryAt(ask, query, range.toMs)
          : queryRange(ask, query, range, stepMs));
        return series
          .map((one) =>
            lineOf(one, panel, { ...target, legendFormat: fillText(target.legendFormat, scope.choices) }, query),
          )
          .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
      } catch (error) {
        errors.add(messageOf(error));
        return undefined;
      }
    }),
  );
  const all = found.flatMap((series) => series ?? []);
  const emptyQueries = queries.filter((_, index) => found[index]?.length === 0);
  const lines = all.slice(0, panel.kind === 'table' ? cellsMax : linesMax);
  return { range, stepMs, lines, moreCount: all.length - lines.length, queries, emptyQueries, errors: [...errors] };
}

/** The look of a series or a column, after all overrides that match one of its names. */
export function lookOf({ look, overrides }: Panel, names: readonly string[], refId: string): Look {
  const matching = overrides.filter(({ matches }) => names.some((name) => matches(name, refId)));
  return Object.assign({}, look, ...matching.map((override) => override.look));
}

/**
 * The times of all steps, and for each line its value then. Null is a gap. `heights` are the values as they are drawn:
 * a stacked line lies on those before it.
 */
export function alignLines({ range, stepMs }: PanelData, lines: readonly Line[]) {
  const first = Math.floor(range.fromMs / stepMs);
  const length = Math.floor(range.toMs / stepMs) - first + 1;
  const seconds = Array.from({ length }, (_, index) => ((first + index) * stepMs) / 1000);
  const values = lines.map(({ points }) => {
    const row = Array<number | null>(length).fill(null);
    for (const [time, value] of points) {
      const index = Math.floor((time * 1000) / stepMs) - first;
      if (index >= 0 && index < length && Number.isFinite(value)) row[index] = value;
    }
    return row;
  });
  const stack = Array<number>(length).fill(0);
  const raise = (value: number | null, index: number) => {
    stack[index] = (stack[index] ?? 0) + (value ?? 0);
    return value === null ? null : stack[index];
  };
  const heights = values.map((row, at) => (lines[at]?.look.isStacked === true ? row.map(raise) : row));
  return { seconds, values, heights };
}

function lineOf(series: Series, panel: Panel, { legendFormat, refId }: Target, query: string): Line {
  const automatic = series.labels.size === 1 ? `{{${[...series.labels.keys()].join()}}}` : '';
  const format = legendFormat === '__auto' ? automatic : legendFormat;
  const name =
    format.replace(/\{\{\s*([\w.]+)\s*\}\}/g, (_, label: string) => series.labels.get(label) ?? '') ||
    seriesText(series.labels) ||
    query;
  const look = lookOf(panel, [name], refId);
  return { ...series, name: look.displayName || name, refId, look };
}
