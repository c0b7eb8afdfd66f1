import type { JsonObject } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { type LockedPackage, type Lockfile, dependenciesOf, parseLockYaml } from './lockfile.ts';
import { NpmError, fieldsOf } from './npm-project.ts';
import { splitPackage } from './registry-only.ts';

/** True for the format of Yarn 2 and later, which are called Berry. */
export const isBerryLock = (text: string): boolean => /^__metadata:/m.test(text);

/** Reads a yarn.lock of any version. Its ids are descriptors such as ms@^2.1.0. Throws NpmError. */
export function* readYarnLock(text: string, manifest: JsonObject): Work<Lockfile> {
  const isBerry = isBerryLock(text);
  const entries = isBerry ? Object.entries(parseLockYaml(text, 'yarn.lock')) : yield* parseClassic(text);
  const idOf = createIdLookup(entries, isBerry ? fieldsOf(manifest.resolutions) : {});
  const packages = new Map<string, LockedPackage>();
  let project: JsonObject = {};
  for (const [key, value] of entries) {
    if (key.includes('@workspace:.')) project = fieldsOf(value);
    // Berry's built-in patches only adapt packages to Plug'n'Play. The originals have entries too.
    else if (key !== '__metadata' && !key.includes('builtin<compat/')) {
      const ids = descriptorsOf(key);
      const locked = lockedPackageOf(ids[0] ?? '', fieldsOf(value), idOf);
      for (const id of ids) packages.set(id, locked);
    }
    yield;
  }
  const wanted = dependenciesOf(manifest);
  const recorded = dependenciesOf(project);
  const direct = new Map<string, string>();
  for (const [name, range] of wanted) if (packages.has(idOf(name, range))) direct.set(name, idOf(name, range));
  // Yarn 1 does not record the project's own dependencies, so it accepts a lock file with leftovers.
  const isCurrent = (name: string) =>
    direct.has(name) && (!isBerry || direct.get(name) === idOf(name, recorded.get(name)));
  const names = new Set([...wanted.keys(), ...recorded.keys()]);
  const follows = (path: string, range: string) => packages.has(`${resolvedName(path)}@${range}`);
  return { packages, direct, outdated: [...names].filter((name) => !isCurrent(name)), follows };
}

type Entries = readonly (readonly [key: string, value: unknown])[];
type IdLookup = (name: string, range: unknown) => string;

/** Berry lists a package that `resolutions` overrides only under its new range. */
function createIdLookup(entries: Entries, resolutions: JsonObject): IdLookup {
  const ids = new Set(entries.flatMap(([key]) => descriptorsOf(key)));
  const overridden = new Map(Object.entries(resolutions).map(([path, range]) => [resolvedName(path), range]));
  return (name, range) => {
    const id = withoutProtocol(`${name}@${range}`);
    return ids.has(id) || !overridden.has(name) ? id : withoutProtocol(`${name}@${overridden.get(name)}`);
  };
}

/** The package at the end of a key of `resolutions`. */
function resolvedName(path: string): string {
  const parts = path.split('/');
  return splitPackage(parts.slice(parts.at(-2)?.startsWith('@') ? -2 : -1).join('/'))[0];
}

function lockedPackageOf(id: string, entry: JsonObject, idOf: IdLookup): LockedPackage {
  const [alias, range] = splitPackage(id);
  const ids = [...dependenciesOf(entry)].map(([name, wanted]) => [name, idOf(name, wanted)] as const);
  const marked = Object.entries(fieldsOf(entry.dependenciesMeta)).filter(([, meta]) => fieldsOf(meta).optional);
  return {
    name: range.startsWith('npm:') ? splitPackage(range.slice(4))[0] : alias,
    version: String(entry.version),
    descriptor: id,
    integrity: entry.integrity,
    // Berry adds node-gyp for install scripts, which never run here.
    dependencies: new Map(ids.filter(([, dependency]) => dependency !== 'node-gyp@latest')),
    optionalNames: new Set([...Object.keys(fieldsOf(entry.optionalDependencies)), ...marked.map(([name]) => name)]),
    peerNames: 'resolution' in entry ? Object.keys(fieldsOf(entry.peerDependencies)) : undefined,
  };
}

function descriptorsOf(key: string): readonly string[] {
  return key.split(', ').map(withoutProtocol);
}

/** Berry writes ms@npm:^2 for ms@^2. An alias such as old@npm:ms@1 stays. */
function withoutProtocol(descriptor: string): string {
  return descriptor.replace(/@npm:(?=[^@]*$)/, '@');
}

/** Yarn 1 has a format of its own: `key:` opens an indented block, and `key value` is a field. */
function* parseClassic(text: string): Work<Entries> {
  const top: Record<string, unknown> = Object.create(null);
  const blocks = [top];
  for (const [index, line] of text.split('\n').entries()) {
    const content = line.trim().replaceAll('"', '');
    if (content === '' || content.startsWith('#')) continue;
    const depth = line.search(/[^ ]/) / 2;
    const block = blocks[depth];
    const space = content.indexOf(' ');
    if (block !== undefined && content.endsWith(':')) {
      const inner: Record<string, unknown> = Object.create(null);
      block[content.slice(0, -1)] = inner;
      blocks.splice(depth + 1, blocks.length, inner);
    } else if (block !== undefined && depth > 0 && space > 0) block[content.slice(0, space)] = content.slice(space + 1);
    else throw new NpmError(`yarn.lock is broken: line ${index + 1}: unexpected ${content.slice(0, 40)}`);
    yield;
  }
  return Object.entries(top);
}
