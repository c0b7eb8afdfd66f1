import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../../scripts/root.ts';
import { fieldsOf } from '../../../src/base/loose-json.ts';
import { loadPanel, parseDashboard, parsePanel, resolveVariables } from '../../../src/editor/dashboard/index.ts';
import { lookOf } from '../../../src/editor/dashboard/panel-data.ts';
import { builtInDashboards } from '../../../src/editor/protocol/index.ts';
import { dashboardOf, scope } from './small-prometheus.ts';

const at = (title: string, x: number, y: number, w: number, h: number, more = {}) => ({
  type: 'stat',
  title,
  gridPos: { x, y, w, h },
  ...more,
});

describe('reading a dashboard', () => {
  it('puts panels under their rows, also those inside a collapsed one, and closes gaps', () => {
    const { sections } = dashboardOf({
      panels: [
        at('closed', 0, 30, 24, 1, { type: 'row', collapsed: true, panels: [at('inside', 0, 2, 24, 4)] }),
        at('low', 0, 20, 24, 2),
        at('open', 0, 9, 24, 1, { type: 'row' }),
        at('right', 12, 10, 12, 5),
        at('left', 0, 10, 12, 3),
        at('first', 20, 1, 99, 1e9),
      ],
    });
    expect(
      sections.map(({ title, isCollapsed, panels }) => [
        title,
        isCollapsed,
        ...panels.map((panel) => `${panel.title} ${Object.values(panel.place)}`),
      ]),
    ).toEqual([
      [undefined, false, 'first 0,0,24,60'],
      ['open', false, 'left 0,0,12,3', 'right 12,0,12,5', 'low 0,5,24,2'],
      ['closed', true, 'inside 0,0,24,4'],
    ]);
  });

  it('names all that it does not do', () => {
    const { leftOut, sections } = dashboardOf({
      templating: { list: [{ type: 'adhoc' }, { type: 'datasource' }] },
      annotations: { list: [{ builtIn: 1 }, { expr: 'up' }] },
      panels: [
        { type: 'heatmap' },
        {
          type: 'stat',
          repeat: 'pod',
          targets: [{ expr: '{app="web"}', datasource: { type: 'loki' } }, { expr: 'up', hide: true }, { expr: 'up' }],
          transformations: [{ id: 'calculateField' }],
          fieldConfig: { overrides: [{ matcher: { id: 'byType' } }] },
          options: { reduceOptions: { calcs: ['stdDev'] } },
        },
      ],
    });
    const [unknown, stat] = sections[0]?.panels ?? [];
    expect([leftOut, unknown?.type, unknown?.kind, stat?.targets.length, stat?.leftOut]).toEqual([
      ['variable adhoc', 'annotations'],
      'heatmap',
      undefined,
      1,
      ['datasource loki', 'transformation calculateField', 'override byType', 'repeat', 'calculation stdDev'],
    ]);
  });

  it('reads the panels of old versions', () => {
    const { kind, look } = parsePanel({
      type: 'graph',
      stack: true,
      yaxes: [{ format: 'bytes', min: '0', max: null }],
    });
    expect([kind, look]).toEqual(['timeseries', { unit: 'bytes', min: 0, isStacked: true }]);
  });

  it('reads rows, as they were before Grafana 5', () => {
    const panels = [6, 6, 4].map((span) => ({ type: 'graph', span }));
    const places = (rows: readonly object[]) =>
      dashboardOf({ rows }).sections.map(({ title, isCollapsed, panels }) =>
        [title, isCollapsed, ...panels.map(({ place }) => Object.values(place))].join(' '),
      );
    expect(
      places([
        { title: 'CPU', showTitle: true, height: '100px', panels },
        { title: 'Disk', collapse: true, panels: [{}] },
      ]),
    ).toEqual(['CPU false 0,0,12,3 12,0,12,3 0,3,8,3', 'Disk true 0,0,8,7']);
    expect(places([{ title: 'Row', panels: [{}] }, { panels: [{}] }])).toEqual([' false 0,0,8,7 0,7,8,7']);
  });

  it("reads an old stat's calculation, and an old table's styles", () => {
    expect(parsePanel({ type: 'singlestat', valueName: 'avg' }).calculation).toBe('mean');
    const styles = [
      { pattern: 'Value #A', alias: 'Memory', unit: 'bytes' },
      { pattern: 'job', type: 'hidden' },
      { pattern: '/.*/', alias: '', unit: 'short' },
    ];
    const table = parsePanel({ type: 'table', styles });
    expect([lookOf(table, ['Value #A'], 'A'), [...table.columns.hidden]]).toEqual([
      { displayName: 'Memory', unit: 'bytes' },
      ['job'],
    ]);
  });

  it('names the options that would change what a panel means', () => {
    const custom = { scaleDistribution: { type: 'log' }, stacking: { mode: 'percent' } };
    const properties = [
      { id: 'custom.axisPlacement', value: 'right' },
      { id: 'custom.transform', value: 'negative-Y' },
    ];
    const overrides = [{ matcher: { id: 'byName' }, properties }];
    const seriesOverrides = [{ yaxis: 2, transform: 'negative-Y' }];
    const { leftOut, sections } = dashboardOf({
      time: { from: 'now/d', to: 'now' },
      panels: [
        { type: 'timeseries', fieldConfig: { defaults: { custom }, overrides } },
        { type: 'graph', yaxes: [{ logBase: 2 }], stack: true, percentage: true, seriesOverrides },
        { type: 'graph', yaxes: [{ logBase: 1 }], percentage: true },
      ],
    });
    const all = ['logarithmic axis', 'second axis', 'negative-Y', 'stacking percent'];
    expect([leftOut, sections[0]?.panels.map((panel) => panel.leftOut)]).toEqual([['time now/d'], [all, all, []]]);
  });

  it('reads what the HTTP API returns, as Windows saves it', () =>
    expect(parseDashboard('\uFEFF{"dashboard":\r\n{"title":"Mine","panels":[]}}')).toMatchObject({
      dashboard: { title: 'Mine' },
    }));

  it.each(['{', 'null', '[]', '{"panels":{}}'])('says what is wrong with %s', (text) =>
    expect(parseDashboard(text)).toHaveProperty('problem'),
  );

  it('takes any value in any place', () => {
    const json = JSON.parse(textOf('nodes')) as object;
    const text = JSON.stringify(json);
    for (const key of new Set(text.match(/"\w+":/g)))
      for (const value of ['null', '[null]', '"("', '-1e99'])
        expect(() => parseDashboard(text.replaceAll(key, `${key}${value},"old":`))).not.toThrow();
  });
});

