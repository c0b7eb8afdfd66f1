import { type PodMetrics, podMetrics, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { type Disposable, toDisposable } from '../../../../base/index.ts';
import { measuredPodsMax, toPodUsage } from '../../../graph/index.ts';
import type { GraphUsage } from '../../../protocol/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { type ClusterSession, isWhole } from '../../cluster/connection/session.ts';

/** The time between an answer and the next question. */
const restMs = 3000;
const noMetrics: GraphUsage = { type: 'usage', use: {}, gap: 'noMetrics' };

/** Sends what the pods use to the graph, again and again, until it is disposed. */
export function sendUsage(
  cluster: { readonly session: ClusterSession | undefined },
  clock: Clock,
  post: (message: GraphUsage) => void,
): Disposable {
  let isEnded = false;
  const ask = async () => {
    // Without an answer, the graph shows no numbers rather than old ones.
    const usage = await readUsage(cluster.session).catch(() => noMetrics);
    if (isEnded) return;
    post(usage);
    timer = clock.schedule(restMs, () => void ask());
  };
  let timer = clock.schedule(0, () => void ask());
  return toDisposable(() => {
    isEnded = true;
    timer.dispose();
  });
}

async function readUsage(session: ClusterSession | undefined): Promise<GraphUsage> {
  const served = session?.discovery.ofGroupKind(podMetrics.group, podMetrics.kind);
  if (session === undefined || served === undefined) return noMetrics;
  const namespace = session.other?.namespace;
  const pods = session.objects.informer(resourceRefs.Pod);
  await pods.waitForSync();
  if (!isWhole(session, resourceRefs.Pod, namespace) || pods.lister.size > measuredPodsMax)
    return { ...noMetrics, gap: 'tooMany' };
  const { items } = await session.client.resource(served).list(namespace === undefined ? {} : { namespace });
  return { type: 'usage', use: toPodUsage(items.slice(0, measuredPodsMax) as PodMetrics[]) };
}
