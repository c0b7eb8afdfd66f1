import { ownValue } from '../../../base/index.ts';
import { type GoValue, printText } from '../../../formats/template/index.ts';
import { createMeter, type Spend, spendOnAll } from './work-limit.ts';
import type { Chart, Dependency, Values, Warn } from './chart.ts';
import { coalesceValues, fillTable } from './coalesce.ts';
import { ChartError } from './chart-error.ts';
import { isInRange } from './semver.ts';
import { copyValues, isTable, valueAt } from './tables.ts';

/** Aliases multiply subcharts, and aliases in subcharts multiply them again. */
const usesMax = 500;

/** The names of the dependencies in Chart.yaml that are not in `charts/`. Helm: CheckDependencies. */
export function missingDependencies({ metadata, subcharts }: Chart): string[] {
  const names = (metadata.dependencies ?? []).map(({ name }) => name);
  return names.filter((name) => !subcharts.some((subchart) => subchart.metadata.name === name));
}

/**
 * The chart as it is rendered with these values: subcharts have their aliases as names, those that conditions and tags
 * switch off are gone, and imported values are among the defaults. Helm: ProcessDependencies.
 */
export function resolveDependencies(chart: Chart, values: Values, warn: Warn): Chart {
  const spend = createMeter();
  let uses = 0;
  const select = (parent: Chart, given: Values, path: string): Chart => {
    const { metadata } = parent;
    if (metadata.dependencies === undefined) return parent;
    uses += metadata.dependencies.length;
    if (uses > usesMax) throw new ChartError(`the chart has more than ${usesMax} dependencies`);
    const subcharts = withAliases(parent.subcharts, metadata.dependencies);
    const all = coalesceValues({ ...parent, subcharts }, given, { warn, spend });
    const named = metadata.dependencies.map((item) => ({ ...item, name: item.alias ?? item.name, enabled: true }));
    const off = new Set(named.filter((item) => !isEnabled(item, all, path, warn)).map(({ name }) => name));
    const { dependencies: _, ...rest } = metadata;
    const dependencies = named.filter(({ name }) => !off.has(name));
    return {
      ...parent,
      metadata: dependencies.length === 0 ? rest : { ...metadata, dependencies },
      subcharts: subcharts
        .filter((subchart) => !off.has(subchart.metadata.name))
        .map((subchart) => select(subchart, all, `${path}${subchart.metadata.name}.`)),
    };
  };
  return withImports(select(chart, values, ''), warn, spend);
}

/** First the subcharts that Chart.yaml does not name, then one for each dependency. */
function withAliases(subcharts: readonly Chart[], dependencies: readonly Dependency[]): Chart[] {
  const fits = ({ metadata }: Chart, { name, version = '' }: Dependency) =>
    metadata.name === name && isInRange(version, metadata.version);
  return [
    ...subcharts.filter((subchart) => !dependencies.some((dependency) => fits(subchart, dependency))),
    ...dependencies.flatMap((dependency) => {
      const found = subcharts.find((subchart) => fits(subchart, dependency));
      return found ? [{ ...found, metadata: { ...found.metadata, name: dependency.alias ?? dependency.name } }] : [];
    }),
  ];
}

/** The first condition that has a boolean decides. Without one, the tags do. */
function isEnabled({ name, condition = '', tags = [] }: Dependency, values: Values, path: string, warn: Warn): boolean {
  for (const key of condition.trim().split(',')) {
    const value = key === '' ? undefined : valueAt(values, path + key);
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !isTable(value)) warn(`returned non-bool value path=${key} chart=${name}`);
  }
  const switches = tags.map((tag) => (isTable(values.tags) ? ownValue(values.tags, tag) : undefined));
  return switches.includes(true) || !switches.includes(false);
}

function withImports(original: Chart, warn: Warn, spend: Spend): Chart {
  const chart = { ...original, subcharts: original.subcharts.map((subchart) => withImports(subchart, warn, spend)) };
  if (chart.metadata.dependencies === undefined) return chart;
  const mode = { keepsNulls: true, warn, spend };
  const defaults = coalesceValues(chart, {}, mode);
  const imported: Values = {};
  const dependencies = chart.metadata.dependencies.map((dependency) => {
    const imports = dependency['import-values']?.flatMap(readImport);
    for (const { child, parent } of imports ?? []) {
      const table = valueAt(defaults, `${dependency.name}.${child}`);
      spendOnAll(table, spend);
      const keys = parent === '.' ? [] : parent.split('.');
      const under = (inner: Values, key: string): Values => ({ [key]: inner });
      if (isTable(table)) fillTable(imported, keys.reduceRight(under, table), '', mode);
      else warn(`ImportValues missing table from chart ${dependency.name}: ${child}`);
    }
    return imports === undefined ? dependency : { ...dependency, 'import-values': imports };
  });
  const values = fillTable(copyValues(defaults), imported, '', mode);
  return { ...chart, metadata: { ...chart.metadata, dependencies }, values };
}

function readImport(item: GoValue): { child: string; parent: string }[] {
  if (typeof item === 'string') return [{ child: `exports.${item}`, parent: '.' }];
  return isTable(item) ? [{ child: printText([item.child]), parent: printText([item.parent]) }] : [];
}
