import type { Dashboard, Panel, Section, Variable } from './dashboard.ts';
import {
  fieldsOf,
  type JsonObject,
  listOf,
  message,
  type Message,
  messageOf,
  numberOf,
  objectsOf,
  textOf,
} from '../../base/index.ts';
import { panelsOfRows } from './old-formats.ts';
import { parsePanel } from './parse-panel.ts';
import { collectSourceTypes, type KnownSource, type SourceTypes } from './source-types.ts';

const panelsMax = 300;
const variablesMax = 30;
const variableTypes = ['query', 'custom', 'interval', 'constant', 'textbox'];

/** Reads a dashboard as Grafana exports it, or as its HTTP API returns it. Never throws. */
export function parseDashboard(
  text: string,
  sources: readonly KnownSource[] = [],
): { readonly dashboard: Dashboard } | { readonly problem: Message } {
  let json: JsonObject;
  try {
    json = fieldsOf(JSON.parse(text.replace(/^\uFEFF/, '')));
  } catch (error) {
    return { problem: message('This is not JSON: {0}', messageOf(error)) };
  }
  const root = fieldsOf(json['dashboard'] ?? json);
  if (!Array.isArray(root['panels']) && !Array.isArray(root['rows']))
    return { problem: message('This file has no list `panels`. In Grafana, export the dashboard as classic JSON.') };
  const variables = objectsOf(fieldsOf(root, 'templating')['list']).filter(({ type }) => type !== 'datasource');
  const isKnown = ({ type }: JsonObject) => variableTypes.includes(textOf(type));
  const rows = objectsOf(root['rows']);
  const all = inReadingOrder(rows.length > 0 ? panelsOfRows(rows) : objectsOf(root['panels'])).flatMap((panel) => [
    panel,
    ...inReadingOrder(objectsOf(panel['panels'])), // a collapsed row has its panels inside
  ]);
  const { from, to } = fieldsOf(root, 'time');
  const dashboard: Dashboard = {
    title: textOf(root['title']),
    description: textOf(root['description']),
    from: textOf(from) || 'now-6h',
    to: textOf(to) || 'now',
    refresh: textOf(root['refresh']),
    variables: variables
      .filter(isKnown)
      .slice(0, variablesMax)
      .map((variable) => parseVariable(variable, objectsOf(root['__inputs']))),
    sections: sectionsOf(all.slice(0, panelsMax), collectSourceTypes(root, sources)),
    leftOut: [
      ...variables.filter((variable) => !isKnown(variable)).map(({ type }) => `variable ${textOf(type)}`),
      ...[from, to].flatMap((time) => (textOf(time).includes('/') ? `time ${textOf(time)}` : [])),
      ...(variables.length > variablesMax ? [`variables > ${variablesMax}`] : []),
      ...(all.length > panelsMax ? [`panels > ${panelsMax}`] : []),
      ...(all.some(({ type, repeat }) => type === 'row' && textOf(repeat) !== '') ? ['row repeat'] : []),
      ...(objectsOf(fieldsOf(root, 'annotations')['list']).some(({ builtIn }) => builtIn !== 1) ? ['annotations'] : []),
    ],
  };
  return { dashboard };
}

function inReadingOrder(panels: readonly JsonObject[]): readonly JsonObject[] {
  const at = (panel: JsonObject, name: string) => numberOf(fieldsOf(panel, 'gridPos')[name]) ?? 0;
  return panels.toSorted((a, b) => at(a, 'y') - at(b, 'y') || at(a, 'x') - at(b, 'x'));
}

function sectionsOf(all: readonly JsonObject[], sourceTypes: SourceTypes): readonly Section[] {
  let panels: Panel[] = [];
  const sections: Section[] = [{ title: undefined, isCollapsed: false, panels }];
  for (const fields of all) {
    if (fields['type'] !== 'row') panels.push(parsePanel(fields, sourceTypes));
    else {
      panels = [];
      sections.push({ title: textOf(fields['title']), isCollapsed: fields['collapsed'] === true, panels });
    }
  }
  return sections
    .filter((section) => section.title !== undefined || section.panels.length > 0)
    .map((section) => ({ ...section, panels: movedUp(section.panels) }));
}

/** As in Grafana, each panel rises until it meets another. So no two overlap. */
function movedUp(panels: readonly Panel[]): readonly Panel[] {
  const bottoms = Array<number>(24).fill(0);
  return panels.map((panel) => {
    const { x, w, h } = panel.place;
    const y = Math.max(...bottoms.slice(x, x + w));
    bottoms.fill(y + h, x, x + w);
    return { ...panel, place: { x, y, w, h } };
  });
}

/** An export for sharing moves the value of a constant into `inputs`. */
function parseVariable(variable: JsonObject, inputs: readonly JsonObject[]): Variable {
  const { name, query } = variable;
  const input = inputs.find((each) => query === `\${${textOf(each['name'])}}`);
  const { value } = fieldsOf(variable, 'current');
  return {
    name: textOf(name),
    label: textOf(variable['label']) || textOf(name),
    type: textOf(variable['type']),
    query: textOf(input?.['value'] ?? query) || textOf(fieldsOf(query)['query']),
    regex: textOf(variable['regex']),
    isMulti: variable['multi'] === true,
    hasAll: variable['includeAll'] === true,
    allValue: textOf(variable['allValue']),
    isHidden: variable['hide'] === 2 || variable['type'] === 'constant',
    current: typeof value === 'string' ? [value] : listOf(value).map(textOf),
  };
}
