import { addTo } from '../../../base/index.ts';
import { type Engine, QueryError, type ResultSeries, instantQuery, majorOf, parseQuery } from '../promql/index.ts';
import { identify, type Labels, nameLabel, type SeriesId, stale, type Storage, type Work } from '../storage/index.ts';
import { alertSamples, nextAlerts } from './alerts.ts';
import type { GroupState, Rule, RuleGroup, RuleState } from './types.ts';

/** A shorter interval would keep the cluster's process busy. */
const intervalMsMin = 1000;
/** The memory for the alerts and the series' labels of all rules. */
const bytesMax = 32 * 1024 ** 2;

interface RulesOptions {
  readonly storage: Storage;
  /** The version of the image, such as 3.5.0. */
  readonly version: string;
  /** Measures how long an evaluation takes. */
  elapsedMs(): number;
  /** Called when a rule fails, for the log. */
  onError?(group: RuleGroup, rule: Rule, message: string): void;
}

/** The settings of the configuration file that concern rules. */
interface RuleSettings {
  readonly evaluationIntervalMs: number;
  readonly externalLabels: Labels;
}

/** The loaded rules with their alerts. It has no timer: the program calls `evaluateDue` at `nextDueMs`. */
export class Rules {
  groups: readonly GroupState[] = [];
  private readonly options: RulesOptions;
  private settings: RuleSettings = { evaluationIntervalMs: 60_000, externalLabels: new Map() };
  /** Rules that a reload has removed. Their series end at the next evaluation. */
  private removed: RuleState[] = [];

  constructor(options: RulesOptions) {
    this.options = options;
  }

  /** Replaces all groups. A rule that stays keeps its alerts. */
  load(groups: readonly RuleGroup[], settings: RuleSettings, nowMs: number): void {
    const old = new Map<string, RuleState[]>();
    for (const { group, rules } of this.groups) for (const state of rules) addTo(old, keyOf(group, state.rule), state);
    this.settings = settings;
    this.groups = groups.map((group) => ({
      group,
      intervalMs: Math.max(group.intervalMs ?? settings.evaluationIntervalMs, intervalMsMin),
      dueMs: Math.floor(nowMs),
      rules: group.rules.map((rule) => ({
        ...(old.get(keyOf(group, rule))?.shift() ?? { alerts: new Map(), written: new Map(), sizeBytes: 0 }),
        rule,
      })),
    }));
    this.removed.push(...[...old.values()].flat().filter(({ written }) => written.size > 0));
  }

  /** When the next group is due. Infinity: there are no groups. */
  nextDueMs(): number {
    if (this.removed.length > 0) return 0;
    return this.groups.reduce((earliestMs, { dueMs }) => Math.min(earliestMs, dueMs), Infinity);
  }

  /** Evaluates each group that is due, once. Call neither it nor `load` before the work has ended. */
  *evaluateDue(nowMs: number): Work<void> {
    const { elapsedMs } = this.options;
    const { groups } = this;
    // A new rule may write the same series, so the old ones end just before it.
    const endMs = groups.reduce((earliestMs, { dueMs }) => Math.min(earliestMs, dueMs), nowMs) - 1;
    for (const state of this.removed.splice(0)) yield* this.write(state, new Map(), endMs);
    for (const state of groups) {
      if (state.dueMs > nowMs) continue;
      // Evaluations that were missed are skipped. The others keep their exact distance, so `for` is exact too.
      const atMs = state.dueMs + Math.floor((nowMs - state.dueMs) / state.intervalMs) * state.intervalMs;
      state.dueMs = atMs + state.intervalMs;
      const groupStartMs = elapsedMs();
      for (const ruleState of state.rules) {
        const startMs = elapsedMs();
        ruleState.error = yield* this.tryRule(state.group, ruleState, atMs);
        ruleState.last = { atMs, tookMs: elapsedMs() - startMs };
      }
      state.last = { atMs, tookMs: elapsedMs() - groupStartMs };
    }
  }

