import type { Kubeconfig, NamedCluster, NamedContext, NamedUser } from './kubeconfig.ts';
import { contextCluster, clusterServer, isLabServer } from './lab-identity.ts';

/**
 * Puts a lab's cluster, user and context, the only entries of `fresh`, into a kubeconfig. All other entries stay, and
 * another cluster's entry with one of the lab's names is renamed. With the same CA as before, the namespace stays. So
 * does the current context, unless it leads to another cluster.
 */
export function mergeLabEntries(old: Kubeconfig, fresh: Kubeconfig): Kubeconfig {
  const cluster = fresh.clusters[0] as NamedCluster;
  const user = fresh.users[0] as NamedUser;
  const context = fresh.contexts[0] as NamedContext;
  const authorities = [clusterServer(cluster.cluster).certificateAuthority];
  const isThisLab = (entry: NamedCluster) => isLabServer(clusterServer(entry.cluster), authorities);
  const isRestart = old.clusters.some(isThisLab);
  // A lab in memory has a new CA at each start, so only the address tells its earlier entry.
  const isOwn = (entry: NamedCluster) =>
    isThisLab(entry) || (entry.name === cluster.name && entry.cluster.server?.startsWith('https://127.0.0.1:'));
  const foreign = new Set(old.clusters.filter((entry) => !isOwn(entry)).map(({ name }) => name));
  const foreignContexts = old.contexts.filter((entry) => foreign.has(entry.context.cluster ?? ''));
  const hasOtherKey = named(old.users, user.name)?.user['client-key-data'] !== user.user['client-key-data'];
  // kubeadm's administrator has the same name as ours.
  const isForeignUser = !old.clusters.some(isOwn) || foreignContexts.some((entry) => entry.context.user === user.name);

  let kept = old;
  if (foreign.has(cluster.name)) kept = renameAside(kept, 'cluster', cluster.name);
  if (hasOtherKey && isForeignUser) kept = renameAside(kept, 'user', user.name);
  if (named(foreignContexts, context.name) !== undefined) kept = renameAside(kept, 'context', context.name);
  const settings = isRestart ? named(kept.contexts, context.name)?.context : undefined;
  const oldServer = named(kept.clusters, cluster.name)?.cluster.server;
  const { server = '' } = cluster.cluster;
  const withNewPort = (entry: NamedCluster): NamedCluster =>
    isThisLab(entry) && entry.cluster.server === oldServer
      ? { ...entry, cluster: { ...entry.cluster, server } }
      : entry;
  const merged = {
    ...kept,
    clusters: withEntry(kept.clusters.map(withNewPort), cluster),
    users: withEntry(kept.users, user),
    contexts: withEntry(kept.contexts, { ...context, context: { ...settings, ...context.context } }),
  };
  const current = clusterServer(contextCluster(merged));
  const staysCurrent = isRestart && (current.url === cluster.cluster.server || isLabServer(current, authorities));
  return staysCurrent ? merged : { ...merged, 'current-context': fresh['current-context'] };
}

/** Frees a name: its entry becomes NAME-2 or the like, and the contexts that use it follow. */
export function renameAside(config: Kubeconfig, kind: 'cluster' | 'user' | 'context', name: string): Kubeconfig {
  const list = `${kind}s` as const;
  const taken = new Set(config[list].map((entry) => entry.name));
  if (!taken.has(name)) return config;
  let number = 2;
  while (taken.has(`${name}-${number}`)) number++;
  const newName = `${name}-${number}`;
  const contexts = config.contexts.map((entry) =>
    kind !== 'context' && entry.context[kind] === name
      ? { ...entry, context: { ...entry.context, [kind]: newName } }
      : entry,
  );
  const renamed = config[list].map((entry) => (entry.name === name ? { ...entry, name: newName } : entry));
  return { ...config, contexts, [list]: renamed };
}

const named = <T extends { readonly name: string }>(entries: readonly T[], name: string): T | undefined =>
  entries.find((entry) => entry.name === name);

function withEntry<T extends { readonly name: string }>(entries: readonly T[], entry: T): readonly T[] {
  if (named(entries, entry.name) === undefined) return [...entries, entry];
  return entries.map((old) => (old.name === entry.name ? entry : old));
}
