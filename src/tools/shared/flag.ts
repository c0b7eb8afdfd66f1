/** One flag of a command: its kind decides the type of its value. Kubernetes: spf13/pflag. */
export interface Flag<T = unknown> {
  readonly kind: FlagKind;
  /** One letter. */
  readonly short?: string;
  readonly default: T;
  /** The value of the flag if the user gives none, as in `--dry-run`. Flags without this need a value. */
  readonly bare?: string;
  /** One line for `--help`. */
  readonly help: string;
  /** The flag works, but help does not list it. */
  readonly hidden?: true;
  /** What to use instead; printed when the flag is used. */
  readonly deprecated?: string;
  /** What a shell offers as its value when the user presses Tab. */
  readonly completes?: FlagCompletion;
  /** Set by noEffect and notSimulated. A command must use the value of every other flag that it declares. */
  readonly unused?: { readonly reason: string; readonly warns: boolean };
}

export type FlagKind = 'text' | 'boolean' | 'integer' | 'duration' | 'list' | 'texts';
export type FlagCompletion = 'namespace' | 'context' | 'cluster' | 'user' | 'container' | 'file' | 'output';

/** The flags of a command by their long names. */
export type Flags = Readonly<Record<string, Flag>>;

/** The values of flags, typed. */
export type FlagValues<F extends Flags> = { readonly [K in keyof F]: F[K]['default'] };

type Extras = Omit<Partial<Flag>, 'kind' | 'default' | 'help' | 'unused'>;

/** A flag with a text. */
export const text = (help: string, extras: Extras & { readonly default?: string } = {}): Flag<string> => ({
  ...extras,
  kind: 'text',
  default: extras.default ?? '',
  help,
});

/** A flag that is on or off. */
export const boolean = (help: string, extras: Extras & { readonly default?: boolean } = {}): Flag<boolean> => ({
  bare: 'true',
  ...extras,
  kind: 'boolean',
  default: extras.default ?? false,
  help,
});

/** A flag with a whole number. */
export const integer = (help: string, extras: Extras & { readonly default?: number } = {}): Flag<number> => ({
  ...extras,
  kind: 'integer',
  default: extras.default ?? 0,
  help,
});

/** A flag with a time span such as 30s or 1m30s; its value is in milliseconds. */
export const duration = (help: string, extras: Extras & { readonly default?: number } = {}): Flag<number> => ({
  ...extras,
  kind: 'duration',
  default: extras.default ?? 0,
  help,
});

/** A flag that can be repeated, and whose value is split at commas. Kubernetes: StringSlice. */
export const list = (help: string, extras: Extras = {}): Flag<readonly string[]> => ({
  ...extras,
  kind: 'list',
  default: [],
  help,
});

/** A flag that can be repeated; commas belong to the value. Kubernetes: StringArray. */
export const texts = (help: string, extras: Extras = {}): Flag<readonly string[]> => ({
  ...extras,
  kind: 'texts',
  default: [],
  help,
});

/** A function that destructures flags in its first parameter. */
export type FlagReader = (flags: never, ...rest: never[]) => unknown;

/** A reader with its first argument bound. An interface is resolved late, so a reader may name its own set of flags. */
interface BoundReader<Reader> extends Flag {
  readonly default: Reader extends (flags: never, ...rest: infer A) => infer T ? (...rest: A) => T : never;
}

type BoundReaders<R> = { readonly [K in keyof R]: BoundReader<R[K]> };

/**
 * Spread into a set of flags, names the functions that read them. Each function arrives among the flags' values, under
 * its own name and bound to them. So a command uses the whole set by destructuring and calling one value.
 */
export function readBy<R>(readers: R): BoundReaders<R> {
  // A symbol survives `...flags`, but help and the parser do not take it for a flag.
  return { [Symbol('readers')]: readers } as BoundReaders<R>;
}

/** All functions that `readBy` has added to a set of flags. */
export function readersOf(flags: Flags): Readonly<Record<string, FlagReader>> {
  return Object.assign({}, ...Object.getOwnPropertySymbols(flags).map((key) => Reflect.get(flags, key)));
}

/** Declares that the result is right with and without a flag. The flag's help string is the reason. */
export const noEffect = (flag: Flag): Flag => unused(flag, false);

/**
 * Declares that a command does its job, but without the effect that a flag asks for. The flag's help string is the
 * reason. Any value other than its default gets a warning, so the reason needs its Korean.
 */
export const notSimulated = (flag: Flag): Flag => unused(flag, true);

/** Gives several flags the same declaration. Whitespace separates their names. */
export const named = (names: string, flag: Flag): object =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, flag]));

/** Declares a whole group of flags as noEffect, for a command that does not need them. */
export const allWithoutEffect = (flags: Flags, reason: string): object =>
  Object.fromEntries(Object.entries(flags).map(([name, flag]) => [name, noEffect({ ...flag, help: reason })]));

const unused = (flag: Flag, warns: boolean): Flag => ({
  ...flag,
  help: `No effect: ${flag.help}`,
  unused: { reason: flag.help, warns },
});
