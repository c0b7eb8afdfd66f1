import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readRuleFile, Rules } from '../../../src/images/prometheus/rules/index.ts';
import { Storage, finishWork, identify, stale } from '../../../src/images/prometheus/storage/index.ts';
import { ourAnswer, sourcesOf, testdata } from './answers.ts';

type Texts = Record<string, string>;

/** The format of `promtool test rules`. */
interface RuleTest {
  external_labels: Texts;
  input_series: { series: string; values: string }[];
  promql_expr_test: { expr: string; eval_time: string; exp_samples: { labels: string; value: number }[] }[];
  alert_rule_test: {
    alertname: string;
    eval_time: string;
    exp_alerts: { exp_labels: Texts; exp_annotations?: Texts }[];
  }[];
}

const version = '2.42.0';
const minuteMs = 60_000;
const read = (name: string): string => readFileSync(testdata(name), 'utf8').replaceAll('\r\n', '\n');

function labelsOf(text: string): Texts {
  const name = /^[\w:]+/.exec(text)?.[0];
  const pairs = [...text.matchAll(/(\w+)="(.*?)"/g)].map(([, key, value]) => [key, value]);
  return Object.fromEntries(name === undefined ? pairs : [['__name__', name], ...pairs]);
}

function lab(externalLabels: Texts = {}) {
  const storage = new Storage();
  const errors: string[] = [];
  const rules = new Rules({
    storage,
    version,
    elapsedMs: () => 0,
    onError: (_, __, message) => errors.push(message),
  });
  const sources = sourcesOf(storage, version, { rules });
  const data = async (request: string) =>
    ((await ourAnswer(sources, request))[1] as { data: { result: unknown[] } }).data;
  return {
    storage,
    rules,
    errors,
    data,
    query: async (text: string, minute: number) =>
      (await data(`query?time=${minute * 60}&query=${encodeURIComponent(text)}`)).result,
    evaluate: (minute: number) => finishWork(rules.evaluateDue(minute * minuteMs)),
    load(text: string, minute = 0) {
      const file = finishWork(readRuleFile('rules.yml', text, version));
      expect(file.errors).toEqual([]);
      const settings = { evaluationIntervalMs: minuteMs, externalLabels: new Map(Object.entries(externalLabels)) };
      rules.load(file.groups, settings, minute * minuteMs);
    },
  };
}

