import type { Disposable } from '../../../../base/index.ts';
import { type CustomKind, kindsOfDefinition } from '../../../language/index.ts';
import { findDefinitions } from '../../cluster/connection/discovery.ts';
import { type Followed, followSession } from '../../cluster/connection/follow-session.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';

type SetKinds = (kinds: readonly CustomKind[]) => Promise<void>;

/** Updates the language server's kinds and the discovery when the cluster's CustomResourceDefinitions change. */
export function followCustomKinds(cluster: Followed, setKinds: SetKinds): Disposable {
  let hasKinds = false;
  const setUnlessNone: SetKinds = async (kinds) => {
    if (hasKinds || kinds.length > 0) await setKinds(kinds); // otherwise the language server need not start
    hasKinds = kinds.length > 0;
  };
  return followSession(cluster, (session) => session && followDefinitions(session, setUnlessNone));
}

function followDefinitions(session: ClusterSession, setKinds: SetKinds): Disposable | undefined {
  const resource = findDefinitions(session.discovery);
  if (resource === undefined) return undefined;
  const informer = session.objects.informer(resource);
  let known = 0;
  const look = () => {
    const kinds = informer.lister.list().flatMap(kindsOfDefinition);
    void setKinds(kinds).catch(() => undefined); // if this fails, the editor knows fewer kinds
    if (kinds.length + known > 0) void session.refreshDiscovery().catch(() => undefined); // the next change tries again
    known = kinds.length;
  };
  if (informer.hasSynced) look();
  return session.objects.onDidChangeOf([resource], look);
}
