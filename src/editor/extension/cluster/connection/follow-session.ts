import { type Disposable, type Listen, toDisposable } from '../../../../base/index.ts';
import type { GroupResource } from './discovery.ts';
import type { ClusterSession } from './session.ts';

/** A cluster whose session comes and goes: the lab, or the chosen one. */
export interface Followed {
  readonly session: ClusterSession | undefined;
  readonly onDidChange: Listen<unknown>;
}

/** Calls `follow` with the cluster's session, now and after each change. What it returns ends with the next change. */
export function followSession(
  cluster: Followed,
  follow: (session: ClusterSession | undefined) => Disposable | undefined,
): Disposable {
  let current: Disposable | undefined;
  const listener = cluster.onDidChange(() => {
    current?.dispose();
    current = follow(cluster.session);
  });
  current = follow(cluster.session);
  return toDisposable(() => {
    listener.dispose();
    current?.dispose();
  });
}

/** Calls `look` now, after each change of the cluster's state, and when objects of these resources change. */
export function followResources(cluster: Followed, resources: readonly GroupResource[], look: () => void): Disposable {
  return followSession(cluster, (session) => {
    look();
    return session?.objects.onDidChangeOf(resources, look);
  });
}
