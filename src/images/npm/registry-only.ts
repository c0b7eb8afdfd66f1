/**
 * The machine's npm has the user's rights. So it sees only names and versions of packages in the registry: no paths,
 * addresses, git repositories, workspaces, scripts or settings of a project. These functions throw NpmError.
 */
import { type JsonObject, serverText } from '../../base/index.ts';
import { NpmError, fieldsOf } from './npm-project.ts';

/** The fields of a package.json that name packages. */
export const dependencyFields = [
  'dependencies',
  'devDependencies',
  'optionalDependencies',
  'peerDependencies',
] as const;

/** The longest name, and the longest range of versions. */
const lengthMax = 256;
/** How deep `overrides` and old lock files may nest. */
const depthMax = 32;
/** npm takes such a name for a file. */
const archive = /\.(?:tgz|tar.gz|tar)\s*$/i;

/** Splits express@^4 or @types/node into the name and the range, which may be empty. */
export function splitPackage(word: string): readonly [name: string, range: string] {
  const at = word.indexOf('@', 1);
  return at < 0 ? [word, ''] : [word.slice(0, at), word.slice(at + 1)];
}

/** Checks a package of a command line. */
export function checkPackage(word: string): void {
  const [name, range] = splitPackage(word);
  if (!isName(name) || !isRange(range) || archive.test(word)) refuse(word);
}

/** The part of a package.json that the machine's npm may see. */
export function safeManifest(manifest: JsonObject): JsonObject {
  if (manifest.workspaces !== undefined) throw new NpmError(serverText("This lab's npm has no workspaces."));
  checkDependencies(manifest);
  checkOverrides(manifest.overrides, 0);
  return pick(manifest, ['name', 'version', 'license', ...dependencyFields, 'peerDependenciesMeta', 'overrides']);
}

/** A package-lock.json without addresses. npm then asks the user's registry, and still compares the checksums. */
export function safeLock(lock: JsonObject): JsonObject {
  const packages = Object.entries(fieldsOf(lock.packages)).map(([path, value]) => {
    const entry = fieldsOf(value);
    if (path === '') return [path, safeManifest(entry)];
    const [before, ...names] = `/${path}`.split('/node_modules/');
    if (before !== '' || !names.every(isName)) refuse(path);
    checkDependencies(entry);
    return [path, safeEntry(path, entry)];
  });
  return {
    ...pick(lock, ['name', 'version', 'lockfileVersion', 'requires']),
    ...(lock.packages === undefined ? {} : { packages: Object.fromEntries(packages) }),
    ...safeOldEntries(lock, 0),
  };
}

/** Lock files of version 1 and 2 have a tree of `dependencies`. */
function safeOldEntries({ dependencies }: JsonObject, depth: number): JsonObject {
  if (dependencies === undefined) return {};
  const entries = Object.entries(fieldsOf(dependencies)).map(([name, value]) => {
    const entry = fieldsOf(value);
    if (!isName(name) || depth > depthMax) refuse(name);
    checkDependencies({ dependencies: entry.requires });
    return [name, { ...safeEntry(name, entry), ...safeOldEntries(entry, depth + 1) }];
  });
  return { dependencies: Object.fromEntries(entries) };
}

const entryFields = [
  ...dependencyFields,
  ...'name version integrity requires dev optional devOptional peer inBundle bundled bundleDependencies'.split(' '),
  ...'peerDependenciesMeta hasInstallScript bin engines os cpu libc license funding deprecated'.split(' '),
];

function safeEntry(path: string, entry: JsonObject): JsonObject {
  const { name, version = '', resolved, link } = entry;
  const isOfRegistry = !link && (!resolved || /^https?:\/\/.*\/-\//.test(String(resolved)));
  if (!isOfRegistry || !isRange(version) || (name !== undefined && !isName(name))) refuse(path);
  return pick(entry, entryFields);
}

function checkDependencies(manifest: JsonObject): void {
  for (const field of dependencyFields) {
    const value = manifest[field] ?? {};
    if (typeof value !== 'object' || Array.isArray(value)) refuse(field);
    for (const [name, range] of Object.entries(value)) if (!isName(name) || !isRange(range)) refuse(`${name}@${range}`);
  }
}

function checkOverrides(value: unknown, depth: number): void {
  if (depth > depthMax) refuse('overrides');
  if (typeof value === 'string' && !(value.startsWith('$') ? isName(value.slice(1)) : isRange(value))) refuse(value);
  for (const [key, inner] of Object.entries(fieldsOf(value))) {
    if (key !== '.') checkPackage(key);
    checkOverrides(inner, depth + 1);
  }
}

function isName(name: unknown): boolean {
  return typeof name === 'string' && name.length <= lengthMax && /^(?:@\w[\w.-]*\/)?\w[\w.-]*$/.test(name);
}

function isRange(range: unknown): boolean {
  if (typeof range !== 'string' || range.length > lengthMax || archive.test(range)) return false;
  if (!range.startsWith('npm:')) return /^(?! *\.)[\w .*^~<>=|+-]*$/.test(range);
  const [name, inner] = splitPackage(range.slice(4));
  return isName(name) && isRange(inner);
}

/** The fields with these names, in their own order. */
export function pick(fields: JsonObject, names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => names.includes(name)));
}

function refuse(what: string): never {
  throw new NpmError(
    serverText(
      "Can't install {0}\nThis lab installs packages only from the npm registry, not from git, files or addresses.",
      JSON.stringify(what.slice(0, lengthMax)),
    ),
  );
}
