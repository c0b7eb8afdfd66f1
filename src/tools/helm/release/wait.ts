import { message } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { fail } from '../errors.ts';
import { type Item, liveObject } from './objects.ts';
import { readiness, type Verdict } from './readiness.ts';
import type { Cluster, Manner } from './release.ts';

const pauseMsMin = 100;
const pauseMsMax = 1000;
/** Helm takes this for --timeout 0. */
const usualTimeoutMs = 30_000;

/** Waits as --wait and --wait-for-jobs ask. */
export async function waitAsAsked(cluster: Cluster, items: readonly Item[], manner: Manner): Promise<void> {
  if (manner.waits) await waitUntil(cluster, items, manner.timeoutMs, (live) => readiness(live, manner.waitsForJobs));
}

/** Waits until none of the objects is left. */
export function waitUntilGone(cluster: Cluster, items: readonly Item[], timeoutMs: number): Promise<void> {
  const verdictOf = (live: KubernetesObject | undefined): Verdict =>
    live === undefined
      ? { status: 'Current', message: '' }
      : { status: 'Terminating', message: readiness(live).message };
  return waitUntil(cluster, items, timeoutMs, verdictOf, 'still exists');
}

/** Waits until each object has been current or has failed. Rejects if one has failed, and after the time. */
export async function waitUntil(
  cluster: Cluster,
  items: readonly Item[],
  timeoutMs: number,
  verdictOf: (live: KubernetesObject | undefined) => Verdict,
  complaint = 'not ready',
): Promise<void> {
  const { clock } = cluster.machine;
  const endMs = clock.elapsedMs() + (timeoutMs || usualTimeoutMs);
  const open = new Map<Item, Verdict | undefined>(items.filter(({ name }) => name).map((item) => [item, undefined]));
  for (let pauseMs = pauseMsMin; ; pauseMs = Math.min(pauseMs * 1.5, pauseMsMax)) {
    for (const item of open.keys()) {
      const verdict = verdictOf(await liveObject(cluster, item));
      if (verdict.status === 'Current') open.delete(item);
      else open.set(item, verdict);
    }
    const [first] = open.keys();
    if (first === undefined) return;
    const leftMs = endMs - clock.elapsedMs();
    const isDecided = [...open.values()].every((verdict) => verdict?.status === 'Failed');
    if (isDecided || leftMs <= 0) {
      const lines = [...open].map(
        ([{ mapping, namespace, name }, verdict]) =>
          `resource ${mapping.kind}/${namespace}/${name} ${complaint}. status: ${verdict?.status}, message: ${verdict?.message}`,
      );
      fail([...lines, ...(isDecided ? [] : ['context deadline exceeded'])].join('\n'), whereToLook(first));
    }
    await cluster.pause(Math.min(pauseMs, leftMs));
  }
}

const whereToLook = ({ namespace }: Item) =>
  message('To see why: kubectl events {0}', namespace ? `-n ${namespace}` : '-A');
