/** Finds the pods that had to be killed. Pure. */
import type { AppliedObject, PodRecord, Weakness } from '../../../../formats/messages/index.ts';
import { timeOf } from './pod-history.ts';
import type { ScenarioOutcome } from './scenario.ts';

/** No computer is so busy that a program which wants to end needs longer. */
const certainMsMin = 10_000;

/** True if a container of a deleted pod was killed long after its stop signal. */
export function isLongKill({ events }: PodRecord, container: string | undefined): boolean {
  const timeOfOwn = (type: string): number | undefined =>
    events.findLast((event) => event.type === type && event.container === container)?.atMs;
  const signalledMs = timeOfOwn('signalled') ?? Number.POSITIVE_INFINITY;
  return (timeOfOwn('killed') ?? 0) - signalledMs >= certainMsMin;
}

/** `pods` are those of the workload that had their whole grace period. The containers `standIns` don't count. */
export function judgeKills(
  workload: AppliedObject,
  pods: readonly PodRecord[],
  standIns: readonly string[],
  graceMs: number,
): Required<Pick<ScenarioOutcome, 'weaknesses' | 'doubts'>> {
  const kills = pods.flatMap((pod) =>
    pod.events
      .filter(({ type, container = '' }) => type === 'killed' && !standIns.includes(container))
      .map(({ atMs, container }) => ({ pod, container, afterMs: atMs - timeOf(pod, 'deleting') }))
      .filter(({ afterMs }) => afterMs >= 0),
  );
  const [first] = kills;
  if (first === undefined) return { weaknesses: [], doubts: [] };
  const uids = [...new Set(kills.map(({ pod }) => pod.uid))];
  // A busy computer kills late.
  const found: Weakness[] = [{ type: 'killed', workload, pods: uids, afterMs: Math.min(first.afterMs, graceMs) }];
  const isCertain = kills.some(({ pod, container }) => isLongKill(pod, container));
  return isCertain ? { weaknesses: found, doubts: [] } : { weaknesses: [], doubts: found };
}
