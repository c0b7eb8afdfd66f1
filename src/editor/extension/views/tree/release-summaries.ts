import { createMutex, messageOf } from '../../../../base/index.ts';
import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { revisionInSecret } from '../../../../project/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import type { RunReleaseJob } from '../../editing/releases/release-thread.ts';
import type { TreeSource } from './tree-entry.ts';

type Summary = ReturnType<TreeSource['summaryOf']>;

/**
 * Makes the tree's `summaryOf`. Helm's thread unpacks each Secret once, and `onRead` is called after each. A summary
 * lives as long as the watch keeps that version of its Secret.
 */
export function createReleaseSummaries(
  runJob: RunReleaseJob,
  onRead: () => void,
): (session: Pick<ClusterSession, 'transport'>, secret: KubernetesObject) => Summary {
  const summaries = new WeakMap<KubernetesObject, Summary>();
  const oneAtATime = createMutex(); // each running job has a thread of its own
  return ({ transport }, secret) => {
    const revision = revisionInSecret(secret);
    if (revision === undefined || summaries.has(secret)) return summaries.get(secret);
    const { name, namespace, version } = revision;
    summaries.set(secret, undefined);
    void oneAtATime(() => runJob({ transport, namespace }, 'summarizeRevision', name, version))
      .catch((error: unknown) => ({ error: messageOf(error) }))
      .then((summary) => {
        summaries.set(secret, summary);
        onRead();
      });
    return undefined;
  };
}
