import { messageOf } from '../base/index.ts';
import { ConnectError } from '../etcd/wire/index.ts';
import { flag, type Flags, type FlagValues, type Machine } from '../kubectl/index.ts';
import type { Connection } from './connection.ts';

/** etcdctl's exit codes. */
const exitCodes = {
  error: 1,
  badConnection: 2,
  invalidInput: 3,
  badFeature: 4,
  interrupted: 5,
  badArguments: 128,
} as const;

/** Ends the command. A message is printed after "Error: ", and the hint below it. Hints are ours. */
export class EtcdctlExit extends Error {
  readonly exitCode: number;
  readonly hint: string;
  constructor(kind: keyof typeof exitCodes, message: string, hint = '') {
    super(message);
    this.hint = hint;
    this.exitCode = exitCodes[kind];
  }
}

/** The flags of every command. Each can also be set by a variable: --dial-timeout by ETCDCTL_DIAL_TIMEOUT. */
export const globalFlags = {
  cacert: flag.text('file with the certificate of the authority that has signed the server'),
  cert: flag.text('file with your certificate'),
  'command-timeout': flag.duration('how long a short command may take', { default: 5000 }),
  'dial-timeout': flag.duration('has no effect: --command-timeout includes the time to connect', { default: 2000 }),
  endpoints: flag.list("addresses of the members, separated by commas (default: the lab's)"),
  help: flag.boolean('shows this help', { short: 'h' }),
  hex: flag.boolean('prints keys and values as hexadecimal numbers'),
  key: flag.text('file with your private key'),
  'write-out': flag.text('format of the output: simple, json or table', { short: 'w', default: 'simple' }),
};

export type GlobalValues = FlagValues<typeof globalFlags>;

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

export interface Command<F extends Flags = Flags> {
  /** What follows the command's name in the usage line. */
  readonly usage?: string;
  readonly summary: string;
  readonly flags?: F;
  run(call: Call<F>): Promise<void>;
}

/** Makes a command whose run knows the types of its flags. */
export function command<F extends Flags>(definition: Command<F>): Command {
  return definition as unknown as Command; // run is only ever called with the values of these flags
}

/** The error for wrong arguments. */
export const badArguments = (message: string, hint = '') => new EtcdctlExit('badArguments', message, hint);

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

/** The text of an error. For an answer of etcd, these are etcd's own words. */
export const problemOf = (error: unknown): string =>
  error instanceof ConnectError ? error.rawMessage : messageOf(error);

/** The error for something that only the real etcdctl has. */
export const lacking = (what: string) =>
  new EtcdctlExit(
    'badFeature',
    `Drydock's built-in etcdctl does not have ${what}`,
    'Install the real etcdctl. The terminal "Drydock" then uses it for the lab. Elsewhere, see: drydock etcd-env',
  );
