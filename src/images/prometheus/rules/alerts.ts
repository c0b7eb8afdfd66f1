import { QueryError, type ResultSeries } from '../promql/index.ts';
import { type Labels, type SeriesId, type Work, identify, nameLabel } from '../storage/index.ts';
import { type AlertTemplate, type TemplateData, parseTemplate } from './alert-text.ts';
import type { Alert, Rule } from './types.ts';

/** What one evaluation of an alerting rule knows. */
export interface AlertRound {
  readonly rule: Rule;
  readonly nowMs: number;
  readonly externalLabels: Labels;
  readonly query: TemplateData['query'];
  /** Counts the memory of a text. Throws QueryError if there is too much. */
  hold(text: string): void;
}

type Texts = readonly (readonly [name: string, template: AlertTemplate])[];

/** The alerts of a rule after its query gave these series. Prometheus: AlertingRule.Eval. */
export function* nextAlerts(
  round: AlertRound,
  before: ReadonlyMap<string, Alert>,
  series: readonly ResultSeries[],
): Work<Map<string, Alert>> {
  const { rule, nowMs, externalLabels } = round;
  const labelTexts = series.length > 0 ? yield* parseAll(rule, rule.labels) : [];
  const annotationTexts = series.length > 0 ? yield* parseAll(rule, rule.annotations) : [];
  const alerts = new Map<string, Alert>();
  for (const found of series) {
    const { labels } = found.id;
    const [value = 0] = found.values;
    const data = { labels, externalLabels, value, query: round.query };
    const own = yield* expandAll(round, labelTexts, data);
    const id = identify([...labels, [nameLabel, ''], ...own, ['alertname', rule.name]]);
    if (alerts.has(id.key))
      throw new QueryError('execution', 'vector contains metrics with the same labelset after applying alert labels');
    const annotations = yield* expandAll(round, annotationTexts, data);
    const activeAtMs = before.get(id.key)?.activeAtMs ?? nowMs;
    const state = nowMs - activeAtMs >= rule.forMs ? 'firing' : 'pending';
    round.hold(id.key);
    alerts.set(id.key, { id, annotations, value, state, activeAtMs, keepFiringSinceMs: undefined });
    yield;
  }
  for (const [key, alert] of before) {
    const keepFiringSinceMs = alert.keepFiringSinceMs ?? nowMs;
    if (alerts.has(key) || alert.state !== 'firing' || nowMs - keepFiringSinceMs >= rule.keepFiringForMs) continue;
    for (const text of [key, ...alert.annotations.values()]) round.hold(text);
    alerts.set(key, { ...alert, keepFiringSinceMs });
    yield;
  }
  return alerts;
}

/** The samples that show an alert in queries. */
export function alertSamples({ id, state, activeAtMs }: Alert): [SeriesId, number][] {
  return [
    [identify([...id.labels, [nameLabel, 'ALERTS'], ['alertstate', state]]), 1],
    [identify([...id.labels, [nameLabel, 'ALERTS_FOR_STATE']]), Math.floor(activeAtMs / 1000)],
  ];
}

function* parseAll(rule: Rule, texts: Labels): Work<Texts> {
  const parsed: Texts[number][] = [];
  for (const [name, text] of texts) {
    parsed.push([name, parseTemplate(rule.name, text)]);
    yield;
  }
  return parsed;
}

function* expandAll(round: AlertRound, texts: Texts, data: TemplateData): Work<Labels> {
  const expanded = new Map<string, string>();
  for (const [name, template] of texts) {
    const text = typeof template === 'string' ? template : yield* template(data);
    round.hold(text);
    expanded.set(name, text);
    yield;
  }
  return expanded;
}
