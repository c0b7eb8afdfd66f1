import type { Columns, Panel, PanelKind, Target } from './dashboard.ts';
import { fieldsOf, type JsonObject, listOf, numberOf, objectsOf, textOf, within } from '../../base/index.ts';
import { oldCalculation, oldDefaults, oldHiddenColumns, oldOverrides, oldSeriesOverrides } from './old-formats.ts';
import { parseLook, parseOverride } from './parse-field-config.ts';
import { isCalculation } from './calculations-and-thresholds.ts';
import { otherSourceType, type SourceTypes } from './source-types.ts';

/** `graph` and `singlestat` are the names before Grafana 8. Many shared dashboards still have them. */
const kinds = new Map<string, PanelKind>([
  ['timeseries', 'timeseries'],
  ['graph', 'timeseries'],
  ['stat', 'stat'],
  ['singlestat', 'stat'],
  ['gauge', 'gauge'],
  ['bargauge', 'bargauge'],
  ['table', 'table'],
  ['table-old', 'table'],
  ['text', 'text'],
]);
/** A table always joins the rows that have the same labels, so these need no work of their own. */
const tableTransformations = ['merge', 'joinByField', 'seriesToColumns', 'organize'];
const targetsMax = 26;
const heightMax = 60;

/** Reads a panel. Its place is still that in the whole dashboard. */
export function parsePanel(panel: JsonObject, sourceTypes: SourceTypes = new Map()): Panel {
  const type = textOf(panel['type']) || 'libraryPanel';
  const kind = kinds.get(type);
  const { reduceOptions, content } = fieldsOf(panel, 'options');
  const calculation = textOf(listOf(fieldsOf(reduceOptions)['calcs'])[0]) || oldCalculation(panel) || 'lastNotNull';
  const overrides = [
    ...oldOverrides(panel),
    ...oldSeriesOverrides(panel),
    ...objectsOf(fieldsOf(panel, 'fieldConfig')['overrides']),
  ].map(parseOverride);
  const transformations = objectsOf(panel['transformations']).filter(({ disabled }) => disabled !== true);
  const targets = kind === 'text' ? [] : withRefIds(objectsOf(panel['targets'])).filter(({ hide }) => hide !== true);
  const sourceOf = (target: JsonObject) => otherSourceType(target['datasource'] ?? panel['datasource'], sourceTypes);
  const otherSources = targets.flatMap((target) => sourceOf(target) ?? []);
  const leftOut = [
    ...otherSources.map((source) => `datasource ${source}`),
    ...(/^(|table|timeseries_to_rows)$/.test(textOf(panel['transform']))
      ? []
      : [`transform ${textOf(panel['transform'])}`]),
    ...transformations
      .map(({ id }) => textOf(id))
      .filter((id) => kind !== 'table' || !tableTransformations.includes(id))
      .map((id) => `transformation ${id}`),
    ...overrides.filter((override) => typeof override === 'string'),
    ...(kind === 'timeseries' ? axisOptions(panel) : []),
    ...['repeat', 'timeFrom', 'timeShift'].filter((name) => textOf(panel[name]) !== ''),
    ...(isCalculation(calculation) ? [] : [`calculation ${calculation}`]),
    ...(targets.length > targetsMax ? [`targets > ${targetsMax}`] : []),
  ];
  return {
    type,
    kind,
    title: textOf(panel['title']),
    description: textOf(panel['description']),
    place: parsePlace(fieldsOf(panel, 'gridPos')),
    targets: targets
      .slice(0, targetsMax)
      .filter((target) => sourceOf(target) === undefined && textOf(target['expr']).trim() !== '')
      .map((target) => parseTarget(target, textOf(panel['interval']))),
    otherSource: otherSources.length === targets.length ? otherSources[0] : undefined,
    look: { ...parseLook(oldDefaults(panel)), ...parseLook(fieldsOf(panel, 'fieldConfig', 'defaults')) },
    overrides: overrides.filter((override) => typeof override !== 'string'),
    calculation,
    columns: parseColumns(
      fieldsOf(
        transformations.find(({ id }) => id === 'organize'),
        'options',
      ),
      panel,
    ),
    content: textOf(content ?? panel['content']),
    leftOut: [...new Set(leftOut)],
  };
}

/** Gives each query without a refId the first free letter. A table names its columns by them. */
function withRefIds(targets: readonly JsonObject[]): readonly JsonObject[] {
  const free = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ'].filter((letter) => !targets.some(({ refId }) => refId === letter));
  return targets.map((target) => ({ ...target, refId: textOf(target['refId']) || free.shift() }));
}

function parseTarget(target: JsonObject, panelInterval: string): Target {
  return {
    refId: textOf(target['refId']),
    expr: textOf(target['expr']),
    legendFormat: textOf(target['legendFormat']),
    isInstant: target['instant'] === true && target['range'] !== true,
    interval: textOf(target['interval']) || panelInterval,
  };
}

function parsePlace(place: JsonObject): Panel['place'] {
  const whole = (name: string, usual: number) => Math.round(numberOf(place[name]) ?? usual);
  const w = within(whole('w', 12), 1, 24);
  return { x: within(whole('x', 0), 0, 24 - w), y: whole('y', 0), w, h: within(whole('h', 8), 2, heightMax) };
}

/** Names the options of a chart, in new and old words, without which its lines mean something else. */
function axisOptions(panel: JsonObject): readonly string[] {
  const custom = fieldsOf(panel, 'fieldConfig', 'defaults', 'custom');
  const set = objectsOf(fieldsOf(panel, 'fieldConfig')['overrides']).flatMap(({ properties }) => objectsOf(properties));
  const overridden = (name: string) => set.filter(({ id }) => id === `custom.${name}`).map(({ value }) => value);
  const valuesOf = (name: string) => [custom[name], ...overridden(name)];
  const series = objectsOf(panel['seriesOverrides']);
  const has = {
    'logarithmic axis':
      valuesOf('scaleDistribution').some((scale) => textOf(fieldsOf(scale)['type']).endsWith('log')) ||
      (numberOf(objectsOf(panel['yaxes'])[0]?.['logBase']) ?? 1) > 1,
    'second axis': overridden('axisPlacement').includes('right') || series.some(({ yaxis }) => yaxis === 2),
    'negative-Y': [...valuesOf('transform'), ...series.map(({ transform }) => transform)].includes('negative-Y'),
    'stacking percent':
      valuesOf('stacking').some((stacking) => fieldsOf(stacking)['mode'] === 'percent') ||
      (panel['stack'] === true && panel['percentage'] === true),
  };
  return Object.entries(has).flatMap(([name, isSet]) => (isSet ? name : []));
}

function parseColumns(options: JsonObject, panel: JsonObject): Columns {
  const entries = (name: string) => Object.entries(fieldsOf(options, name));
  return {
    listsSeries: textOf(panel['transform']).startsWith('timeseries_'),
    hidden: new Set([
      ...oldHiddenColumns(panel),
      ...entries('excludeByName').flatMap(([name, isHidden]) => (isHidden === true ? name : [])),
    ]),
    names: new Map(entries('renameByName').map(([name, other]) => [name, textOf(other) || name])),
    order: new Map(entries('indexByName').map(([name, index]) => [name, numberOf(index) ?? 0])),
  };
}
