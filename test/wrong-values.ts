/** For the tests of all tools: valid files in which one value is replaced, and the real tools' verdicts on them. */
import { readFileSync, writeFileSync } from 'node:fs';

const replacements = { null: null, string: 'text', number: 7, list: ['text'], map: { key: 'text' } } as const;

export interface Mutant {
  /** Such as `services.web.ports.0`. */
  readonly path: string;
  readonly kind: string;
  readonly document: unknown;
}

/** The document with each of its values, at every depth, replaced by each kind of value. */
export function* mutantsOf(value: unknown, path = '', rebuild = (inner: unknown) => inner): Generator<Mutant> {
  for (const [kind, other] of Object.entries(replacements)) yield { path: path || '.', kind, document: rebuild(other) };
  if (typeof value !== 'object' || value === null) return;
  for (const [key, inner] of Object.entries(value))
    yield* mutantsOf(inner, path === '' ? key : `${path}.${key}`, (other) =>
      rebuild(Array.isArray(value) ? value.with(Number(key), other) : { ...value, [key]: other }),
    );
}

/** What JavaScript writes when code meets a value of a kind that it does not expect. */
export const javaScriptError =
  /TypeError|Cannot (read|convert|destructure|use|create|set) |is not (a function|iterable)|\[object |\bundefined\b(?! (service|network|volume|secret|config))|\bNaN\b/;

/**
 * Tells if the real tool accepts a mutant. The file has a line for each path, with the kinds that are accepted there.
 * With `ask`, which runs the real tool, the file is recorded again.
 */
export function realVerdicts(
  file: string,
  mutants: readonly Mutant[],
  ask?: (document: unknown) => boolean,
): (mutant: Mutant) => boolean {
  if (ask !== undefined) {
    const lines = new Map(mutants.map(({ path }) => [path, `${path}:`]));
    for (const { path, kind, document } of mutants) if (ask(document)) lines.set(path, `${lines.get(path)} ${kind}`);
    writeFileSync(file, `${[...lines.values()].join('\n')}\n`);
  }
  const rows = readFileSync(file, 'utf8')
    .split('\n')
    .map((line) => line.split(' '));
  const accepted = new Map(rows.map(([path, ...kinds]) => [path, kinds]));
  return ({ path, kind }) => {
    const kinds = accepted.get(`${path}:`);
    if (kinds === undefined) throw new Error(`${file} has no verdict for ${path}. Record it again.`);
    return kinds.includes(kind);
  };
}
