import { type PodMetrics, podMetrics, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Disposable, toDisposable } from '../../../../base/index.ts';
import { type CpuUse, toCpuUse } from '../../../graph/index.ts';
import type { GraphCpu } from '../../../protocol/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { type ClusterSession, isWhole } from '../../cluster/connection/session.ts';

/** The time between an answer and the next question. */
const restMs = 3000;
/** The metrics API has no pages, so a cluster with more pods is not asked. */
const podsMax = 500;

/** Sends what the pods use to the graph, again and again, until it is disposed. */
export function sendCpu(
  cluster: { readonly session: ClusterSession | undefined },
  clock: Clock,
  post: (message: GraphCpu) => void,
): Disposable {
  let isEnded = false;
  const ask = async () => {
    // Without an answer, the graph shows no numbers rather than old ones.
    const use = await readCpu(cluster.session).catch(() => ({}));
    if (isEnded) return;
    post({ type: 'cpu', use });
    timer = clock.schedule(restMs, () => void ask());
  };
  let timer = clock.schedule(0, () => void ask());
  return toDisposable(() => {
    isEnded = true;
    timer.dispose();
  });
}

async function readCpu(session: ClusterSession | undefined): Promise<CpuUse> {
  const served = session?.discovery.ofGroupKind(podMetrics.group, podMetrics.kind);
  if (session === undefined || served === undefined) return {};
  const namespace = session.other?.namespace;
  const pods = session.objects.informer(resourceRefs.Pod);
  await pods.waitForSync();
  if (!isWhole(session, resourceRefs.Pod, namespace) || pods.lister.size > podsMax) return {};
  const { items } = await session.client.resource(served).list(namespace === undefined ? {} : { namespace });
  return toCpuUse(items.slice(0, podsMax) as PodMetrics[]);
}
