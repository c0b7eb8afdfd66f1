import { decodeText, encodeText, type JsonObject, serverText } from '../../base/index.ts';
import {
  baseName,
  type FileSystem,
  folderName,
  joinPath,
  type Process,
  programMark,
  resolvePath,
} from '../../linux/kernel/index.ts';
import type { Work } from '../../linux/lib/index.ts';
import { type NpmCall, atPath, fieldsOf, parseJson } from './npm-project.ts';

/** Files by their path in a project, e.g. node_modules/ms/index.js. */
export type PackageFiles = ReadonlyMap<string, Uint8Array>;

/** A package among `PackageFiles`. */
export interface FoundPackage {
  /** The node_modules folder that contains it. */
  readonly parent: string;
  readonly name: string;
  readonly manifest: JsonObject;
}

/** Matches the package.json of a package. The groups are its node_modules folder and its name. */
const manifestPath = /^((?:.*\/)?node_modules)\/((?:@[^/]+\/)?[^/]+)\/package\.json$/;

/**
 * Replaces the content of the project's node_modules, and links the packages' commands. With a commandFolder, the links
 * go there, and other packages stay.
 */
export function* placePackages({ process, folder }: NpmCall, made: PackageFiles, commandFolder?: string): Work<void> {
  const { files } = process.system;
  const top = joinPath(folder, 'node_modules');
  const packages = (yield* findPackages(made)).map((found) => ({ ...found, parent: joinPath(folder, found.parent) }));
  const replaced = packages.filter(({ parent }) => parent === top).map(({ name }) => name);
  // The folder itself stays, because it is often a volume.
  for (const name of commandFolder === undefined && files.find(top) ? files.list(top) : replaced)
    yield* removeTree(files, joinPath(top, name));

  for (const [name, bytes] of made) {
    // npm's own notes, such as .package-lock.json, name the user's registry.
    if (!/^node_modules\/[^.]/.test(name)) continue;
    const path = joinPath(folder, name);
    atPath(top, () => files.makeFolders(folderName(path)));
    // On Windows, the machine's npm loses the modes of a package's files.
    const isScript = decodeText(bytes.subarray(0, 2)) === '#!';
    atPath(path, () => files.writeFile(path, bytes, isScript ? 0o755 : undefined));
    yield;
  }
  for (const { parent, name, manifest } of packages) {
    for (const [command, file] of commandsOf(name, manifest)) {
      const link = joinPath((parent === top && commandFolder) || `${parent}/.bin`, command);
      atPath(link, () => linkCommand(files, `${parent}/${name}${file}`, link));
      yield;
    }
    if (['preinstall', 'install', 'postinstall'].some((event) => event in fieldsOf(manifest.scripts)))
      process.post(
        2,
        serverText(
          "npm warn {0} has an install script, which this lab does not run. Most packages work without it; native addons don't.\n",
          name,
        ),
      );
  }
}

/** Lists the packages at all levels. */
export function* findPackages(files: PackageFiles): Work<readonly FoundPackage[]> {
  const packages: FoundPackage[] = [];
  for (const [path, bytes] of files) {
    if (!path.endsWith('/package.json')) continue;
    const [, parent, name = ''] = manifestPath.exec(path) ?? [];
    if (parent !== undefined) packages.push({ parent, name, manifest: parseJson(bytes, path) });
    yield;
  }
  return packages;
}

/** All that corepack and `npm install -g pnpm` do here. Returns the exit code. */
export function addPnpm({ system }: Process): number {
  system.files.writeFile('/usr/local/bin/pnpm', encodeText(`${programMark}pnpm\n`), 0o755);
  return 0;
}

/** The commands of a package: each name, and its file in the package, with a slash in front. */
export function commandsOf(name: string, { bin }: JsonObject): readonly (readonly [string, string])[] {
  return Object.entries(typeof bin === 'string' ? { [name]: bin } : fieldsOf(bin)).map(([command, file]) => [
    baseName(command),
    resolvePath('/', String(file)),
  ]);
}

/** The link is relative, so that it still works after `COPY --from` has put node_modules elsewhere. */
function linkCommand(files: FileSystem, target: string, link: string): void {
  if (files.find(target)?.node.kind !== 'file') return;
  files.changeMode(target, 0o755);
  files.makeFolders(folderName(link));
  if (files.find(link, false) !== undefined) files.remove(link);
  files.makeLink(`..${target.slice(folderName(folderName(link)).length)}`, link);
}

/** Removes a path with all below it, if it exists. Throws NpmError. */
export function* removeTree(files: FileSystem, path: string): Work<void> {
  const found = files.find(path, false);
  if (found === undefined) return;
  if (found.node.kind === 'folder') for (const name of files.list(path)) yield* removeTree(files, joinPath(path, name));
  atPath(path, () => files.remove(path));
  yield;
}
