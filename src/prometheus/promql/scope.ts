import { type SeriesId, type Storage, type Work, keepLabels, nameLabel } from '../storage/index.ts';
import { type Expression, type Grouping, QueryError } from './syntax/expression.ts';

/** One series of a result, with a place for each step. Where the series has no value, the array has a hole. */
export interface Row {
  readonly id: SeriesId;
  readonly values: (number | undefined)[];
}

/** The moments at which an expression is evaluated. An instant query has one. */
export interface Steps {
  readonly startMs: number;
  readonly stepMs: number;
  readonly count: number;
}

/** What the parts of one query share. */
export interface Query {
  readonly storage: Storage;
  /** The major version of Prometheus. */
  readonly major: number;
  /** The times of `@ start()` and `@ end()`. */
  readonly edgesMs: { readonly start: number; readonly end: number };
  /** The step of a subquery that names none. */
  readonly subqueryStepMs: number;
  readonly meter: Meter;
  /** Evaluates a scalar, which gives one row without labels, or an instant vector. */
  evaluate(expression: Expression, scope: Scope): Work<Row[]>;
}

/** A query and the steps of its present part. They differ from the query's own inside a subquery. */
export interface Scope extends Steps {
  readonly query: Query;
}

/** A unit of work is about what one step of one row costs: 10 to 20 ns. */
const unitsPerPart = 20_000;
/** Several seconds. Work is counted and not timed, because the lab's clock may run fast or stand still. */
const unitsMax = 400_000_000;
/** What the labels of a row cost, in units of work and in points. */
const rowUnits = 300;
const rowPoints = 50;
/** A point takes 8 bytes. Prometheus: --query.max-samples, which is 50 million. */
const pointsMax = 10_000_000;

/** Counts the work and the memory of a query. */
export class Meter {
  private units = 0;
  private pauseAt = unitsPerPart;
  private points = 0;

  /** Counts work. Returns true if it is time to yield. */
  spend(units: number): boolean {
    this.units += units;
    if (this.units < this.pauseAt) return false;
    if (this.units > unitsMax) throw new QueryError('timeout', 'query timed out in expression evaluation');
    this.pauseAt = this.units + unitsPerPart;
    return true;
  }

  /** Counts one pass over a row and its labels. */
  spendOn(row: Row): boolean {
    return this.spend(rowUnits + row.id.key.length + row.values.length);
  }

  /** Runs work that does not count itself. If it is one long job, all its parts after the first are full ones. */
  *count<T>(work: Work<T>, isOneJob = false): Work<T> {
    for (let part = work.next(), isFull = false; ; part = work.next(), isFull = isOneJob) {
      if (part.done === true) return part.value;
      this.spend(isFull ? unitsPerPart : unitsPerPart / 10);
      yield;
    }
  }

  /** Counts memory, which stays counted until the query ends. */
  hold(points: number): void {
    this.points += points;
    if (this.points > pointsMax) throw tooManySamples();
  }
}

/** The error of a query that needs too much memory. */
export function tooManySamples(): QueryError {
  return new QueryError('execution', 'query processing would load too many samples into memory in query execution');
}

export const noLabels: SeriesId = { labels: new Map(), key: '[]' };

export const timeAt = (steps: Steps, index: number): number => steps.startMs + index * steps.stepMs;

export const withoutName = (id: SeriesId): SeriesId => keepLabels(id, (name) => name !== nameLabel);

/** Makes a row without values. */
export function newRow(scope: Scope, id: SeriesId): Row {
  scope.query.meter.hold(scope.count + rowPoints + (id.key.length >> 3));
  return { id, values: new Array(scope.count) };
}

/** Makes a row from the value of each step. */
export function rowOf(scope: Scope, id: SeriesId, valueAt: (index: number) => number | undefined): Row {
  const row = newRow(scope, id);
  for (let index = 0; index < scope.count; index++) {
    const value = valueAt(index);
    if (value !== undefined) row.values[index] = value;
  }
  return row;
}

/** Changes the values of rows in place: each row belongs to one expression. Undefined removes a value. */
export function* changeValues(
  scope: Scope,
  rows: Row[],
  change: (value: number, index: number, row: Row) => number | undefined,
): Work<Row[]> {
  const kept: Row[] = [];
  for (const row of rows) {
    if (scope.query.meter.spendOn(row)) yield;
    const { values } = row;
    let isEmpty = true;
    for (let index = 0; index < values.length; index++) {
      const value = values[index];
      if (value === undefined) continue;
      const changed = change(value, index, row);
      if (changed === undefined) delete values[index];
      else values[index] = changed;
      isEmpty &&= changed === undefined;
    }
    if (!isEmpty) kept.push(row);
  }
  return kept;
}

/** Gives rows other labels. Rows that get equal labels become one, unless they have values at the same step. */
export function* relabel(scope: Scope, rows: readonly Row[], idOf: (id: SeriesId) => SeriesId): Work<Row[]> {
  const byKey = new Map<string, Row>();
  for (const row of rows) {
    if (scope.query.meter.spendOn(row)) yield;
    const id = idOf(row.id);
    const { values } = byKey.get(id.key) ?? row;
    byKey.set(id.key, { id, values });
    if (values === row.values) continue;
    row.values.forEach((value, index) => {
      if (values[index] !== undefined)
        throw new QueryError('execution', 'vector cannot contain metrics with the same labelset');
      values[index] = value;
    });
  }
  return [...byKey.values()];
}

/** Returns a function that reduces a series to the labels that count for `by`, `without`, `on` or `ignoring`. */
export function groupOf({ isKept, names }: Grouping): (id: SeriesId) => SeriesId {
  const listed = new Set(isKept ? names : [...names, nameLabel]);
  return (id) => keepLabels(id, (name) => listed.has(name) === isKept);
}

/** Rows that have the same labels of some kind. */
export interface Group {
  readonly id: SeriesId;
  readonly rows: Row[];
}

/** Groups rows. The map's keys are those of the groups' labels. */
export function* groupRows(
  scope: Scope,
  rows: readonly Row[],
  idOf: (id: SeriesId) => SeriesId,
): Work<Map<string, Group>> {
  const groups = new Map<string, Group>();
  for (const row of rows) {
    if (scope.query.meter.spendOn(row)) yield;
    const id = idOf(row.id);
    const group = groups.get(id.key);
    if (group === undefined) groups.set(id.key, { id, rows: [row] });
    else group.rows.push(row);
  }
  return groups;
}

/** Evaluates a scalar. It has a value at every step. */
export function* scalarOf(scope: Scope, expression: Expression): Work<readonly number[]> {
  const [row] = yield* scope.query.evaluate(expression, scope);
  return (row as Row).values as number[];
}

/** The text of an argument whose type is string. */
export const stringOf = (expression: Expression | undefined): string =>
  expression?.kind === 'string' ? expression.value : '';