describe('rules', () => {
  it.each([
    ['{{ printf "size{disk=%q}" $labels.disk | query | first | value }}', /^7$/],
    ['{{ range query "sort(size)" | sortByLabel "disk" }}{{ label "disk" . }}={{ .Value }} {{ end }}', /^a=7 b=3 $/],
    ['{{ with query "nothing" }}some{{ else }}none{{ end }}', /^none$/],
    ['{{ query "nothing" | first }}', /error calling first: first\(\) called on vector with no elements>$/],
    ['{{ query "sum(" }}', /error calling query: .*parse error/],
    [[1, 2, 3, 4, 5, 6].map((number) => `{{ query "${number}" | len }}`).join(''), /at most 5 queries/],
  ])('run the queries of the template %s', (template, expected) => {
    const { storage, load, evaluate, rules } = lab();
    storage.append(identify(Object.entries(labelsOf('size{disk="a"}'))), 0, 7);
    storage.append(identify(Object.entries(labelsOf('size{disk="b"}'))), 0, 3);
    load(`groups: [{name: g, rules: [{alert: A, expr: size > 5, annotations: {says: '${template}'}}]}]`);
    evaluate(0);
    const [alert] = rules.groups[0]?.rules[0]?.alerts.values() ?? [];
    expect(alert?.annotations.get('says')).toMatch(expected);
  });

  it('pass the test file that the real promtool passes', async () => {
    const [test] = (parse(read('rules.test.yml')) as { tests: [RuleTest] }).tests;
    const { storage, rules, errors, load, evaluate, query } = lab(test.external_labels);
    for (const { series, values } of test.input_series)
      for (const [minute, value] of values.split(' ').entries())
        if (value !== '_')
          storage.append(
            identify(Object.entries(labelsOf(series))),
            minute * minuteMs,
            value === stale ? stale : Number(value),
          );
    load(read('rules.yml'));
    for (let minute = 0; minute <= 10; minute++) {
      evaluate(minute);
      for (const { alertname, exp_alerts } of test.alert_rule_test.filter((one) => one.eval_time === `${minute}m`)) {
        const state = rules.groups.flatMap((group) => group.rules).find(({ rule }) => rule.name === alertname);
        const firing = [...(state?.alerts.values() ?? [])].filter((alert) => alert.state === 'firing');
        expect(
          firing.map(({ id, annotations }) => [Object.fromEntries(id.labels), Object.fromEntries(annotations)]),
          `${alertname} at ${minute}m`,
        ).toEqual(exp_alerts.map((alert) => [{ alertname, ...alert.exp_labels }, alert.exp_annotations ?? {}]));
      }
    }
    for (const { expr, eval_time, exp_samples } of test.promql_expr_test) {
      const minute = Number.parseInt(eval_time, 10);
      const expected = exp_samples.map(({ labels, value }) => ({
        metric: labelsOf(labels),
        value: [minute * 60, String(value)],
      }));
      expect(new Set(await query(expr, minute)), expr).toEqual(new Set(expected));
    }
    expect(errors).toEqual([]);
  });

  it('are refused with the words of the real promtool', () => {
    const files = read('wrong-rules.txt').split('---\n');
    const errors = files.map((text) => finishWork(readRuleFile('rules.yml', text, version)).errors.join('\n'));
    // The real one names two places if two fields clash, and 0:0 for a missing field. It also says some errors twice.
    const recorded = read('wrong-rules.out').replace(/ 0:0:|(?<=\d:) \d+:\d+:|.*\n.*yaml\.Node\n/g, '');
    expect(`${errors.join('\n---\n')}\n`).toBe(recorded);
  });

  it('keep their alerts over a reload, and end the series of a rule that is gone', async () => {
    const { load, evaluate, query, rules } = lab();
    const alert = '{alert: A, expr: vector(1), for: 2m}';
    load(`groups: [{name: g, rules: [${alert}, {record: b, expr: 1}]}]`);
    evaluate(0);
    load(`groups: [{name: g, rules: [${alert}]}]`, 2);
    evaluate(2);
    expect(await query('count({alertstate="firing"})', 2)).toEqual([{ metric: {}, value: [120, '1'] }]);
    expect([(await query('b', 1)).length, (await query('b', 2)).length]).toEqual([1, 0]);
    load('', 3);
    expect(rules.nextDueMs()).toBeLessThanOrEqual(3 * minuteMs);
    evaluate(3);
    expect([await query('ALERTS', 3), rules.nextDueMs()]).toEqual([[], Infinity]);
  });

  it('skip the evaluations that were missed, and run at most once a second', async () => {
    const { load, evaluate, query, rules } = lab();
    load('groups: [{name: g, interval: 1ms, rules: [{record: a, expr: 1}]}]');
    evaluate(1e6);
    expect(await query('count_over_time(a[10y])', 1e6)).toEqual([{ metric: {}, value: [6e7, '1'] }]);
    expect(rules.nextDueMs()).toBe(1e6 * minuteMs + 1000);
  });

  it('stop a template that takes too long, and say so in its text', async () => {
    const { load, evaluate, rules } = lab();
    const annotations = `{a: '{{ range 1000 }}{{ end }}', b: '{{ reReplaceAll "a(.*b)?" "" "${'a'.repeat(2000)}" }}'}`;
    load(`groups: [{name: g, rules: [{alert: A, expr: vector(1), annotations: ${annotations}}]}]`);
    evaluate(0);
    const [alert] = rules.groups[0]?.rules[0]?.alerts.values() ?? [];
    expect([...(alert?.annotations.values() ?? [])].map((text) => text.replace(/.*: /, ''))).toEqual([
      'exceeded maximum number of steps (500)>',
      "patterns take too long for the lab's Prometheus>",
    ]);
  });

  it('show their alerts and errors in the API', async () => {
    const { load, evaluate, data, errors } = lab();
    const two = 'vector(1) or label_replace(vector(2), "a", "b", "", "")';
    load(`groups:
- name: g
  limit: 1
  rules:
  - {alert: A, expr: vector(0.5), for: 1m, annotations: {is: '{{ $value }}'}}
  - {record: many, expr: '${two}'}
  - {record: same, expr: '${two}', labels: {a: c}}`);
    evaluate(0);
    expect(errors).toEqual([
      'exceeded limit of 1 with 2 series',
      'vector contains metrics with the same labelset after applying rule labels',
    ]);
    const activeAt = '1970-01-01T00:00:00.000Z';
    const alerts = [
      { labels: { alertname: 'A' }, annotations: { is: '0.5' }, state: 'pending', activeAt, value: '5e-01' },
    ];
    expect(await data('alerts')).toEqual({ alerts });
    const evaluation = { evaluationTime: 0, lastEvaluation: activeAt };
    const rule = {
      state: 'pending',
      name: 'A',
      query: 'vector(0.5)',
      duration: 60,
      keepFiringFor: 0,
      labels: {},
      annotations: { is: '{{ $value }}' },
      alerts,
      health: 'ok',
      type: 'alerting',
      ...evaluation,
    };
    expect(await data('rules?type=alert')).toEqual({
      groups: [{ name: 'g', file: 'rules.yml', interval: 60, limit: 1, rules: [rule], ...evaluation }],
    });
    expect(await data('rules?type=record')).toMatchObject({
      groups: [{ rules: errors.map((lastError) => ({ health: 'err', lastError })) }],
    });
  });
});
