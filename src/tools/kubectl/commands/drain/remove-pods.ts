import { hintAtStoppingPods } from '../../server/stop-hints.ts';
import { formatDuration } from '../../../../formats/index.ts';
import { hasReason, type Pod, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { allowNotFound, Errors, fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { printNames } from '../../printers/name.ts';
import { podPath } from '../../resources/pods.ts';
import { isEndingLong } from './choose-pods.ts';

/** How pods are removed from a node. */
export interface Removal {
  /** Below 0: each pod keeps its own grace period. */
  readonly gracePeriodSeconds: number;
  readonly isServerDryRun: boolean;
  /** True: evicts the pods, which respects PodDisruptionBudgets. False: deletes them. */
  readonly evicts: boolean;
  /** 0: no limit. */
  readonly timeoutMs: number;
  /** Does not wait for pods whose deletion began more than this many seconds ago. 0: waits for all. */
  readonly skipSeconds: number;
}

const retryMs = 5000;

/**
 * Evicts or deletes all pods at the same time, and waits until they are gone. Throws Errors. Kubernetes:
 * drain.Helper.DeleteOrEvictPods.
 */
export async function removePods(kubectl: Kubectl, pods: readonly Pod[], removal: Removal): Promise<void> {
  const { clock } = kubectl.machine;
  const endMs = removal.timeoutMs === 0 ? Number.POSITIVE_INFINITY : clock.elapsedMs() + removal.timeoutMs;
  const remove = removal.evicts ? evict : deletePod;
  const errors: unknown[] = [];
  await Promise.all(
    pods.map((pod) => remove(kubectl, pod, removal, endMs).catch((error: unknown) => void errors.push(error))),
  );
  if (errors.length > 0) throw new Errors(errors);
}

const optionsOf = ({ gracePeriodSeconds, isServerDryRun }: Removal) => ({
  ...(gracePeriodSeconds < 0 ? {} : { gracePeriodSeconds }),
  ...(isServerDryRun ? { dryRun: ['All'] } : {}),
});

async function deletePod(kubectl: Kubectl, pod: Pod, removal: Removal, endMs: number): Promise<void> {
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', ...optionsOf(removal) };
  await kubectl.api.request('DELETE', podPath(pod), { body }).catch(allowNotFound);
  if (!removal.isServerDryRun) await waitUntilGone(kubectl, pod, removal, endMs, 'deleted');
}

async function evict(kubectl: Kubectl, pod: Pod, removal: Removal, endMs: number): Promise<void> {
  const { api, machine } = kubectl;
  const { name, namespace } = pod.metadata;
  const title = `pods/${JSON.stringify(name)} -n ${JSON.stringify(namespace)}`;
  for (;;) {
    await kubectl.print(`evicting pod ${namespace}/${name}${removal.isServerDryRun ? ' (server dry run)' : ''}`);
    if (machine.clock.elapsedMs() >= endMs)
      fail(`error when evicting ${title}: global timeout reached: ${formatDuration(removal.timeoutMs)}`);
    try {
      await api.request('POST', podPath(pod, 'eviction'), {
        retryMsMax: endMs - machine.clock.elapsedMs(),
        body: {
          apiVersion: 'policy/v1',
          kind: 'Eviction',
          metadata: { name, namespace },
          deleteOptions: optionsOf(removal),
        },
      });
      break;
    } catch (error) {
      if (hasReason(error, 'NotFound')) return;
      if (!hasReason(error, 'TooManyRequests')) fail(`error when evicting ${title}: ${messageOf(error)}`);
      await kubectl.tell(`error when evicting ${title} (will retry after 5s): ${messageOf(error)}`);
      await machine.clock.sleep(retryMs);
    }
  }
  if (removal.isServerDryRun) return;
  await waitUntilGone(kubectl, pod, removal, endMs, 'evicted').catch((error: unknown) =>
    fail(
      `error when waiting for pod ${JSON.stringify(name)} in namespace ${JSON.stringify(namespace)} to terminate: ${messageOf(error)}`,
    ),
  );
}

async function waitUntilGone(
  kubectl: Kubectl,
  pod: Pod,
  { skipSeconds }: Removal,
  endMs: number,
  done: string,
): Promise<void> {
  const { api, machine, write, print } = kubectl;
  let now: KubernetesObject | undefined;
  const hints = hintAtStoppingPods(kubectl, () => now);
  try {
    for (;;) {
      now = await api.get(podPath(pod)).catch(allowNotFound);
      if (now === undefined || now.metadata.uid !== pod.metadata.uid) return write(printNames(pod, done));
      if (isEndingLong(now as Pod, skipSeconds, api.nowMs()))
        return print(
          `pod ${JSON.stringify(pod.metadata.name)} has DeletionTimestamp older than ${skipSeconds} seconds, skipping`,
        );
      if (machine.clock.elapsedMs() >= endMs) fail('context deadline exceeded');
      await machine.clock.sleep(1000);
    }
  } finally {
    hints.dispose();
  }
}
