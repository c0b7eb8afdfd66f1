import { serverText } from '../../base/index.ts';
import type { ServedResources } from '../../control-plane/controllers/index.ts';
import type { Client } from '../../kubernetes/client/index.ts';
import { readAccountFile } from '../shared/pod-transport.ts';
import { jobs, type KubernetesObject, pods, replicaSets, type ResourceRef } from '../../kubernetes/api/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import type { RepoServer } from '../../platform/index.ts';

/** What one cluster offers to add-ons, unchecked. A program uses it only through `createLabAccess`. */
export interface LabServices {
  /** Acts as the lab itself. */
  readonly labClient: Client;
  readonly repoServer: RepoServer | undefined;
  served(): ServedResources;
  /** The token's user, if the lab's API server accepts it. */
  reviewToken(token: string): Promise<{ readonly name: string; readonly mayWriteApplications: boolean } | undefined>;
}

/** What Argo CD's pods get from the lab, in place of their repo server and their cache in Redis. */
export interface LabAccess {
  readonly served: ServedResources;
  readonly repoServer: RepoServer;
  /** Rejects unless the pod's ServiceAccount may write Applications. The other functions check this too. */
  checkRights(): Promise<void>;
  /** The ReplicaSets, Jobs and pods of a namespace. */
  listDependents(namespace: string): Promise<readonly KubernetesObject[]>;
}

/** Gives one process its access. */
export function createLabAccess(
  { labClient, repoServer, served, reviewToken }: LabServices,
  process: Process,
): LabAccess {
  async function checkRights(): Promise<void> {
    const user = await reviewToken(readAccountFile(process, 'token'));
    if (user === undefined) throw new Error("the API server does not accept the pod's token");
    if (!user.mayWriteApplications)
      throw new Error(
        serverText(
          '{0} may not get, patch and delete all objects of the cluster. In the lab, Argo CD needs the ClusterRoles of its install.yaml or its chart.',
          user.name,
        ),
      );
  }
  return {
    served: served(),
    checkRights,
    repoServer: {
      async ask(request, onChange) {
        await checkRights();
        if (repoServer === undefined) throw new Error('This cluster reads no git repositories.');
        return repoServer.ask(request, onChange);
      },
    },
    async listDependents(namespace) {
      await checkRights();
      const kinds: readonly ResourceRef<KubernetesObject>[] = [replicaSets, jobs, pods];
      const lists = await Promise.all(kinds.map((kind) => labClient.resource(kind).list({ namespace })));
      return lists.flatMap(({ items }) => items);
    },
  };
}
