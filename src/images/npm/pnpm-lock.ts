import { type JsonObject, serverText } from '../../base/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { type LockedPackage, type Lockfile, dependenciesOf, parseLockYaml } from './lockfile.ts';
import { NpmError, fieldsOf } from './npm-project.ts';
import { splitPackage } from './registry-only.ts';

/** Reads a pnpm-lock.yaml of version 5, 6 or 9. Its ids look like react-dom@19.0.0(react@19.0.0). Throws NpmError. */
export function* readPnpmLock(text: string, manifest: JsonObject): Work<Lockfile> {
  const lock = parseLockYaml(text, 'pnpm-lock.yaml');
  const importers = fieldsOf(lock.importers ?? { '.': lock });
  if (!/^[569](?:\.|$)/.test(String(lock.lockfileVersion)))
    throw new NpmError(
      serverText('pnpm-lock.yaml has lockfileVersion {0}. This lab reads 5, 6 and 9.', lock.lockfileVersion),
    );
  if (Object.keys(importers).length > 1) throw new NpmError(serverText("This lab's pnpm has no workspaces."));
  if (lock.patchedDependencies !== undefined)
    throw new NpmError(serverText("This lab's pnpm can't apply patchedDependencies."));
  const packages = new Map<string, LockedPackage>();
  for (const [key, value] of Object.entries(fieldsOf(lock.snapshots ?? lock.packages))) {
    const snapshot = fieldsOf(value);
    const [name, reference] = splitPackage(idOfKey(key));
    const [version = ''] = reference.split(/[(_]/);
    const details = fieldsOf(fieldsOf(lock.packages)[`${name}@${version}`] ?? snapshot);
    packages.set(idOfKey(key), {
      name,
      version,
      descriptor: `${name}@${version}`,
      integrity: fieldsOf(details.resolution).integrity,
      dependencies: new Map([...dependenciesOf(snapshot)].map(([alias, target]) => [alias, idOf(alias, target)])),
      optionalNames: new Set(Object.keys(fieldsOf(snapshot.optionalDependencies))),
      peerNames: Object.keys(fieldsOf(details.peerDependencies)),
    });
    yield;
  }
  return { packages, ...compare(fieldsOf(importers['.']), manifest, fieldsOf(lock.overrides)) };
}

function compare(project: JsonObject, manifest: JsonObject, overrides: JsonObject): Omit<Lockfile, 'packages'> {
  const [wanted, recorded] = [dependenciesOf(manifest), dependenciesOf(project)];
  const overridden = new Set(Object.entries(overrides).map(([key, range]) => `${splitPackage(key)[0]}@${range}`));
  const direct = new Map<string, string>();
  for (const [name, entry] of recorded) {
    const { specifier = fieldsOf(project.specifiers)[name], version = entry } = fieldsOf(entry);
    const range = wanted.get(name) ?? fieldsOf(manifest.peerDependencies)[name];
    if (range !== undefined && (specifier === range || overridden.has(`${name}@${specifier}`)))
      direct.set(name, idOf(name, version));
  }
  const names = new Set([...wanted.keys(), ...recorded.keys()]);
  const follows = (key: string, range: string) => overrides[key] === range;
  return { direct, outdated: [...names].filter((name) => !direct.has(name)), follows };
}

/** A reference is a version, or for an alias the key of another package. */
function idOf(name: string, reference: unknown): string {
  return /^\d+\./.test(String(reference)) ? `${name}@${reference}` : idOfKey(String(reference));
}

/** Version 5 writes ms@2.0.0 as /ms/2.0.0, and version 6 as /ms@2.0.0. */
function idOfKey(key: string): string {
  return key.replace(/^\/((?:@[^/]+\/)?[^/@]+)[/@]/, '$1@');
}
