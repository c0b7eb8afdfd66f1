import { scanFlags } from '../../formats/index.ts';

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
  for (const { word, dashes, name: written, attached: own, next, takeValue } of scanFlags(args)) {
    if (dashes !== '--' || written === '')
      return word.startsWith('-') ? `unknown short flag '${word.slice(0, 2)}'` : `unexpected ${word}`;
    const name = written.replace(/^no-/, '');
    const hasValueNext = own === undefined && next?.startsWith('-') === false;
    if (/^(true|false)$/.test(defaults.get(name) ?? '')) {
      const value = own ?? String(name === written);
      if (!/^(?:[01tf]|true|false)$/i.test(value)) return `invalid argument "${value}" for "--${written}" flag`;
      given.set(name, String(/^[1t]/i.test(value)));
    } else if (defaults.has(written)) {
      if (own === undefined && !hasValueNext) return `expected argument for flag '${word}'`;
      const value = takeValue() as string;
      given.set(name, given.has(name) && table.lists?.includes(name) !== false ? `${given.get(name)},${value}` : value);
    } else if (table.withoutEffect.test(name)) {
      withoutEffect.push(`--${written}`);
      if (hasValueNext) takeValue();
    } else return `unknown long flag '--${written}'`;
  }
  return { values: Object.fromEntries([...defaults, ...given]), withoutEffect };
}
