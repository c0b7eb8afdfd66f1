import {
  type Command as TreeCommand,
  defineCommand,
  type Flags,
  type FlagValues,
  type Machine,
} from '../shared/index.ts';
import type { Connection } from './connection.ts';
import { badArguments } from './exit.ts';
import type { GlobalValues } from './global-flags.ts';

/** Keys and values are printed as the bytes that they are. */
export type Line = string | Uint8Array;
export type Lines = string | readonly Line[];

/** One use of a command. */
export interface Call<F extends Flags = Flags> {
  readonly machine: Machine;
  readonly flags: FlagValues<F> & GlobalValues;
  readonly args: readonly string[];
  readonly etcd: Connection;
  /** Writes one line or several to stdout. */
  print(lines: Lines): Promise<void>;
  /** Writes one line or several to stderr. */
  warn(lines: Lines): Promise<void>;
}

/** A command of etcdctl. */
export type Command<F extends Flags = Flags> = TreeCommand<Call<F>, F, GlobalValues>;

/** Makes a command whose run knows the types of its flags. */
export const command: <F extends Flags>(definition: Command<F>) => Command = defineCommand;

/** The only argument. Throws `problem` if there are more or fewer. */
export function onlyArgument(args: readonly string[], problem: string): string {
  if (args.length !== 1) throw badArguments(problem);
  return args[0] as string;
}

/** Reads a number of 64 bits. `fail` gets Go's words for what is wrong. Go: strconv.ParseInt, ParseUint. */
export function numberOf(text: string, kind: keyof typeof numberKinds, fail: (problem: string) => Error): bigint {
  const { parser, pattern, prefix, bits } = numberKinds[kind];
  const problem = (words: string) => fail(`strconv.${parser}: parsing ${JSON.stringify(text)}: ${words}`);
  if (!pattern.test(text)) throw problem('invalid syntax');
  const size = BigInt(prefix + text.replace(/^[+-]/, ''));
  if (size >> bits > 0n) throw problem('value out of range');
  return text.startsWith('-') ? -size : size;
}

const numberKinds = {
  decimal: { parser: 'ParseInt', pattern: /^[+-]?\d+$/, prefix: '', bits: 63n },
  lease: { parser: 'ParseInt', pattern: /^[+-]?[\da-f]+$/i, prefix: '0x', bits: 63n },
  member: { parser: 'ParseUint', pattern: /^[\da-f]+$/i, prefix: '0x', bits: 64n },
} as const;
