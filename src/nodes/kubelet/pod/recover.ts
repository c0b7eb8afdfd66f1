import { parseOptionalTime, type PodStatus, placeholderConditionPrefix } from '../../../kubernetes/api/index.ts';
import type { ContainerFacts, ContainerRun } from './pod-facts.ts';

/**
 * Fills in the facts of containers from the status that an earlier kubelet wrote. Containers that were running ended
 * with the host. Ended containers stay ended. Returns true if any was running.
 */
export function recoverContainers(
  containers: readonly ContainerFacts[],
  status: PodStatus | undefined,
  nowMs: number,
): boolean {
  const statuses = [
    ...(status?.initContainerStatuses ?? []),
    ...(status?.containerStatuses ?? []),
    ...(status?.ephemeralContainerStatuses ?? []),
  ];
  for (const old of statuses) {
    const container = containers.find(({ name }) => name === old.name);
    if (container === undefined) continue;
    container.restartCount = old.restartCount;
    container.last = old.lastState?.terminated;
    const { running, terminated } = old.state ?? {};
    if (running === undefined && terminated === undefined) {
      container.hasRun = container.last !== undefined;
      continue;
    }
    const containerId = (terminated?.containerID ?? old.containerID ?? '').replace('drydock://', '');
    const run: ContainerRun = {
      containerId,
      image: old.image,
      imageId: old.imageID,
      placeholder: status?.conditions?.find(({ type }) => type === placeholderConditionPrefix + old.name)?.message,
      user: old.user,
      startedAtMs: parseOptionalTime(terminated?.startedAt ?? running?.startedAt) ?? nowMs,
      finishedAtMs: parseOptionalTime(terminated?.finishedAt) ?? nowMs,
      // A container runtime reports this for containers that it finds dead after the node has restarted.
      exitCode: terminated?.exitCode ?? 255,
      reason: terminated?.reason ?? 'Unknown',
      ...(terminated?.message === undefined ? {} : { message: terminated.message }),
    };
    container.hasRun = true;
    container.newestRun = run;
    container.phase = { type: 'exited', run };
  }
  return statuses.some((old) => old.state?.running !== undefined);
}
