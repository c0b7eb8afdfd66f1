/** Native addons can't run in the lab. For the most used ones, a package in JavaScript or WebAssembly does the work. */
import { encodeText, type JsonObject, ownValue, serverText } from '../../base/index.ts';
import { majorOf } from '../nodejs/node-versions.ts';
import { doWork, type Work } from '../../linux/lib/index.ts';
import { dependenciesOf } from './lockfile.ts';
import { type Installed, runOnMachine } from './machine-install.ts';
import { type NpmCall, fieldsOf } from './npm-project.ts';
import { type PackageFiles, findPackages } from './place-packages.ts';
import { splitPackage } from './registry-only.ts';
import { sqliteAdapter } from './sqlite-adapter.ts';

/** A package in node_modules, and what takes its place. */
interface StandIn {
  readonly name: string;
  readonly version: unknown;
  /** For example node_modules/vite/node_modules/esbuild/. */
  readonly folder: string;
  /** For example bcryptjs@3.0.2. */
  readonly replacement: string;
}

type Rule = (manifest: JsonObject) => string | undefined;

/** The makers' WebAssembly build has the same versions, which may come out a little later. */
const wasmBuild =
  (name: string): Rule =>
  ({ version }) =>
    `${name}@<=${version}`;
const fromMajor =
  (major: number, replacement: string): Rule =>
  ({ version }) =>
    majorOf(String(version)) >= major ? replacement : undefined;

/** Stand-ins other than WebAssembly builds have fixed versions, so that they stay tested. */
const rules: Readonly<Record<string, Rule>> = {
  esbuild: wasmBuild('esbuild-wasm'),
  lightningcss: wasmBuild('lightningcss-wasm'),
  rollup: ({ version, optionalDependencies }) =>
    '@rollup/rollup-linux-x64-gnu' in fieldsOf(optionalDependencies) ? `@rollup/wasm-node@<=${version}` : undefined,
  // Rolldown's WebAssembly build needs real threads, which would not be confined to the container.
  vite: fromMajor(8, 'vite@7.3.8'),
  '@vitejs/plugin-react': fromMajor(6, '@vitejs/plugin-react@5.2.0'),
  typescript: fromMajor(7, 'typescript@6.0.3'),
  bcrypt: () => 'bcryptjs@3.0.2',
  sqlite3: () => 'node-sqlite3-wasm@0.8.50',
};

/** For the native dependencies of the stand-ins themselves. */
const overrides = { esbuild: 'npm:esbuild-wasm@0.28.2', rollup: 'npm:@rollup/wasm-node@4.69.3' };

/** The programs for this machine that an old npm installs with esbuild and rollup. */
const binaryPath = /node_modules\/(?:@esbuild\/|@rollup\/rollup-)/;

/** Tailwind has no stand-in, and its own error blames a bug of npm. */
const tailwindNotice = serverText(
  "npm warn Tailwind CSS 4 has native code, which this lab can't run, so a build that uses it will fail. Build on your computer, and COPY the result into the image.",
);

/** The name under which a stand-in is installed. */
const aliasOf = (index: number): string => `stand-in-${index}`;

/** Fetches stand-ins for native packages, and says so. If that fails, the native packages stay. */
export async function withoutAddons(call: NpmCall, installed: Installed): Promise<PackageFiles> {
  if (installed.files.has('node_modules/@tailwindcss/oxide/package.json')) await call.process.complain(tailwindNotice);
  const standIns = await doWork(call.process, findStandIns(installed));
  if (standIns.length === 0) return installed.files;
  const words = standIns.map(({ replacement }, index) => `${aliasOf(index)}@npm:${replacement}`);
  const quiet = { ...call, words, options: new Map([['silent', 'true']]) };
  // Each stand-in gets its own dependencies, and finds its peers in the project.
  const args = ['install', '--omit=optional', '--global-style', '--legacy-peer-deps'];
  const result = await runOnMachine(quiet, args, { overrides }, undefined);
  if (typeof result === 'number') return installed.files;
  for (const standIn of standIns) await call.process.complain(`npm warn ${noticeOf(standIn)}`);
  return doWork(call.process, withStandIns(installed.files, standIns, result.files));
}

function noticeOf({ name, version, replacement }: StandIn): string {
  const [otherName, otherVersion] = splitPackage(replacement);
  return otherName === name
    ? serverText(
        "{0} {1} needs native code, which this lab can't run. Version {2} is installed instead, so newer options don't work.",
        name,
        version,
        otherVersion,
      )
    : serverText("{0} has native code, which this lab can't run. {1} does its work.", name, otherName);
}

function* findStandIns({ files, manifest: project }: Installed): Work<readonly StandIn[]> {
  const found: StandIn[] = [];
  let usesLightningCss = dependenciesOf(project).has('lightningcss');
  for (const { parent, name, manifest } of yield* findPackages(files)) {
    const replacement = ownValue(rules, name)?.(manifest);
    if (replacement === undefined) usesLightningCss ||= 'lightningcss' in fieldsOf(manifest.dependencies);
    else found.push({ name, version: manifest.version, folder: `${parent}/${name}/`, replacement });
  }
  // It is large, and usually comes only with Vite 8, whose stand-in does not use it.
  return found.filter(({ name }) => name !== 'lightningcss' || usesLightningCss);
}

/** The files with each stand-in in its place. `fetched` has the stand-ins under their aliases. */
function* withStandIns(files: PackageFiles, standIns: readonly StandIn[], fetched: PackageFiles): Work<PackageFiles> {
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