const textOf = (name: string) =>
  readFileSync(path.join(root, 'media', 'monitoring', 'dashboards', `${name}.json`), 'utf8');

describe.each(builtInDashboards)('the dashboard %s', (name) => {
  const { variables, sections, leftOut, title } = dashboardOf(JSON.parse(textOf(name)) as object);
  const panels = sections.flatMap((section) => section.panels);

  it('is drawn whole, and Prometheus takes each of its queries', async () => {
    const choices = await resolveVariables(variables, new Map(), scope);
    const loaded = await Promise.all(panels.map((panel) => loadPanel(panel, { ...scope, choices })));
    expect([
      ...leftOut,
      ...choices.flatMap(({ error }) => error ?? []),
      ...panels.flatMap((panel) => (panel.kind === undefined ? panel.type : panel.leftOut)),
      ...loaded.flatMap(({ errors }) => errors),
    ]).toEqual([]);
  });

  it('is all there in Korean', () => {
    const korean = fieldsOf(JSON.parse(readFileSync(path.join(root, 'media', 'l10n', 'bundle.l10n.ko.json'), 'utf8')));
    const texts = [
      title,
      ...variables.map(({ label }) => label),
      ...sections.map((section) => section.title),
      ...panels.flatMap((panel) => [
        panel.title,
        panel.description,
        panel.content,
        panel.look.noValue,
        ...panel.columns.names.values(),
      ]),
    ];
    expect(texts.filter((text) => text && !Object.hasOwn(korean, text))).toEqual([]);
  });
});
