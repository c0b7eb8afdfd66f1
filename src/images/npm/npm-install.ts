import { jsonEqual, type JsonObject, serverText } from '../../base/index.ts';
import { doWork } from '../../linux/lib/index.ts';
import { installLocked } from './locked-install.ts';
import { dependenciesOf } from './lockfile.ts';
import { runOnMachine } from './machine-install.ts';
import {
  type NpmCall,
  NpmError,
  fieldsOf,
  lockName,
  manifestName,
  readJson,
  readManifest,
  writeJson,
} from './npm-project.ts';
import { runEvents } from './npm-scripts.ts';
import { readOverrides, runWithOverrides } from './overrides.ts';
import { addPnpm, placePackages } from './place-packages.ts';
import { noteUnsavedLock, readProjectLock } from './project-lock.ts';
import { pruneDevPackages } from './prune.ts';
import { dependencyFields, pick, safeLock, safeManifest, splitPackage } from './registry-only.ts';
import { withoutAddons } from './stand-ins.ts';

const noLockText = `code EUSAGE

The \`npm ci\` command can only install with an existing package-lock.json or
npm-shrinkwrap.json with lockfileVersion >= 1. Run an install with npm@5 or
later to generate a package-lock.json file, then try again.`;

export type InstallCommand = 'install' | 'ci' | 'uninstall' | 'update' | 'prune';

/** Changes the project's node_modules. The project's own scripts run in the container; those of packages never run. */
export async function install(command: InstallCommand, call: NpmCall): Promise<number> {
  const { words, options } = call;
  if (options.has('global')) {
    if (command !== 'install' || words.length === 0)
      throw new NpmError(serverText("With -g, this lab's npm has only: npm install -g PACKAGE"));
    return installTools({ ...call, folder: '/usr/local/lib' }, '/usr/local/bin');
  }
  const lock = readJson(call, 'npm-shrinkwrap.json') ?? readJson(call, lockName);
  if (command === 'ci' && lock === undefined) throw new NpmError(noLockText);
  const manifest = words.length > 0 ? (readJson(call, manifestName) ?? {}) : readManifest(call);
  if (command === 'prune' && (await pruneInPlace(call, manifest, lock))) return 0;
  const hasScripts =
    (command === 'install' || command === 'ci') &&
    words.length === 0 &&
    !options.has('ignore-scripts') &&
    !options.has('package-lock-only');
  const run = (...events: string[]) => runEvents(call, manifest, hasScripts ? events : []);
  return (
    (await run('preinstall')) ||
    (await installProject(command, call, manifest, lock)) ||
    run('install', 'postinstall', 'prepare')
  );
}

/** Adds the packages of the command line to the folder, each with its own dependencies, and links their commands. */
export async function installTools(call: NpmCall, commandFolder: string): Promise<number> {
  const words = call.words.filter((word) => !['npm', 'yarn', 'pnpm', 'corepack'].includes(splitPackage(word)[0]));
  if (call.words.some((word) => splitPackage(word)[0] === 'pnpm')) addPnpm(call.process);
  if (words.length < call.words.length)
    await call.process.complain(serverText('npm warn This lab keeps its own npm, yarn and pnpm.'));
  if (words.length === 0) return 0;
  const result = await runOnMachine({ ...call, words }, ['install', '--global-style'], {}, undefined);
  if (typeof result === 'number') return result;
  await doWork(call.process, placePackages(call, await withoutAddons(call, result), commandFolder));
  return 0;
}

/** The usual `prune` of a Dockerfile needs no installation. Returns false for all others. */
async function pruneInPlace(call: NpmCall, manifest: JsonObject, lock: JsonObject | undefined): Promise<boolean> {
  const { manager, options, process, words } = call;
  const rangesOf = (project: unknown) => Object.fromEntries(dependenciesOf(fieldsOf(project)));
  const keepsLock = manager !== 'npm' || jsonEqual(rangesOf(manifest), rangesOf(fieldsOf(lock?.packages)['']));
  const isUsual = words.length === 0 && omittedOf(call).join() === 'dev' && !options.has('package-lock-only');
  if (!keepsLock || !isUsual || manifest.workspaces !== undefined) return false;
  const count = await doWork(process, pruneDevPackages(call));
  if (count === undefined) return false;
  const summary = count === 0 ? 'up to date' : `removed ${count} package${count === 1 ? '' : 's'}`;
  if (!options.has('silent')) await process.print(`\n${summary}\n`);
  return true;
}

async function installProject(
  command: InstallCommand,
  call: NpmCall,
  manifest: JsonObject,
  lock: JsonObject | undefined,
) {
  const { process, words, options } = call;
  const omitted = omittedOf(call);
  const root = safeManifest(manifest);
  const updatesAll = command === 'update' && words.length === 0;
  const lockfile = updatesAll ? undefined : await readProjectLock(call, manifest);
  const used = dependencyFields.filter((field) => Object.keys(fieldsOf(root[field])).length > 0);
  const saves = command !== 'ci' && !options.has('no-save');
  const places = command === 'ci' || !options.has('package-lock-only');
  const savesLock = saves && !options.has('no-package-lock');
  if (words.length === 0 && used.every((field) => omitted.some((kind) => field === `${kind}Dependencies`))) {
    if (places) await doWork(process, placePackages(call, new Map()));
    if (savesLock && lock === undefined && used.length === 0)
      writeJson(call, lockName, {
        ...pick(root, ['name', 'version']),
        lockfileVersion: 3,
        requires: true,
        packages: { '': root },
      });
    if (!options.has('silent')) await process.print('\nup to date\n');
    return 0;
  }
  // The machine's folder starts empty, so pruning is installing.
  const args = [command === 'prune' ? 'install' : command, ...omitted.map((kind) => `--omit=${kind}`)];
  const oldLock = lockfile === undefined ? lock && safeLock(lock) : undefined;
  const overrides = readOverrides(call, manifest, lockfile);
  const result = await (lockfile
    ? installLocked(call, args, root, lockfile, overrides)
    : runWithOverrides(call, args, root, oldLock, overrides));
  if (typeof result === 'number') return result;
  if (places) await doWork(process, placePackages(call, await withoutAddons(call, result)));
  if (saves && words.length > 0) {
    const changed = dependencyFields.map((field) => [field, result.manifest[field]]);
    writeJson(call, manifestName, { ...manifest, ...Object.fromEntries(changed) });
  }
  if (savesLock && !jsonEqual(oldLock, result.lock)) writeJson(call, lockName, result.lock);
  if (call.manager !== 'npm' && (words.length > 0 || lockfile?.outdated.length !== 0))
    await noteUnsavedLock(call, result.manifest);
  return 0;
}

/** The kinds of dependencies that are left out. */
export function omittedOf({ options, process }: NpmCall): readonly string[] {
  const only = options.get('only');
  const production = options.get('production') ?? String((only ?? process.variable('NODE_ENV'))?.startsWith('prod'));
  const omit = options.get('omit') ?? (production === 'true' ? 'dev' : '');
  return ['dev', 'optional', 'peer'].filter(
    (kind) => (omit.includes(kind) || options.has(`no-${kind}`)) && !options.get('include')?.includes(kind),
  );
}
