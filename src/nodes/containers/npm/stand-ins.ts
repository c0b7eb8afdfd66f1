/** Native addons can't run in the lab. For the most used ones, a package in JavaScript or WebAssembly does the work. */
import { encodeText } from '../../../base/index.ts';
import type { Work } from '../programs/cpu-and-memory.ts';
import { type Fields, fieldsOf, parseJson } from './npm-project.ts';
import type { PackageFiles } from './place-packages.ts';
import { sqliteAdapter } from './sqlite-adapter.ts';

/** A package in node_modules, and what takes its place. */
export interface StandIn {
  readonly name: string;
  /** For example node_modules/vite/node_modules/esbuild/. */
  readonly folder: string;
  /** For example bcryptjs@3.0.2. */
  readonly replacement: string;
}

/**
 * esbuild and rollup have twins in WebAssembly with the same versions, which may come out a little later. The other
 * stand-ins have fixed versions, so that they stay tested.
 */
const replacements: Readonly<Record<string, (manifest: Fields) => string | undefined>> = {
  esbuild: ({ version }) => `esbuild-wasm@<=${version}`,
  rollup: ({ version, optionalDependencies }) =>
    '@rollup/rollup-linux-x64-gnu' in fieldsOf(optionalDependencies) ? `@rollup/wasm-node@<=${version}` : undefined,
  bcrypt: () => 'bcryptjs@3.0.2',
  sqlite3: () => 'node-sqlite3-wasm@0.8.50',
};

const manifestPath = new RegExp(`^((?:.*/)?node_modules/(${Object.keys(replacements).join('|')})/)package\\.json$`);
/** The programs for this machine that came with esbuild and rollup. */
const binaryPath = /node_modules\/(?:@esbuild\/|@rollup\/rollup-)/;

/** The name under which a stand-in is installed. */
export const aliasOf = (index: number): string => `stand-in-${index}`;

/** Finds the packages that need a stand-in. */
export function* findStandIns(files: PackageFiles): Work<readonly StandIn[]> {
  const found: StandIn[] = [];
  for (const [path, bytes] of files) {
    const [, folder, name = ''] = manifestPath.exec(path) ?? [];
    const replacement = folder && replacements[name]?.(parseJson(bytes, path));
    if (folder && replacement) found.push({ name, folder, replacement });
    yield;
  }
  return found;
}

/** The files with each stand-in in its place. `fetched` has the stand-ins under their aliases. */
export function* withStandIns(
  files: PackageFiles,
  standIns: readonly StandIn[],
  fetched: PackageFiles,
): Work<PackageFiles> {
  const result = new Map<string, Uint8Array>();
  for (const [path, bytes] of files) {
    if (!binaryPath.test(path) && !standIns.some(({ folder }) => path.startsWith(folder))) result.set(path, bytes);
    yield;
  }
  for (const [index, { name, folder }] of standIns.entries()) {
    const source = `node_modules/${aliasOf(index)}/`;
    const target = name === 'sqlite3' ? `${folder}node_modules/node-sqlite3-wasm/` : folder;
    for (const [path, bytes] of fetched)
      if (path.startsWith(source)) result.set(target + path.slice(source.length), bytes);
    if (name !== 'sqlite3') continue;
    result.set(`${folder}package.json`, encodeText('{"name":"sqlite3","version":"5.1.7"}\n'));
    result.set(`${folder}index.js`, encodeText(sqliteAdapter));
  }
  return result;
}
