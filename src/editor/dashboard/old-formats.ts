/** Brings what old dashboards have into today's shape. Grafana: DashboardMigrator. */
import { type JsonObject, numberOf, objectsOf, textOf, within } from '../../base/index.ts';

/** One step of `gridPos.h`, with its gap. */
const stepPixels = 38;

/** The list `panels` for `rows`, which dashboards had before Grafana 5. A row is 12 spans wide. */
export function panelsOfRows(rows: readonly JsonObject[]): readonly JsonObject[] {
  const hasTitles = rows.some(({ showTitle, collapse, repeat }) => showTitle || collapse || repeat);
  let y = 0;
  return rows.flatMap((row) => {
    const head = { type: 'row', title: row['title'], collapsed: row['collapse'], repeat: row['repeat'] };
    const heads = hasTitles ? [{ ...head, gridPos: { y: y++ } }] : [];
    let x = 0;
    const panels = objectsOf(row['panels']).map((panel) => {
      const w = within(Math.floor((numberOf(panel['span']) || 4) * 2), 1, 24);
      const h = Math.ceil((numberOf(panel['height']) || numberOf(row['height']) || 250) / stepPixels);
      if (x + w > 24) x = 0;
      x += w;
      return { ...panel, gridPos: { x: x - w, y: y++, w, h } }; // y is only the order: panels rise later
    });
    return [...heads, ...panels];
  });
}

/** What `graph` and `singlestat` have in other places than `fieldConfig.defaults`. */
export function oldDefaults(panel: JsonObject): JsonObject {
  const axis = panel['type'] === 'singlestat' ? undefined : objectsOf(panel['yaxes'])[0];
  const { format = panel['format'], min, max } = axis ?? {};
  return { unit: format, min, max, decimals: panel['decimals'], custom: oldLineStyle(panel) };
}

/** The `seriesOverrides` of a `graph` as overrides. With them, a limit is not stacked on top of the usage. */
export function oldSeriesOverrides(panel: JsonObject): readonly JsonObject[] {
  return objectsOf(panel['seriesOverrides']).map((series) => ({
    matcher: matcherOf(series['alias']),
    properties: [
      ...Object.entries(oldLineStyle(series)).map(([id, value]) => ({ id: `custom.${id}`, value })),
      { id: 'color', value: series['color'] && { mode: 'fixed', fixedColor: series['color'] } },
    ],
  }));
}

function oldLineStyle({ stack, fill }: JsonObject): JsonObject {
  return {
    stacking: stack === undefined ? undefined : { mode: stack ? 'normal' : 'none' },
    fillOpacity: typeof fill === 'number' ? fill * 10 : undefined,
  };
}

function matcherOf(pattern: unknown): JsonObject {
  return { id: textOf(pattern).startsWith('/') ? 'byRegexp' : 'byName', options: pattern };
}

const calculations = new Map(Object.entries({ avg: 'mean', current: 'lastNotNull', total: 'sum' }));

/** The calculation of a `singlestat`, or ''. */
export function oldCalculation(panel: JsonObject): string {
  const name = textOf(panel['valueName']);
  return calculations.get(name) ?? name;
}

/** The `styles` of an old table as overrides. The first style that fits wins, but the last override. */
export function oldOverrides(panel: JsonObject): readonly JsonObject[] {
  return objectsOf(panel['styles'])
    .map(({ pattern, alias, unit, decimals }) => ({
      matcher: matcherOf(pattern),
      properties: Object.entries({ displayName: alias, unit, decimals }).map(([id, value]) => ({ id, value })),
    }))
    .reverse();
}

/** The columns that an old table hides by name. */
export function oldHiddenColumns(panel: JsonObject): readonly string[] {
  return objectsOf(panel['styles']).flatMap(({ type, pattern }) => (type === 'hidden' ? textOf(pattern) : []));
}
