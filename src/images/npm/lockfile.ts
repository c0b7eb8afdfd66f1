/** What the lock files of yarn and pnpm have in common. */
import type { JsonObject } from '../../base/index.ts';
import { YamlError, readYamlStream } from '../../formats/index.ts';
import { NpmError, fieldsOf } from './npm-project.ts';

/** One version of a package. Its dependencies map the name that is imported to an id of the lock file. */
export interface LockedPackage {
  readonly name: string;
  readonly version: string;
  /** What was asked for, such as ms@^2. It shows if the package comes from git or a file. */
  readonly descriptor: string;
  readonly integrity: unknown;
  readonly dependencies: ReadonlyMap<string, string>;
  readonly optionalNames: ReadonlySet<string>;
  /** Undefined if the lock file does not record peer dependencies, as with Yarn 1. */
  readonly peerNames: readonly string[] | undefined;
}

/** A lock file, compared with its package.json. */
export interface Lockfile {
  /** By id. Several ids may share one object. */
  readonly packages: ReadonlyMap<string, LockedPackage>;
  /** The ids of the project's dependencies, by name. Those with another range in package.json are left out. */
  readonly direct: ReadonlyMap<string, string>;
  /** The names of the dependencies that make the lock file outdated. */
  readonly outdated: readonly string[];
  /** True if it was written with this entry of `resolutions` or `overrides`. */
  follows(key: string, range: string): boolean;
}

/** The fields of a package.json whose packages are installed. If a name is in several, the last one counts. */
const installedFields = ['devDependencies', 'dependencies', 'optionalDependencies'] as const;

/** The entries of all `installedFields` together. */
export function dependenciesOf(manifest: JsonObject): ReadonlyMap<string, unknown> {
  return new Map(installedFields.flatMap((field) => Object.entries(fieldsOf(manifest[field]))));
}

/** Replaces the ranges of a package.json, except where `rangeOf` returns undefined. */
export function withRanges(manifest: JsonObject, rangeOf: (name: string) => unknown): JsonObject {
  const changed = { ...manifest };
  for (const field of installedFields.filter((name) => name in manifest))
    changed[field] = Object.fromEntries(
      Object.entries(fieldsOf(manifest[field])).map(([name, range]) => [name, rangeOf(name) ?? range]),
    );
  return changed;
}

/** Parses the last document, because pnpm may lock its own version in a first one. Scalars stay strings. Throws NpmError. */
export function parseLockYaml(text: string, fileName: string): JsonObject {
  try {
    return fieldsOf([...readYamlStream(text, { version: 3, onPlain: (source) => source })].at(-1));
  } catch (error) {
    if (!(error instanceof YamlError)) throw error;
    throw new NpmError(`${fileName} is broken: ${error.message}`);
  }
}
