// What generated dashboards and those of grafana.com rely on.
import { expect, it } from 'vitest';
import {
  alignLines,
  createMetricCheck,
  fitStart,
  loadPanel,
  parseDashboard,
  parsePanel,
  readLabels,
  tableOf,
} from '../../../src/editor/dashboard/index.ts';
import { ask, dashboardOf, nowMs, scope } from './small-prometheus.ts';

const braced = (name: string) => `\${${name}}`;

it('gives each query without a refId a letter of its own', () => {
  const { targets } = parsePanel({ targets: [{ expr: '1' }, { expr: '2', refId: 'A' }, { expr: '3' }] });
  expect(targets.map(({ refId }) => refId)).toEqual(['B', 'A', 'C']);
});

it('takes the unit of a singlestat from its format, not from an axis', () => {
  expect(parsePanel({ type: 'singlestat', format: 'percent', yaxes: [{ format: 'short' }] }).look.unit).toBe('percent');
});

it('does not stack a series that an old override takes out', async () => {
  const targets = [{ expr: '1' }, { expr: '2' }, { expr: '9', legendFormat: 'limit' }];
  const seriesOverrides = [{ alias: 'limit', stack: false }];
  const data = await loadPanel(parsePanel({ type: 'graph', stack: true, targets, seriesOverrides }), scope);
  expect(alignLines(data, data.lines).heights.map(([first]) => first)).toEqual([1, 3, 9]);
});

it('names a series by its only label in an automatic legend', async () => {
  const targets = [{ expr: 'sum by (namespace) (http_requests_total)', legendFormat: '__auto' }];
  expect((await loadPanel(parsePanel({ targets }), scope)).lines.map(({ name }) => name)).toEqual(['blog', 'shop']);
});

it('lists series by name in an old table', async () => {
  const targets = [{ expr: 'http_requests_total{namespace="blog"}', legendFormat: 'pod {{pod}}' }];
  const panel = parsePanel({ type: 'table-old', transform: 'timeseries_to_rows', targets });
  const { rows } = tableOf(panel, (await loadPanel(panel, scope)).lines);
  expect([panel.kind, rows.flat().map(({ text }) => text)]).toEqual(['table', ['pod blog-1', '2400']]);
});

it('knows the type of a data source by its name, UID, input or variable', () => {
  const json = JSON.stringify({
    __inputs: [{ type: 'datasource', name: 'DS', pluginId: 'influxdb' }],
    templating: { list: [{ type: 'datasource', name: 'traces', query: 'tempo' }] },
    panels: ['Logs', { uid: 'l1' }, braced('DS'), '$traces', 'Unknown'].map((datasource) => ({
      datasource,
      targets: [{}],
    })),
  });
  const panels = ['loki', 'loki', 'influxdb', 'tempo', undefined].map((otherSource) => ({ otherSource }));
  expect(parseDashboard(json, [{ name: 'Logs', uid: 'l1', type: 'loki' }])).toMatchObject({
    dashboard: { sections: [{ panels }] },
  });
});

it('takes the value of a constant from the inputs', () => {
  const { variables } = dashboardOf({
    __inputs: [{ type: 'constant', name: 'VAR_JOB', value: 'web' }],
    templating: { list: [{ type: 'constant', name: 'job', query: braced('VAR_JOB') }] },
  });
  expect(variables[0]?.query).toBe('web');
});

it('names the metrics that Prometheus lacks, and none if it cannot tell', async () => {
  const queries = ['rate(http_requests_total[1m]) / on (pod) a:b', 'a:b'];
  expect(await createMetricCheck(ask, scope.range)(queries)).toEqual(['a:b']);
  expect(await createMetricCheck(() => Promise.reject(new Error('down')), scope.range)(queries)).toEqual([]);
});

it('puts only the name of a label into a URL', async () => {
  await expect(readLabels(async () => ({}), '../../logout?', '', scope.range)).rejects.toThrow('invalid label name');
});

it.each([
  ['now-24h', 2, 'now-15m'],
  ['now-24h', 90, 'now-6h'],
  ['now-3h', 90, 'now-3h'],
  ['now-5m', 2, 'now-5m'],
])('starts the range %s of a Prometheus that is %i minutes old at %s', async (from, minutes, fitted) => {
  const answer = { data: { result: [{ values: [[nowMs / 1000 - minutes * 60, '1']] }] } };
  expect(await fitStart(async () => answer, { from, to: 'now' }, nowMs)).toBe(fitted);
});
