import type { Labels, Storage, Work } from '../storage/index.ts';

/** One rule of a rule file. */
export interface Rule {
  readonly kind: 'recording' | 'alerting';
  readonly name: string;
  readonly query: string;
  readonly forMs: number;
  readonly keepFiringForMs: number;
  readonly labels: Labels;
  readonly annotations: Labels;
}

/** Rules that are evaluated one after the other. */
export interface RuleGroup {
  readonly name: string;
  readonly file: string;
  /** Undefined: the global evaluation_interval. */
  readonly intervalMs: number | undefined;
  readonly queryOffsetMs: number;
  /** The largest number of series or alerts of one rule. 0: no limit. */
  readonly limit: number;
  readonly rules: readonly Rule[];
}

/** What `readRuleFile(path, text)` returns. A file with errors must not be loaded. */
export interface RuleFile {
  readonly groups: readonly RuleGroup[];
  readonly errors: readonly string[];
}

/** What `createRules(options)` needs. */
export interface RulesOptions {
  readonly storage: Storage;
  /** The version of the image, such as 3.5.0. */
  readonly version: string;
  /** Measures how long an evaluation takes. */
  elapsedMs(): number;
  /** Called when a rule fails, for the log. */
  onError?(group: RuleGroup, rule: Rule, message: string): void;
}

/** The settings of the configuration file that concern rules. */
export interface RuleSettings {
  readonly evaluationIntervalMs: number;
  readonly externalLabels: Labels;
}

/** The loaded rules with their alerts. It has no timer: the program calls `evaluateDue` at `nextDueMs`. */
export interface Rules {
  /** Replaces all groups. A rule that stays keeps its alerts. */
  load(groups: readonly RuleGroup[], settings: RuleSettings, nowMs: number): void;
  /** When the next group is due. Infinity: there are no groups. */
  nextDueMs(): number;
  /** Evaluates each group that is due, once. Do not call it again before the work has ended. */
  evaluateDue(nowMs: number): Work<void>;
}
