import { jsonKind, messageOf } from '../../../base/index.ts';
import { decodeGo, isYamlMap, readYaml } from '../../../formats/index.ts';
import type { Files, Machine } from '../machine.ts';
import { type ClusterEntry, emptyKubeconfig, type Kubeconfig, type UserEntry } from './kubeconfig.ts';
import { kubeconfigType } from './kubeconfig-type.ts';
import { decodeUserText } from '../user-text.ts';

type Paths = Pick<Files, 'join' | 'resolve' | 'isAbsolute'>;

/** One file that makes up the configuration. */
export interface KubeconfigFile {
  readonly path: string;
  /** undefined if the file does not exist. */
  readonly config: Kubeconfig | undefined;
}

/** All kubeconfig files, the most important first, and their merged contents. */
export interface LoadedKubeconfig {
  readonly files: readonly KubeconfigFile[];
  /** True if --kubeconfig names the file. */
  readonly isExplicit: boolean;
  /** All entries. If several files have an entry, the first file's counts. File paths in it are absolute. */
  readonly merged: Kubeconfig;
}

/** Reads the files of --kubeconfig, KUBECONFIG, the lab, or ~/.kube/config. Kubernetes: clientcmd.ClientConfigLoadingRules. */
export async function loadKubeconfig(machine: Machine, explicit: string): Promise<LoadedKubeconfig> {
  const { files, environment, platform } = machine;
  if (explicit !== '') {
    const config = await readKubeconfig(machine, explicit);
    const merged = withAbsolutePaths(config ?? emptyKubeconfig, explicit, files);
    return { files: [{ path: explicit, config }], isExplicit: true, merged };
  }
  const listed = (environment['KUBECONFIG'] || labKubeconfig(machine))
    .split(platform === 'win32' ? ';' : ':')
    .filter((path) => path !== '');
  const paths = listed.length > 0 ? [...new Set(listed)] : [files.join(machine.homeFolder, '.kube', 'config')];
  const loaded: KubeconfigFile[] = [];
  for (const path of paths) loaded.push({ path, config: await readKubeconfig(machine, path) });
  return { files: loaded, isExplicit: false, merged: mergeKubeconfigFiles(loaded, files) };
}

/** The entries of all files, as in LoadedKubeconfig. */
export function mergeKubeconfigFiles(files: readonly KubeconfigFile[], paths: Paths): Kubeconfig {
  return merge(
    files.flatMap(({ path, config }) => (config === undefined ? [] : [withAbsolutePaths(config, path, paths)])),
  );
}

/** The kubeconfig of the lab that the environment names, or '' if it names no lab. */
export function labKubeconfig({ environment, files }: Machine): string {
  const { DRYDOCK_KUBECONFIG: file, DRYDOCK_LAB: folder } = environment;
  return file || (folder ? files.join(folder, 'kubeconfig') : '');
}

/** Reads one file; undefined if it is missing. Throws with Go's text if it is not a kubeconfig. */
async function readKubeconfig(machine: Machine, path: string): Promise<Kubeconfig | undefined> {
  if ((await machine.files.stat(path)) === undefined) return undefined;
  const bytes = await machine.files.read(path);
  try {
    return parseKubeconfig(decodeUserText(machine, bytes, path));
  } catch (error) {
    throw new Error(`error loading config file "${path}": ${messageOf(error)}`);
  }
}

/** Reads the text of one kubeconfig. Throws with Go's message if it is not a kubeconfig. */
export function parseKubeconfig(text: string): Kubeconfig {
  const value = readYaml(text) ?? {};
  if (!isYamlMap(value))
    throw new Error(
      `couldn't get version/kind; json parse error: json: cannot unmarshal ${jsonKind(value)} into Go value of type struct { APIVersion string "json:\\"apiVersion,omitempty\\""; Kind string "json:\\"kind,omitempty\\"" }`,
    );
  const parsed = decodeGo(value, kubeconfigType, { unknownFields: 'keep' }) as Partial<Kubeconfig>;
  const { kind, apiVersion, clusters = [], users = [], contexts = [] } = parsed;
  if ((kind || 'Config') !== 'Config' || (apiVersion || 'v1') !== 'v1')
    throw new Error(
      `no kind "${kind || 'Config'}" is registered for version "${apiVersion || 'v1'}" in scheme "k8s.io/client-go/tools/clientcmd/api/latest/latest.go:50"`,
    );
  return {
    ...parsed,
    clusters: clusters.map((item) => ({ ...item, name: item.name ?? '', cluster: item.cluster ?? {} })),
    users: users.map((item) => ({ ...item, name: item.name ?? '', user: item.user ?? {} })),
    contexts: contexts.map((item) => ({ ...item, name: item.name ?? '', context: item.context ?? {} })),
    'current-context': parsed['current-context'] ?? '',
  };
}

function merge(configs: readonly Kubeconfig[]): Kubeconfig {
  const firstByName = <T extends { readonly name: string }>(items: readonly T[]): readonly T[] => {
    const byName = new Map<string, T>();
    for (const item of items) if (!byName.has(item.name)) byName.set(item.name, item);
    return [...byName.values()];
  };
  return {
    ...emptyKubeconfig,
    clusters: firstByName(configs.flatMap((config) => config.clusters)),
    users: firstByName(configs.flatMap((config) => config.users)),
    contexts: firstByName(configs.flatMap((config) => config.contexts)),
    'current-context': configs.find((config) => config['current-context'] !== '')?.['current-context'] ?? '',
  };
}

/** Makes the file paths in a kubeconfig absolute. They are relative to its folder. */
function withAbsolutePaths(config: Kubeconfig, path: string, files: Paths): Kubeconfig {
  const folder = files.join(files.resolve(path), '..');
  const absolute = (file: string) => (files.isAbsolute(file) ? file : files.join(folder, file));
  const fix = <T extends object>(entry: T | undefined, fields: readonly (keyof T & string)[]): T => {
    const fixed: Record<string, unknown> = { ...entry };
    for (const field of fields) {
      const value = fixed[field];
      if (typeof value === 'string' && value !== '') fixed[field] = absolute(value);
    }
    return fixed as T;
  };
  // A plugin with a folder in its name is not looked for on the PATH.
  const withPlugin = (user: UserEntry): UserEntry =>
    /[\\/]/.test(user.exec?.command ?? '') ? { ...user, exec: fix(user.exec, ['command']) } : user;
  return {
    ...config,
    clusters: config.clusters.map((item) => ({
      ...item,
      cluster: fix<ClusterEntry>(item.cluster, ['certificate-authority']),
    })),
    users: config.users.map((item) => ({
      ...item,
      user: withPlugin(fix<UserEntry>(item.user, ['client-certificate', 'client-key', 'tokenFile'])),
    })),
  };
}
