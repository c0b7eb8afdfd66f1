// A flag is implemented, warned of or refused. Each is declared as its line of the help: `-n --lines N`.
// A word without a dash names the value. In brackets, the value is optional and must be attached: `--color [WHEN]`.
// A spelling in parentheses works, but help and Tab leave it out, because the original does not have it.

/** One line of a command's help. */
export interface Option {
  /** As users type it: `-f`, `--force`. */
  readonly spellings: readonly string[];
  /** Those that help and Tab show. */
  readonly listed: readonly string[];
  /** `N`, `[WHEN]`, or undefined if it takes no value. */
  readonly placeholder: string | undefined;
  readonly help: string;
  /** Set by noEffect and notSimulated. */
  readonly unused?: 'silent' | 'warns';
}

/** One use of an option, or an operand if `option` is undefined. The value is '' if there is none. */
export interface Argument {
  readonly option: Option | undefined;
  readonly spelling: string;
  readonly value: string;
}

/** Some options, and the value that a command gets for them. */
export interface Flag<T = unknown> {
  readonly options: readonly Option[];
  read(line: readonly Argument[]): T;
  /** Set by `group`. */
  readonly group?: { readonly flags: Flags; combine(values: never): T };
}

/** Options that are accepted, but give the command no value. */
export interface UnusedFlag {
  readonly options: readonly Option[];
}

/** The flags of a command, by the names under which `run` gets their values. */
export type Flags = Readonly<Record<string, Flag | UnusedFlag>>;

/** The values of flags, typed. */
export type FlagValues<F extends Flags> = {
  readonly [K in keyof F as F[K] extends Flag ? K : never]: F[K] extends Flag<infer T> ? T : never;
};

/** One entry of `inOrder`. */
export interface FlagUse<Name extends string> {
  readonly name: Name;
  readonly value: string;
}

/** True if it is given. */
export const boolean = (syntax: string, help: string): Flag<boolean> => single(syntax, help, (all) => all.length > 0);

/** How often it is given, as in `-vv`. */
export const count = (syntax: string, help: string): Flag<number> => single(syntax, help, (all) => all.length);

/** Its last value. An optional value that is left out is ''. */
export const text = (syntax: string, help: string): Flag<string | undefined> =>
  single(syntax, help, (all) => all.at(-1));

/** All of its values. */
export const texts = (syntax: string, help: string): Flag<readonly string[]> => single(syntax, help, (all) => all);

/** The operands, for `inOrder`. */
export const operands: Flag<readonly string[]> = { options: [], read: (line) => valuesOfOption(undefined, line) };

/** Each use of these flags, in the order of the command line. */
export function inOrder<Name extends string>(flags: Readonly<Record<Name, Flag>>): Flag<readonly FlagUse<Name>[]> {
  const names = new Map<Option | undefined, Name>();
  for (const [name, flag] of Object.entries<Flag>(flags))
    for (const option of flag === operands ? [undefined] : flag.options) names.set(option, name as Name);
  return {
    options: optionsIn(flags),
    read: (line) =>
      line.flatMap(({ option, value }) => {
        const name = names.get(option);
        return name === undefined ? [] : [{ name, value }];
      }),
  };
}

/** Which of these flags came last, for flags that override each other. */
export function lastOf<Name extends string>(flags: Readonly<Record<Name, Flag>>): Flag<Name | undefined> {
  const { options, read } = inOrder(flags);
  return { options, read: (line) => read(line).at(-1)?.name };
}

/** True if one of these flags is given. */
export function anyOf(...flags: readonly Flag[]): Flag<boolean> {
  const options = flags.flatMap((flag) => flag.options);
  return { options, read: (line) => line.some(({ option }) => option !== undefined && options.includes(option)) };
}

/** Makes one value of several flags. Like `run`, `combine` destructures all of them, and may throw UsageError. */
export function group<F extends Flags, T>(flags: F, combine: (values: FlagValues<F>) => T): Flag<T> {
  return { options: optionsIn(flags), read: (line) => combine(readFlags(flags, line)), group: { flags, combine } };
}

/** Declares that the result is right with and without some options. Commas separate different options. */
export const noEffect = (syntax: string, reason: string): UnusedFlag => ({
  options: syntax.split(',').map((each) => ({ ...optionOf(each, reason), unused: 'silent' })),
});

/** Declares options that the lab lacks, and without which the result is still usable. Each gets a warning. */
export const notSimulated = (syntax: string): UnusedFlag => ({
  options: syntax.split(',').map((each) => ({ ...optionOf(each, ''), unused: 'warns' })),
});

/** The spellings on a command line that need a warning. */
export const notSimulatedIn = (line: readonly Argument[]): ReadonlySet<string> =>
  new Set(line.filter(({ option }) => option?.unused === 'warns').map(({ spelling }) => spelling));

/** Each option once, although several flags may share it. */
export const optionsIn = (flags: Flags): readonly Option[] => [
  ...new Set(Object.values(flags).flatMap(({ options }) => options)),
];

/** The values of flags on a command line. */
export function readFlags<F extends Flags>(flags: F, line: readonly Argument[]): FlagValues<F> {
  const values: Record<string, unknown> = {};
  for (const [name, flag] of Object.entries(flags)) if ('read' in flag) values[name] = flag.read(line);
  return values as FlagValues<F>;
}

function single<T>(syntax: string, help: string, choose: (values: readonly string[]) => T): Flag<T> {
  const option = optionOf(syntax, help);
  return { options: [option], read: (line) => choose(valuesOfOption(option, line)) };
}

function optionOf(syntax: string, help: string): Option {
  const words = syntax.trim().split(/\s+/);
  const placeholder = /^\(?-/.test(words.at(-1) ?? '') ? undefined : words.pop();
  const spellings = words.map((word) => (word.startsWith('(') ? word.slice(1, -1) : word));
  return { spellings, listed: words.filter((word) => !word.startsWith('(')), placeholder, help };
}

const valuesOfOption = (wanted: Option | undefined, line: readonly Argument[]): readonly string[] =>
  line.filter(({ option }) => option === wanted).map(({ value }) => value);
