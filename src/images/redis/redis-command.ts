import { serverText } from '../../base/index.ts';
import { matchesPattern } from '../../linux/shell/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import type { Keyspace } from './keyspace.ts';
import type { RedisSession } from './redis-session.ts';
import type { RedisState } from './redis-state.ts';
import { RedisError, type Reply } from './resp.ts';

/** One command of one client. */
export interface Call {
  readonly server: RedisState;
  readonly session: RedisSession;
  readonly keys: Keyspace;
  readonly nowMs: number;
  /** The name, in lower case. */
  readonly name: string;
  /** What replicas and the log on disk get. A command replaces it if its effect depends on time or chance. */
  repeatAs: string[];
}

/** `arity` counts the name too, and -n means at least n. A command that `adds` is refused if memory is full. */
export type RedisCommand = readonly [
  arity: number,
  effect: 'reads' | 'changes' | 'adds',
  run: (call: Call, ...args: string[]) => Reply | Work<Reply>,
];

/** Commands by their names. Names with the same command share a key, with spaces between them. */
export type RedisCommands = Readonly<Record<string, RedisCommand>>;

/** Refuses the command with ERR. */
export function refuse(reason = 'syntax error'): never {
  throw new RedisError(`ERR ${reason}`);
}

/** Refuses a command that the original has. */
export function refuseCommand(name: string): never {
  refuse(serverText("this lab's redis does not have the command '{0}'", name));
}

/** Reads an integer of 64 bits. */
export function toLong(text = '', reason = 'value is not an integer or out of range'): bigint {
  if (!/^(?:0|-?[1-9]\d{0,18})$/.test(text) || BigInt.asIntN(64, BigInt(text)) !== BigInt(text)) refuse(reason);
  return BigInt(text);
}

export const toInteger = (text: string | undefined): number => Number(toLong(text));

export const toCount = (text: string): number =>
  toInteger(text) < 0 ? refuse('value is out of range, must be positive') : Number(text);

export const addLongs = (a: bigint, b: bigint): bigint => toLong(`${a + b}`, 'increment or decrement would overflow');

/** Reads a number with a fraction, or infinity. */
export function toFloat(text: string, reason = 'value is not a valid float'): number {
  const value = Number(text.replace(/^([-+]?)inf$/i, '$1Infinity'));
  return text === '' || /\s/.test(text) || Number.isNaN(value) ? refuse(reason) : value;
}

/** Adds two numbers. Redis computes with more bits, so rounding errors must not show. */
export function addFloats(a: string, b: string): string {
  if ([a, b].every((text) => /^-?\d{1,19}$/.test(text))) return `${BigInt(a) + BigInt(b)}`;
  const sum = toFloat(a) + toFloat(b);
  return Number.isFinite(sum) ? `${Number(sum.toPrecision(15))}` : refuse('increment would produce NaN or Infinity');
}

/** Converts a first and a last index, which may count from the end, to the arguments of `slice`. */
export function toSlice(length: number, first: string, last: string): [number, number] {
  const index = (text: string) => toInteger(text) + (text.startsWith('-') ? length : 0);
  return [Math.max(0, index(first)), Math.max(0, index(last) + 1)];
}

/** Groups arguments in twos. */
export function toPairs({ name }: Pick<Call, 'name'>, words: readonly string[]): [string, string][] {
  if (words.length % 2 !== 0) refuse(`wrong number of arguments for '${name}' command`);
  return Array.from({ length: words.length / 2 }, (_, at) => words.slice(2 * at, 2 * at + 2) as [string, string]);
}

/** Like flatMap, but it can pause. */
export function* gather<T, R>(items: Iterable<T>, make: (item: T) => readonly R[]): Work<R[]> {
  const made: R[] = [];
  for (const item of items) {
    made.push(...make(item));
    yield;
  }
  return made;
}

/** The names that match a pattern. */
export function* matching(names: Iterable<string>, pattern: string): Work<string[]> {
  const found: string[] = [];
  for (const name of names) {
    if (yield* matchesPattern(pattern, name)) found.push(name);
    yield;
  }
  return found;
}
