import { realpath } from 'node:fs/promises';
import path from 'node:path';
import { createNodeMachine, loadKubeconfig, type Machine } from '../../../tools/shared/index.ts';

/** Where the user's kubeconfig is looked for. Nothing in it comes from a workspace. */
export interface UserPlaces extends Pick<Machine, 'environment' | 'homeFolder' | 'platform'> {
  /** The folders that are open in the window. */
  readonly workspaceFolders: readonly string[];
}

/** One context of the user's kubeconfig. */
export interface UserContext {
  readonly name: string;
  /** The name of its cluster entry. */
  readonly cluster: string;
  readonly hasProxy: boolean;
  /** Empty if the context names no cluster that the kubeconfig has. */
  readonly server: string;
  /** The program that gives its credentials. */
  readonly plugin: string | undefined;
  /** The name of an `auth-provider`, which is not supported. */
  readonly authProvider: string | undefined;
}

/** What the user's kubeconfig offers. */
export interface UserKubeconfig {
  readonly contexts: readonly UserContext[];
  /** The files that were looked for. */
  readonly files: readonly string[];
  /** The files of KUBECONFIG that were not read, because they may belong to a workspace. */
  readonly leftOut: readonly string[];
  /** A computer on which kubectl would find exactly these files. */
  readonly machine: Machine;
}

/** Made once, because it listens to the streams of the process. */
let thisMachine: Machine | undefined;

/** Reads the files of KUBECONFIG, or ~/.kube/config. Runs nothing and writes nothing. Rejects if a file is broken. */
export async function readUserKubeconfig(places: UserPlaces): Promise<UserKubeconfig> {
  const { environment, homeFolder, platform } = places;
  const { delimiter } = platform === 'win32' ? path.win32 : path.posix;
  const listed = (environment['KUBECONFIG'] ?? '').split(delimiter).filter((file) => file !== '');
  const isOwn = await Promise.all(listed.map((file) => isUsersOwn(file, places)));
  const own = listed.filter((_, index) => isOwn[index]).join(delimiter);
  thisMachine ??= createNodeMachine();
  const machine = { ...thisMachine, platform, homeFolder, environment: { KUBECONFIG: own } };
  const { files, merged } = await loadKubeconfig(machine, '');
  const contexts = merged.contexts.map(({ name, context }): UserContext => {
    const user = merged.users.find((each) => each.name === context?.user)?.user;
    const cluster = merged.clusters.find((each) => each.name === context?.cluster)?.cluster;
    return {
      name: String(name),
      cluster: String(context?.cluster ?? ''),
      hasProxy: Boolean(cluster?.['proxy-url']),
      server: cluster?.server ?? '',
      plugin: user?.exec?.command,
      authProvider: (user?.['auth-provider'] as { readonly name?: string } | undefined)?.name,
    };
  });
  const leftOut = listed.filter((_, index) => !isOwn[index]);
  return { contexts, files: files.map((file) => file.path), leftOut, machine };
}

/**
 * A kubeconfig can run programs and send files away, so one that came with a folder is never read. A relative path
 * would lead there too. ~/.kube is always the user's, also when the home folder is open.
 */
async function isUsersOwn(file: string, { homeFolder, workspaceFolders }: UserPlaces): Promise<boolean> {
  if (!path.isAbsolute(file)) return false;
  if (isIn(path.join(homeFolder, '.kube'), file)) return true;
  // realpath fails if the path does not exist. Then only the given path is checked.
  const both = async (place: string) => [place, await realpath(place).catch(() => place)];
  const names = await both(file);
  const folders = (await Promise.all(workspaceFolders.map(both))).flat();
  return !folders.some((folder) => names.some((name) => isIn(folder, name)));
}

/** True for the folder itself, and for all that is below it. */
export function isIn(folder: string, file: string): boolean {
  const way = path.relative(folder, file);
  return way.split(path.sep)[0] !== '..' && !path.isAbsolute(way);
}
