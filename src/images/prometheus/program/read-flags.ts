/** The flags of a program, by name. */
export interface FlagTable {
  /** Those that have an effect, with their defaults. A default of `true` or `false` makes a switch. */
  readonly defaults: Readonly<Record<string, string>>;
  /** Those that the real program has too, and the lab's accepts without effect. */
  readonly withoutEffect: RegExp;
  /** Those that collect their values when repeated. Of any other, the last value counts. Default: all. */
  readonly lists?: readonly string[];
}

export interface Flags {
  /** The values of a repeated flag are joined with commas. */
  readonly values: Readonly<Record<string, string>>;
  readonly withoutEffect: readonly string[];
}

/** Reads `--name=value`, `--name value`, `--switch` and `--no-switch`. Returns kingpin's error as a text. */
export function readFlags(args: readonly string[], table: FlagTable): Flags | string {
  const defaults = new Map(Object.entries({ help: 'false', version: 'false', ...table.defaults }));
  const given = new Map<string, string>();
  const withoutEffect: string[] = [];
  for (let index = 0; index < args.length; index++) {
    const word = args[index] as string;
    const [, written, own] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (written === undefined)
      return word.startsWith('-') ? `unknown short flag '${word.slice(0, 2)}'` : `unexpected ${word}`;
    const name = written.replace(/^no-/, '');
    const hasValueNext = own === undefined && args[index + 1]?.startsWith('-') === false;
    if (/^(true|false)$/.test(defaults.get(name) ?? '')) {
      const value = own ?? String(name === written);
      if (!/^(?:[01tf]|true|false)$/i.test(value)) return `invalid argument "${value}" for "--${written}" flag`;
      given.set(name, String(/^[1t]/i.test(value)));
    } else if (defaults.has(written)) {
      if (own === undefined && !hasValueNext) return `expected argument for flag '${word}'`;
      const value = own ?? (args[++index] as string);
      given.set(name, given.has(name) && table.lists?.includes(name) !== false ? `${given.get(name)},${value}` : value);
    } else if (table.withoutEffect.test(name)) {
      withoutEffect.push(`--${written}`);
      if (hasValueNext) index++;
    } else return `unknown long flag '--${written}'`;
  }
  return { values: Object.fromEntries([...defaults, ...given]), withoutEffect };
}
