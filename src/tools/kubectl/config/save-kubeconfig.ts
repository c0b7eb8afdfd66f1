import type { Kubectl } from '../kubectl.ts';
import {
  emptyKubeconfig,
  type Files,
  type Kubeconfig,
  type KubeconfigFile,
  type LoadedKubeconfig,
} from '../../shared/index.ts';
import { toYaml } from '../../../formats/index.ts';

type Lists = 'clusters' | 'users' | 'contexts';
type Entry = { readonly name: string; readonly cluster?: object; readonly user?: object; readonly context?: object };

/** The file for new entries. Kubernetes: ClientConfigLoadingRules.GetDefaultFilename. */
function defaultFile({ files }: LoadedKubeconfig): KubeconfigFile {
  return files.findLast(({ config }) => config !== undefined) ?? (files.at(-1) as KubeconfigFile);
}

/** An entry as it stands in the first file that has it, with relative paths. */
export function storedEntry<L extends Lists>(
  { files }: LoadedKubeconfig,
  list: L,
  name: string,
): Kubeconfig[L][number] | undefined {
  return files
    .flatMap(({ config }): readonly Kubeconfig[L][number][] => config?.[list] ?? [])
    .find((item) => item.name === name);
}

/**
 * Writes an entry into the file that has it, or else into the default file. undefined removes the entry. Kubernetes:
 * clientcmd.ModifyConfig.
 */
export async function saveEntry(kubectl: Kubectl, list: Lists, name: string, entry: Entry | undefined): Promise<void> {
  const { loaded } = kubectl.config;
  const holds = ({ config }: KubeconfigFile) => config?.[list].some((item) => item.name === name) === true;
  const file = loaded.files.find(holds) ?? defaultFile(loaded);
  const config = file.config ?? emptyKubeconfig;
  const others = (config[list] as readonly Entry[]).filter((item) => item.name !== name);
  const items = entry === undefined ? others : [...others, entry].sort((a, b) => (a.name < b.name ? -1 : 1));
  await save(kubectl.machine.files, file.path, { ...config, [list]: items });
}

/** Writes the current context into the file that has one, or else into the default file. */
export async function saveCurrentContext(files: Files, loaded: LoadedKubeconfig, name: string): Promise<void> {
  const file = loaded.files.find(({ config }) => (config?.['current-context'] ?? '') !== '') ?? defaultFile(loaded);
  await save(files, file.path, { ...(file.config ?? emptyKubeconfig), 'current-context': name });
}

async function save(files: Files, path: string, config: Kubeconfig): Promise<void> {
  await files.makeFolder(files.join(files.resolve(path), '..'));
  await files.write(path, toYaml(shownKubeconfig(config)), 0o600);
}

/** The order in which JSON shows the fields. */
const order = [
  ...['name', 'cluster', 'user', 'context', 'server', 'tls-server-name', 'insecure-skip-tls-verify'],
  ...['certificate-authority', 'certificate-authority-data', 'proxy-url', 'disable-compression'],
  ...['client-certificate', 'client-certificate-data', 'client-key', 'client-key-data', 'token', 'tokenFile'],
  ...['as', 'as-uid', 'as-groups', 'as-user-extra', 'username', 'password', 'auth-provider'],
  ...['exec', 'command', 'args', 'env', 'apiVersion', 'provideClusterInfo', 'namespace', 'extensions'],
];

function inOrder(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(inOrder);
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([field, inner]) => [field, inOrder(inner)] as const);
  return Object.fromEntries(entries.sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)));
}

/** A kubeconfig as kubectl prints it: some fields are shown even if they are empty. */
export function shownKubeconfig({ clusters, contexts, users, extensions, ...config }: Kubeconfig): object {
  const orNull = (items: readonly unknown[]) => (items.length === 0 ? null : inOrder(items));
  return {
    kind: 'Config',
    apiVersion: 'v1',
    ...(Object.keys(config.preferences ?? {}).length > 0 && { preferences: config.preferences }),
    clusters: orNull(clusters),
    users: orNull(users),
    contexts: orNull(contexts),
    'current-context': config['current-context'],
    ...(extensions === undefined ? {} : { extensions }),
  };
}
