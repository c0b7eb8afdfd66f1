import { literally, messageOf } from '../../base/index.ts';
import type { Variable } from './dashboard.ts';
import { type Ask, queryAt, readLabels, seriesText } from './prometheus.ts';
import { stepMsOf, type TimeRange, timeVariables } from './time-range.ts';

/** Grafana's value of the choice All. */
export const allChoice = '$__all';

/** A variable with what can be chosen, and what is. */
export interface Choice {
  readonly variable: Variable;
  readonly options: readonly string[];
  /** Some of the options, or only `allChoice`. */
  readonly chosen: readonly string[];
  /** Why there are no options. */
  readonly error?: string;
}

/** Everything that the queries of one refresh depend on. */
export interface Scope {
  readonly ask: Ask;
  readonly range: TimeRange;
  readonly scrapeMs: number;
  readonly choices: readonly Choice[];
}

const optionsMax = 1000;
/** Values may come from other variables, so a text could double with each of them. */
const textLengthMax = 60_000;
const reference = /\$(\w+)|\$\{(\w+)(?::(\w+))?\}|\[\[(\w+)(?::(\w+))?\]\]/g;

/**
 * Finds the options of each variable, in order, because one may use those before it. What the user has `wanted` stays
 * chosen while it is an option. Never rejects.
 */
export async function resolveVariables(
  variables: readonly Variable[],
  wanted: ReadonlyMap<string, readonly string[]>,
  scope: Omit<Scope, 'choices'>,
): Promise<readonly Choice[]> {
  const choices: Choice[] = [];
  for (const variable of variables) {
    const wish = wanted.get(variable.name) ?? variable.current;
    try {
      const options = (await optionsOf(variable, wish, { ...scope, choices })).slice(0, optionsMax);
      const kept = wish.filter((value) => options.includes(value));
      const first = variable.hasAll ? [allChoice] : options.slice(0, 1);
      choices.push({ variable, options, chosen: kept.length > 0 ? kept : first });
    } catch (error) {
      choices.push({ variable, options: [], chosen: variable.hasAll ? [allChoice] : [], error: messageOf(error) });
    }
  }
  return choices;
}

/** Puts the values of variables into a query: `$name`, `${name}`, `${name:format}`, `[[name]]`. Unknown names stay. */
export function fillQuery(
  text: string,
  { range, scrapeMs, choices }: Scope,
  stepMs = stepMsOf(range, scrapeMs),
): string {
  const own = timeVariables(range, stepMs, scrapeMs);
  return replace(text, (name, format) => {
    const choice = choices.find(({ variable }) => variable.name === name);
    return choice === undefined ? own.get(name) : inQuery(choice, format);
  });
}

/** Puts the values of variables into a title or a legend. `all` is the word for All. */
export function fillText(text: string, choices: readonly Choice[], all = 'All'): string {
  return replace(text, (name) =>
    choices
      .find(({ variable }) => variable.name === name)
      ?.chosen.map((value) => (value === allChoice ? all : value))
      .join(' + '),
  );
}

/** Reads `/pattern/flags`, or a pattern that has to match the whole text. Undefined if it is wrong. */
export function parseRegex(text: string): RegExp | undefined {
  const [, pattern = `^${text}$`, flags = ''] = /^\/(.*)\/([gimsy]*)$/s.exec(text) ?? [];
  try {
    return new RegExp(pattern, flags.replace(/[gy]/g, ''));
  } catch {
    return undefined;
  }
}

function replace(text: string, lookUp: (name: string, format: string | undefined) => string | undefined): string {
  let room = textLengthMax;
  return text.replace(reference, (whole, plain, braced, format, old, oldFormat) => {
    const value = lookUp(plain ?? braced ?? old, format ?? oldFormat) ?? whole;
    room -= value.length;
    return room < 0 ? whole : value;
  });
}

/** As Grafana's Prometheus data source does: a variable that can have several values is a pattern for `=~`. */
function inQuery({ variable, options, chosen }: Choice, format: string | undefined): string {
  const isAll = chosen.includes(allChoice);
  if (isAll && variable.allValue !== '') return variable.allValue;
  const values = isAll ? options : chosen;
  if (format === 'raw' || format === 'csv') return values.join(',');
  if (format === 'pipe') return values.join('|');
  const isPattern = format === 'regex' || variable.isMulti || variable.hasAll;
  if (!isPattern) return (values[0] ?? '').replaceAll('\\', '\\\\');
  const patterns = values.map((value) => literally(value).replace(/["\\]/g, '\\$&'));
  return patterns.length > 1 ? `(${patterns.join('|')})` : patterns.join('');
}

async function optionsOf(variable: Variable, wish: readonly string[], scope: Scope): Promise<readonly string[]> {
  const { type, query } = variable;
  if (type === 'constant') return [query];
  if (type === 'textbox') return [wish[0] ?? query];
  if (type !== 'query') return query.split(',').map((option) => option.replace(/^.* : /, '').trim());
  const found = await runQuery(fillQuery(query, scope).trim(), scope);
  const regex = variable.regex === '' ? /(?:)/ : parseRegex(fillQuery(variable.regex, scope));
  if (regex === undefined) throw new Error(`regex: ${variable.regex}`);
  const options = found.flatMap((text) => {
    const match = regex.exec(text);
    return match === null ? [] : (match.groups?.['value'] ?? match[1] ?? text);
  });
  return [...new Set(options)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
}

async function runQuery(query: string, { ask, range }: Scope): Promise<readonly string[]> {
  const [, name, inner = ''] = /^(\w+)\((.*)\)$/s.exec(query) ?? [];
  const comma = inner.lastIndexOf(',');
  if (name === 'label_values')
    return readLabels(ask, inner.slice(comma + 1).trim(), inner.slice(0, Math.max(0, comma)), range);
  if (name === 'label_names') return readLabels(ask, undefined, inner, range);
  if (name === 'metrics')
    return (await readLabels(ask, '__name__', '', range)).filter((metric) => new RegExp(inner).test(metric));
  const series = await queryAt(ask, name === 'query_result' ? inner : query, range.toMs);
  return series.map(({ labels, points }) => `${seriesText(labels)} ${points[0]?.[1]} ${range.toMs}`);
}
