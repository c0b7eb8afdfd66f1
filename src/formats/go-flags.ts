/** One word of a Go program's command line. */
interface FlagWord {
  readonly word: string;
  /** Empty for an operand, which `-` alone is too. */
  readonly dashes: '' | '-' | '--';
  /** What stands between the dashes and `=`. Empty for an operand. */
  readonly name: string;
  /** What follows `=`. */
  readonly attached: string | undefined;
  readonly next: string | undefined;
  /** Returns the attached value. Without one, it consumes the next word. */
  takeValue(): string | undefined;
}

/** Splits the words of a command line. The caller knows which flags have a value, and takes it. */
export function* scanFlags(args: readonly string[]): Generator<FlagWord> {
  let index = 0;
  while (index < args.length) {
    const word = args[index++] as string;
    const [, dashes = '', name = '', attached] = /^(--|-(?!$))([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    const takeValue = (): string | undefined => attached ?? args[index++];
    yield { word, dashes: dashes as FlagWord['dashes'], name, attached, next: args[index], takeValue };
  }
}

/** Finds the last use of a flag, with one dash or two, for a caller that does not know the program's other flags. */
export function findLastFlag(args: readonly string[], name: string): Pick<FlagWord, 'attached' | 'next'> | undefined {
  return [...scanFlags(args)].findLast((flag) => flag.name === name);
}

interface FlagMistake {
  readonly problem: 'unknown' | 'missing' | 'invalid';
  readonly flag: string;
  readonly value?: string;
  /** The name of an unknown long flag, with dashes for underscores. */
  readonly unknownName?: string;
}

/** The arguments do not fit the flags. The message is upstream's, without its last line about `--help`. */
export class FlagError extends Error {
  /** For a program that has other messages than pflag. */
  readonly mistake: FlagMistake | undefined;

  constructor(message: string, mistake?: FlagMistake) {
    super(message);
    this.mistake = mistake;
  }
}

/** The flags that a program declares. */
interface FlagSet {
  /** `bare` is the value of a flag that needs none, such as `true`. */
  readonly flags: ReadonlyMap<string, { readonly short?: string | undefined; readonly bare?: string | undefined }>;
  /** True if the first operand ends the flags. */
  readonly flagsFirst?: boolean;
  /** Gets each flag in turn, by its long name. */
  set(name: string, value: string): void;
}

interface Operands {
  readonly operands: readonly string[];
  /** How many operands stand before `--`, if it is there. */
  readonly beforeDashes?: number;
}

/** Flags may stand anywhere, `-it` joins letters, and `--` ends the flags. Throws FlagError. Go: spf13/pflag. */
export function readPflags(args: readonly string[], flagSet: FlagSet): Operands {
  const operands: string[] = [];
  const words = scanFlags(args);
  const withRest = (): string[] => operands.concat(Array.from(words, ({ word }) => word));
  for (const each of words) {
    if (each.word === '--') return { operands: withRest(), beforeDashes: operands.length };
    if (each.dashes === '--') readLongFlag(each, flagSet);
    else if (each.dashes === '-') readShorthands(each, flagSet);
    else operands.push(each.word);
    if (flagSet.flagsFirst && operands.length > 0) return { operands: withRest() };
  }
  return { operands };
}

function readLongFlag({ word, name: typed, attached, takeValue }: FlagWord, { flags, set }: FlagSet): void {
  if (/^(-|$)/.test(typed)) throw new FlagError(`bad flag syntax: ${word}`, { problem: 'unknown', flag: word });
  const name = typed.replaceAll('_', '-');
  const flag = flags.get(name);
  if (flag === undefined)
    throw new FlagError(`unknown flag: --${typed}`, { problem: 'unknown', flag: typed, unknownName: name });
  const value = attached ?? flag.bare ?? takeValue();
  if (value === undefined) throw new FlagError(`flag needs an argument: ${word}`, { problem: 'missing', flag: name });
  set(name, value);
}

function readShorthands({ word, name: typed, takeValue }: FlagWord, { flags, set }: FlagSet): void {
  for (let letters = word.slice(1); letters !== ''; letters = letters.slice(1)) {
    const place = `'${letters[0]}' in -${letters}`;
    const [name, flag] = [...flags].findLast(([, { short }]) => short === letters[0]) ?? [];
    if (name === undefined)
      throw new FlagError(`unknown shorthand flag: ${place}`, { problem: 'unknown', flag: typed });
    const rest = letters.slice(1);
    const isAttached = rest.startsWith('=');
    const value = isAttached ? rest.slice(1) : (flag?.bare ?? (rest || takeValue()));
    if (value === undefined)
      throw new FlagError(`flag needs an argument: ${place}`, { problem: 'missing', flag: name });
    set(name, value);
    if (isAttached || flag?.bare === undefined) return;
  }
}
