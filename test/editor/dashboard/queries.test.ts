import { describe, expect, it } from 'vitest';
import {
  alignLines,
  calculate,
  fillQuery,
  formatValue,
  loadPanel,
  parsePanel,
  rangeAt,
  readNowMs,
  readScrapeMs,
  resolveVariables,
  show,
  tableOf,
} from '../../../src/editor/dashboard/index.ts';
import { ask, dashboardOf, nowMs, scope } from './small-prometheus.ts';

const rate = (selector = '') => `rate(http_requests_total{${selector}}[$__rate_interval])`;
const choose = (list: readonly object[], wanted: Record<string, string[]> = {}) =>
  resolveVariables(dashboardOf({ templating: { list } }).variables, new Map(Object.entries(wanted)), scope);

describe('variables', () => {
  const list = [
    { name: 'ns', type: 'query', query: { query: 'label_values(namespace)' } },
    {
      name: 'pod',
      type: 'query',
      query: 'label_values(http_requests_total{namespace="$ns", pod!=""}, pod)',
      multi: true,
      includeAll: true,
    },
  ];

  it('follow the variables before them, and give up a value that is no option any more', async () => {
    const choices = await choose(list, { ns: ['shop'], pod: ['blog-1'] });
    expect(choices.map(({ options, chosen }) => [options, chosen])).toEqual([
      [['blog', 'shop'], ['shop']],
      [['web-1', 'web.2'], ['$__all']],
    ]);
  });

  it('become a pattern that Prometheus takes, if they can have several values', async () => {
    const choices = await choose(list, { ns: ['shop'] });
    const panel = parsePanel({
      type: 'stat',
      targets: [{ expr: rate('pod=~"$pod"'), legendFormat: '{{ pod }} in $ns' }],
    });
    const { queries, lines } = await loadPanel(panel, { ...scope, choices });
    expect([queries, lines.map(({ name, points }) => [name, show(calculate('mean', points), {}).text])]).toEqual([
      ['rate(http_requests_total{pod=~"(web-1|web\\\\.2)"}[60s])'],
      [
        ['web-1 in shop', '1'],
        ['web.2 in shop', '2'],
      ],
    ]);
  });

  it('can be written in all of the ways that Grafana has', async () => {
    const choices = await choose([
      { name: 'a', type: 'custom', query: 'x, Why : y', multi: true, current: { value: ['x', 'y'] } },
      { name: 'all', type: 'custom', query: 'x', includeAll: true, allValue: '.*' },
      { name: 'busy', type: 'query', query: 'query_result(topk(1, http_requests_total))', regex: '/pod="(.*?)"/' },
      { name: 'fixed', type: 'constant', query: '7' },
    ]);
    const text = '$a ${a:csv} [[a:pipe]] $all ${busy} $fixed $1 $__interval $__range_s';
    expect(fillQuery(text, { ...scope, choices })).toBe('(x|y) x,y x|y .* blog-1 7 $1 15s 300');
  });

  it('tell why they have no options', async () =>
    expect((await choose([{ name: 'a', type: 'query', query: 'label_values(up{, a)' }]))[0]?.error).toMatch(
      /parse error/,
    ));
});

describe('time', () => {
  it('is that of Prometheus', async () =>
    expect([await readNowMs(ask), await readScrapeMs(ask)]).toEqual([nowMs, 90_000]));

  it('has fewer points in a long range, and a rate that covers each step', () => {
    const range = rangeAt('now-7d', 'now', nowMs) ?? scope.range;
    expect(fillQuery('$__interval $__rate_interval', { ...scope, range })).toBe('1800s 1815s');
  });

  it('refuses ranges that it does not understand', () =>
    expect([rangeAt('now/d', 'now', nowMs), rangeAt('now', 'now-1h', nowMs)]).toEqual([undefined, undefined]));
});

describe('a panel', () => {
  it('shows the other queries if one fails', async () => {
    const { lines, errors } = await loadPanel(
      parsePanel({ targets: [{ expr: 'sum(' }, { expr: '1', instant: true }] }),
      scope,
    );
    expect([lines.map(({ name }) => name), errors]).toEqual([['1'], [expect.stringContaining('parse error')]]);
  });

  it('stacks lines, and leaves gaps open', async () => {
    const panel = parsePanel({
      interval: '2m',
      targets: [{ expr: 'vector(1)' }, { expr: `vector(time()) * 0 + 2 and vector(time()) != ${nowMs / 1000 - 120}` }],
      fieldConfig: { defaults: { custom: { stacking: { mode: 'normal' } } } },
    });
    const data = await loadPanel(panel, scope);
    expect(alignLines(data, data.lines).heights).toEqual([
      [1, 1, 1, 1],
      [3, 3, null, 3],
    ]);
  });

  it('joins queries into one table, with the names, order and units of its columns', async () => {
    const panel = parsePanel({
      type: 'table',
      targets: [
        { refId: 'A', expr: 'http_requests_total', instant: true },
        { refId: 'B', expr: rate('namespace="shop"'), instant: true },
      ],
      transformations: [
        { id: 'merge' },
        {
          id: 'organize',
          options: {
            excludeByName: { namespace: true },
            indexByName: { pod: 0, 'Value #B': 1 },
            renameByName: { 'Value #B': 'Rate' },
          },
        },
      ],
      fieldConfig: {
        overrides: [{ matcher: { id: 'byName', options: 'Rate' }, properties: [{ id: 'unit', value: 'reqps' }] }],
      },
    });
    const { columns, rows } = tableOf(panel, (await loadPanel(panel, scope)).lines);
    expect([columns.map(({ name }) => name), ...rows.map((row) => row.map(({ text }) => text))]).toEqual([
      ['pod', 'Rate', 'Value #A'],
      ['blog-1', '–', '2400'],
      ['web-1', '1 req/s', '600'],
      ['web.2', '2 req/s', '1200'],
    ]);
  });

  it('takes the colour of a value from its thresholds, and its text from its mappings', () => {
    const thresholds = {
      mode: 'percentage',
      steps: [
        { color: 'green', value: null },
        { color: 'red', value: 80 },
      ],
    };
    const mappings = [{ type: 'value', options: { 0: { text: 'Idle' } } }];
    const { look } = parsePanel({ fieldConfig: { defaults: { max: 10, thresholds, mappings } } });
    expect([0, 7.9, 8].map((value) => Object.values(show(value, look)).join())).toEqual([
      'Idle,green',
      '7.9,green',
      '8,red',
    ]);
  });

  it.each([
    [1536, 'bytes', '1.5 KiB'],
    [2048, 'mbytes', '2 GiB'],
    [0, 'bytes', '0 B'],
    [0.0475, 's', '47.5 ms'],
    [0, 's', '0 s'],
    [90_000, 'ms', '1.5 min'],
    [0.3333, 'percentunit', '33.3%'],
    [0.0004, 'percentunit', '0.04%'],
    [-12_345, 'short', '-12.3 K'],
    [12_345.6, '', '12346'],
    [3, 'pods', '3 pods'],
    [Number.POSITIVE_INFINITY, 's', '∞'],
  ])('writes %d %s as %s', (value, unit, text) => expect(formatValue(value, unit)).toBe(text));
});
