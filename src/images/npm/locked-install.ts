// Differences from the original, beyond those in the manual:
// - Lock files are never written. npm chooses the versions that are not locked, with a warning.
// - `node_modules` has npm's flat layout, without links or Plug'n'Play. So importing an undeclared package may work
//   only here.
// - There are no workspaces, catalogs or patches. `.yarnrc.yml` is not read, and of `pnpm-workspace.yaml` only
//   `overrides`.
import { jsonEqual, type JsonObject } from '../../base/index.ts';
import { doWork, type Work } from '../../linux/lib/index.ts';
import { exactRange, hoist } from './hoist.ts';
import { type LockedPackage, type Lockfile, dependenciesOf, withRanges } from './lockfile.ts';
import type { Installed } from './machine-install.ts';
import { type NpmCall, fieldsOf } from './npm-project.ts';
import { type Override, runWithOverrides } from './overrides.ts';
import { type PackageFiles, findPackages } from './place-packages.ts';
import { safeLock, splitPackage } from './registry-only.ts';

/**
 * Makes the machine's npm install what a lock file of yarn or pnpm says, by giving it an equivalent package-lock.json.
 * npm resolves only the dependencies that the lock file lacks, and those of the command line.
 */
export async function installLocked(
  call: NpmCall,
  args: readonly string[],
  manifest: JsonObject,
  lockfile: Lockfile,
  overrides: readonly Override[],
): Promise<Installed | number> {
  const named = new Set(call.words.map((word) => splitPackage(word)[0]));
  const lock = { ...lockfile, direct: new Map([...lockfile.direct].filter(([name]) => !named.has(name))) };
  const pinned = withRanges(manifest, (name) => {
    const locked = lock.packages.get(lock.direct.get(name) ?? '');
    return locked && exactRange(name, locked);
  });
  const layOut = (peerNames: ReadonlyMap<string, readonly string[]>) =>
    doWork(
      call.process,
      hoist(lock, (locked) => locked.peerNames ?? peerNames.get(versionKey(locked)) ?? []),
    );
  // An empty entry for the project makes npm work out again which packages are only for development.
  const run = (tree: JsonObject) =>
    runWithOverrides(call, args, pinned, safeLock({ lockfileVersion: 3, packages: { '': {}, ...tree } }), overrides);

  const tree = await layOut(new Map());
  let result = await run(tree);
  if (typeof result === 'number') return result;
  // With Yarn 1, the peer dependencies are known only now.
  const corrected = await layOut(await doWork(call.process, findPeerNames(result.files)));
  if (!jsonEqual(tree, corrected)) result = await run(corrected);
  if (typeof result === 'number') return result;
  const ranges = dependenciesOf(manifest);
  const unpinned = withRanges(result.manifest, (name) => (lock.direct.has(name) ? ranges.get(name) : undefined));
  return { ...result, manifest: unpinned };
}

function* findPeerNames(files: PackageFiles): Work<ReadonlyMap<string, readonly string[]>> {
  const found = yield* findPackages(files);
  return new Map(found.map(({ manifest }) => [versionKey(manifest), Object.keys(fieldsOf(manifest.peerDependencies))]));
}

function versionKey({ name, version }: JsonObject | LockedPackage): string {
  return `${name}@${version}`;
}
