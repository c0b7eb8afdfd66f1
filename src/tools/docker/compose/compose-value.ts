import { durationProblem, parseDuration, parseExactNumber, writeFloat } from '../../../formats/index.ts';
import { ownValue } from '../../../base/index.ts';
import { splitPair } from '../input/parse-flag-values.ts';
import { fieldOfError, withField } from '../../shared/index.ts';

/** A value of a Compose file has the wrong form. */
export class ComposeFormError extends Error {}

/** A mapping of YAML. */
export type Mapping = Readonly<Record<string, unknown>>;

/** Runs `read`, and adds the names of the files to a ComposeFormError. */
export async function validating<T>(files: readonly string[], read: () => T | Promise<T>): Promise<T> {
  try {
    return await read();
  } catch (error) {
    throw error instanceof ComposeFormError
      ? withField(fieldOfError(error), new Error(`validating ${files.join(', ')}: ${error.message}`))
      : error;
  }
}

/** Converts each value of a mapping. Leaves out the keys whose result is undefined. */
export function mapValues(mapping: Mapping, convert: (value: unknown, key: string) => unknown): Mapping {
  const entries = Object.entries(mapping).map(([key, value]) => [key, convert(value, key)]);
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

/** True for a mapping of YAML. */
export function isMapping(value: unknown): value is Mapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** A value of a Compose file with its place. Each way to read it checks its form. A missing value reads as empty. */
export class ComposeValue {
  readonly raw: unknown;
  /** For example services.web.ports. */
  readonly path: string;

  constructor(raw: unknown, path = '') {
    this.raw = raw ?? undefined;
    this.path = path;
  }

  at(key: string): ComposeValue {
    return new ComposeValue(ownValue(this.mapping(), key), this.path === '' ? key : `${this.path}.${key}`);
  }

  keys(): readonly string[] {
    return Object.keys(this.mapping()).filter((key) => this.mapping()[key] !== undefined);
  }

  items(): readonly ComposeValue[] {
    const items = this.raw ?? [];
    if (!Array.isArray(items)) throw this.wrong('must be a array');
    return items.map((item, index) => new ComposeValue(item, `${this.path}.${index}`));
  }

  /** A list, or one text that stands for a list of one. */
  oneOrMore(): readonly ComposeValue[] {
    return typeof this.raw === 'string' ? [this] : this.items();
  }

  text(): string | undefined {
    if (typeof this.raw === 'object') throw this.wrong('must be a string');
    if (typeof this.raw === 'number') return writeFloat(this.raw);
    return this.raw === undefined ? undefined : String(this.raw);
  }

  texts(): readonly string[] {
    return this.items().map((item) => item.text() ?? '');
  }

  isTrue(): boolean {
    return /^(true|y|yes|on)$/i.test(this.text() ?? '');
  }

  count(): number | undefined {
    if (!/^\d+$/.test(this.text() ?? '0')) throw this.wrong('must be a integer');
    return this.raw === undefined ? undefined : parseExactNumber(String(this.raw));
  }

  nanoseconds(): number | undefined {
    const text = this.text();
    if (text === undefined) return undefined;
    if (Number.isNaN(parseDuration(text))) throw this.wrong(durationProblem(text));
    return parseDuration(text) * 1e6;
  }

  /** A mapping, or a list of `name=value` or of names. */
  named(): readonly (readonly [string, ComposeValue])[] {
    if (!Array.isArray(this.raw)) return this.keys().map((key) => [key, this.at(key)]);
    return this.texts()
      .map(splitPair)
      .map(([name, value]) => [name, new ComposeValue(value, `${this.path}.${name}`)]);
  }

  /** The texts of `named`. A name without a value gets it from `otherwise`, or is left out. */
  pairs(otherwise: (name: string) => string | undefined = () => ''): Readonly<Record<string, string>> {
    return Object.fromEntries(
      this.named()
        .map(([name, value]) => [name, value.text() ?? otherwise(name)])
        .filter(([, text]) => text !== undefined),
    );
  }

  /** A command: a list of words, or a line with quotes as in a shell. */
  words(): readonly string[] | undefined {
    if (typeof this.raw !== 'string') return this.raw === undefined ? undefined : this.texts();
    const word = /(?:'[^']*'|"(?:[^"\\]|\\.)*"|\\.|[^ \t\r\n'"\\])+/gs;
    if (this.raw.replace(word, '').trim() !== '') throw this.wrong('invalid command line string');
    const unquoted = (_: string, single?: string, double?: string, escaped = '') =>
      single ?? double?.replace(/\\(.)/gs, '$1') ?? escaped;
    return (this.raw.match(word) ?? []).map((text) => text.replace(/'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)/gs, unquoted));
  }

  wrong(problem: string): Error {
    return new ComposeFormError(`${this.path} ${problem}`);
  }

  /** The entries of `extra_hosts`, each as `name=address`. */
  hosts(): readonly string[] {
    return this.named().flatMap(([key, value]) => {
      const [name, addresses] =
        value.raw === undefined
          ? key.split(/:(.*)/s)
          : [
              key,
              value
                .oneOrMore()
                .map((item) => item.text())
                .join(),
            ];
      if (addresses === undefined) throw new Error(`invalid additional host, missing IP: ${name}`);
      return addresses.split(',').map((address) => `${name}=${address}`);
    });
  }

  /** A copy of a mapping with some fields changed. Undefined removes a field. */
  with(changes: Mapping): Mapping {
    return mapValues({ ...this.mapping(), ...changes }, (value) => value);
  }

  /** A copy of a mapping with each value converted. Undefined removes an entry. */
  map(convert: (value: ComposeValue, key: string) => unknown): Mapping {
    return mapValues(this.mapping(), (_, key) => convert(this.at(key), key));
  }

  mapping(): Mapping {
    const fields = this.raw ?? {};
    if (!isMapping(fields)) throw this.wrong('must be a mapping');
    return fields;
  }
}
