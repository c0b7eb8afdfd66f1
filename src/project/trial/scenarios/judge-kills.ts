/** Finds the pods that had to be killed. Pure. */
import type { AppliedObject, PodRecord, Weakness } from '../../../formats/messages/index.ts';
import { isLongKill, timeOf } from './pod-history.ts';
import type { ScenarioOutcome } from './scenario.ts';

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