  private *tryRule(group: RuleGroup, state: RuleState, nowMs: number): Work<string | undefined> {
    try {
      yield* this.evaluate(group, state, nowMs);
      return undefined;
    } catch (error) {
      if (!(error instanceof QueryError)) throw error;
      this.options.onError?.(group, state.rule, error.message);
      return error.message;
    }
  }

  private *evaluate(group: RuleGroup, state: RuleState, nowMs: number): Work<void> {
    const { rule } = state;
    const timeMs = nowMs - group.queryOffsetMs;
    const query = (text: string) => this.query(text, timeMs);
    const series = yield* query(rule.query);
    let roomBytes = bytesMax + state.sizeBytes;
    for (const { rules } of this.groups) for (const other of rules) roomBytes -= other.sizeBytes;
    let sizeBytes = 0;
    const hold = (text: string): void => {
      sizeBytes += 200 + 2 * text.length;
      if (sizeBytes > roomBytes)
        fail("the rules have more alerts and series than the lab's Prometheus can keep: add sum by (…)");
    };
    const samples = new Map<string, [SeriesId, number]>();
    const add = (sample: [SeriesId, number]): void => {
      if (samples.has(sample[0].key)) fail('vector contains metrics with the same labelset after applying rule labels');
      hold(sample[0].key);
      samples.set(sample[0].key, sample);
    };
    const isAlerting = rule.kind === 'alerting';
    const { externalLabels } = this.settings;
    const alerts = yield* nextAlerts(
      { rule, nowMs, externalLabels, hold, query },
      state.alerts,
      isAlerting ? series : [],
    );
    for (const alert of alerts.values()) {
      alertSamples(alert).forEach(add);
      yield;
    }
    for (const { id, values } of isAlerting ? [] : series) {
      add([identify([...id.labels, [nameLabel, rule.name], ...rule.labels]), values[0] as number]);
      yield;
    }
    const count = isAlerting ? alerts.size : samples.size;
    const isOverLimit = group.limit > 0 && count > group.limit;
    state.alerts = isOverLimit ? new Map() : alerts;
    if (isOverLimit) fail(`exceeded limit of ${group.limit} with ${count} ${isAlerting ? 'alerts' : 'series'}`);
    state.sizeBytes = sizeBytes;
    yield* this.write(state, samples, timeMs);
  }

  private *query(text: string, timeMs: number): Work<readonly ResultSeries[]> {
    const { storage, version } = this.options;
    const engine: Engine = { storage, major: majorOf(version), subqueryStepMs: this.settings.evaluationIntervalMs };
    const result = yield* instantQuery(engine, yield* parseQuery(text, engine.major), timeMs);
    return result.type === 'vector' || result.type === 'scalar'
      ? result.series
      : fail('rule result is not a vector or scalar');
  }

  /** Stores a rule's samples, and ends the series that it wrote last time but not now. */
  private *write(state: RuleState, samples: ReadonlyMap<string, [SeriesId, number]>, timeMs: number): Work<void> {
    const { storage } = this.options;
    const written = new Map<string, SeriesId>();
    let limit: string | undefined;
    for (const [key, [id, value]] of samples) {
      const refusal = storage.append(id, timeMs, value);
      if (refusal?.kind === 'limit') limit = refusal.message;
      else written.set(key, id);
      yield;
    }
    for (const [key, id] of state.written) {
      if (!samples.has(key)) storage.append(id, timeMs, stale);
      yield;
    }
    state.written = written;
    if (limit !== undefined) fail(limit);
  }
}

/** A rule keeps its state over a reload if its group, its name and its labels stay. */
const keyOf = (group: RuleGroup, rule: Rule): string =>
  JSON.stringify([group.file, group.name, rule.kind, rule.name, identify(rule.labels).key]);

function fail(message: string): never {
  throw new QueryError('execution', message);
}
