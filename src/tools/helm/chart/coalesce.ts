import { ownValue } from '../../../base/index.ts';
import { formatText, printText } from '../../../formats/template/index.ts';
import { createMeter, type Spend, spendOnAll } from './work-limit.ts';
import type { Chart, Values, Warn } from './chart.ts';
import { ChartError } from './chart-error.ts';
import { copyValues, isTable, put } from './tables.ts';

interface Mode {
  /** If false, a null deletes the default below it. */
  readonly keepsNulls: boolean;
  readonly warn: Warn;
}

type MeteredMode = Mode & { readonly spend: Spend };

/**
 * The user's values, filled up with the defaults of the chart and its subcharts. A null deletes a default, and `global`
 * reaches every subchart. Changes neither argument. Throws a ChartError. Helm: CoalesceValues.
 */
export function coalesceValues(chart: Chart, values: Values, mode: Partial<MeteredMode> = {}): Values {
  const { keepsNulls = false, warn = () => {}, spend = createMeter() } = mode;
  spendOnAll(values, spend);
  return fillChart(chart, copyValues(values), '', { keepsNulls, warn, spend });
}

function fillChart(chart: Chart, values: Values, before: string, mode: MeteredMode): Values {
  const path = `${before}${chart.metadata.name}.`;
  spendOnAll([chart.values, values.global], mode.spend);
  fillDefaults(chart, values, path, mode);
  for (const subchart of chart.subcharts) {
    const { name } = subchart.metadata;
    if (!Object.hasOwn(values, name)) put(values, name, {});
    const own = values[name];
    if (!isTable(own)) throw new ChartError(formatText('type mismatch on %s: %t', [name, own]));
    passGlobals(values, own, path, mode.warn);
    fillChart(subchart, own, path, mode);
  }
  return values;
}

function fillDefaults(chart: Chart, values: Values, path: string, mode: Mode): void {
  for (const [key, fallback] of Object.entries(copyValues(chart.values))) {
    const given = ownValue(values, key);
    // The nulls for a subchart must live until its own defaults are filled in.
    const isSubchart = given !== undefined && chart.subcharts.some(({ metadata }) => metadata.name === key);
    const keepsNulls = mode.keepsNulls || isSubchart;
    if (!keepsNulls && isTable(fallback)) dropNulls(fallback);
    if (given === undefined) {
      if (fallback !== null || keepsNulls) put(values, key, fallback);
    } else if (given === null) {
      if (!mode.keepsNulls) delete values[key];
    } else if (isTable(given)) {
      if (isTable(fallback)) fillTable(given, fallback, `${path}${key}.`, { ...mode, keepsNulls });
      else if (fallback !== null) mode.warn(`warning: skipped value for ${path}${key}: Not a table.`);
    }
  }
}

/** Adds to a table what only the defaults have, at every depth. Helm: CoalesceTables. */
export function fillTable(table: Values, defaults: Values, path: string, mode: Mode): Values {
  for (const [key, fallback] of Object.entries(defaults)) {
    const given = ownValue(table, key);
    if (given === undefined) put(table, key, fallback);
    else if (given === null) {
      if (!mode.keepsNulls && fallback !== null) delete table[key];
    } else if (isTable(fallback)) {
      if (isTable(given)) fillTable(given, fallback, `${path}${key}.`, mode);
      else mode.warn(`warning: cannot overwrite table with non table for ${path}${key} (${printText([fallback])})`);
    } else if (isTable(given) && fallback !== null)
      mode.warn(
        `warning: destination for ${path}${key} is a table. Ignoring non-table value (${printText([fallback])})`,
      );
  }
  return table;
}

function dropNulls(table: Values): void {
  for (const [key, value] of Object.entries(table)) {
    if (value === null) delete table[key];
    else if (isTable(value)) dropNulls(value);
  }
}

/** Lays the parent's globals over those of a subchart. */
function passGlobals({ global: above = {} }: Values, subchart: Values, path: string, warn: Warn): void {
  const { global: own = {} } = subchart;
  if (!isTable(own)) return warn('warning: skipping globals because destination global is not a table.');
  if (!isTable(above)) return warn('warning: skipping globals because source global is not a table.');
  for (const [key, value] of Object.entries(above)) {
    const old = ownValue(own, key);
    if (!isTable(value)) {
      if (isTable(old)) warn(`key ${key} is table. Skipping`);
      else put(own, key, value);
    } else if (old === undefined || isTable(old))
      put(own, key, fillTable({ ...value }, old ?? {}, `${path}${key}.`, { keepsNulls: true, warn }));
    else warn(`Conflict: cannot merge map onto non-map for "${key}". Skipping.`);
  }
  subchart.global = own;
}
