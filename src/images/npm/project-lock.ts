/** Finds a project's yarn.lock or pnpm-lock.yaml, and fails where the originals would refuse to change it. */
import { decodeText, jsonEqual, type JsonObject, serverText } from '../../base/index.ts';
import { joinPath } from '../../linux/kernel/index.ts';
import { doWork } from '../../linux/lib/index.ts';
import { hoist } from './hoist.ts';
import { type Lockfile, dependenciesOf } from './lockfile.ts';
import { type NpmCall, NpmError, atPath, readJson, readText, writeJson } from './npm-project.ts';
import { readPnpmLock } from './pnpm-lock.ts';
import { isBerryLock, readYarnLock } from './yarn-lock.ts';

/** Has the ranges that the original would have saved in its lock file, so that a later frozen install passes here too. */
const unsavedPath = 'node_modules/.unsaved-lock.json';

/** The originals' errors. Yarn 1 accepts a missing lock file. */
const frozenErrors = {
  yarn: {
    missing: undefined,
    outdated: 'Your lockfile needs to be updated, but yarn was run with `--frozen-lockfile`.',
  },
  berry: {
    missing: 'YN0028: The lockfile would have been created by this install, which is explicitly forbidden.',
    outdated: 'YN0028: The lockfile would have been modified by this install, which is explicitly forbidden.',
  },
  pnpm: {
    missing: 'ERR_PNPM_NO_LOCKFILE Cannot install with "frozen-lockfile" because pnpm-lock.yaml is absent',
    outdated:
      'ERR_PNPM_OUTDATED_LOCKFILE Cannot install with "frozen-lockfile" because pnpm-lock.yaml is not up to date with package.json',
  },
};

/** True if the project uses Yarn 2 or later. */
export function usesBerry(call: NpmCall): boolean {
  if (call.manager !== 'yarn') return false;
  const { packageManager } = readJson(call, 'package.json') ?? {};
  return /^yarn@(?![01]\.)/.test(String(packageManager)) || isBerryLock(lockHeadOf(call));
}

/** Returns undefined for npm, and without a lock file. Throws NpmError if a frozen one is unusable or outdated. */
export async function readProjectLock(call: NpmCall, manifest: JsonObject): Promise<Lockfile | undefined> {
  const { manager, options } = call;
  if (manager === 'npm' || options.has('no-lockfile')) return undefined;
  const lock = await readUsableLock(call, manifest);
  const outdated = lock?.outdated ?? [...dependenciesOf(manifest).keys()];
  if (!options.has('frozen-lockfile') || outdated.length === 0) return lock;
  if (jsonEqual(readJson(call, unsavedPath), Object.fromEntries(dependenciesOf(manifest)))) return lock;
  const errors = frozenErrors[usesBerry(call) ? 'berry' : manager];
  if (lock !== undefined)
    throw new NpmError(`${errors.outdated}
package.json and ${lockNameOf(call)} differ in: ${outdated.join(', ')}
Run \`${manager} install\` on your computer to update the lock file.`);
  if (errors.missing !== undefined) throw new NpmError(errors.missing);
  return undefined;
}

/** Unless the install is frozen, a lock file that the lab can't follow only gets a warning. */
async function readUsableLock(call: NpmCall, manifest: JsonObject): Promise<Lockfile | undefined> {
  const { manager, options, process } = call;
  try {
    const text = readText(call, lockNameOf(call));
    if (!text) return undefined;
    const lock = await doWork(process, (manager === 'yarn' ? readYarnLock : readPnpmLock)(text, manifest));
    await doWork(
      process,
      hoist(lock, () => []),
    ); // finds missing and unsupported entries
    return lock;
  } catch (error) {
    if (!(error instanceof NpmError) || options.has('frozen-lockfile')) throw error;
    await process.complain(`warning Ignoring ${lockNameOf(call)}: ${error.message}`);
    return undefined;
  }
}

/** The first lines of the lock file, whatever its size. Empty if there is none. */
export function lockHeadOf(call: NpmCall): string {
  const { files } = call.process.system;
  const path = joinPath(call.folder, lockNameOf(call));
  return atPath(path, () => (files.find(path) ? decodeText(files.readFile(path).subarray(0, 1024)) : ''));
}

/** Call it after an install that would have changed the lock file, which the lab never writes. */
export async function noteUnsavedLock(call: NpmCall, manifest: JsonObject): Promise<void> {
  const { options, process } = call;
  if (options.has('no-lockfile') || options.has('pure-lockfile')) return;
  const folder = joinPath(call.folder, 'node_modules');
  atPath(folder, () => process.system.files.makeFolders(folder));
  writeJson(call, unsavedPath, Object.fromEntries(dependenciesOf(manifest)));
  await process.complain(
    serverText('warning This lab does not write {0}. npm chose the versions that are not locked.', lockNameOf(call)),
  );
}

/** The name of the lock file of yarn or pnpm. */
export function lockNameOf({ manager }: NpmCall): string {
  return manager === 'yarn' ? 'yarn.lock' : 'pnpm-lock.yaml';
}
