import type { Pod } from '../api/index.ts';
import { maskSecrets } from './mask-secrets.ts';
import { sourceOf } from './pod-source.ts';
import type { Reason } from './reason.ts';
import { schedulerDownReason } from './rules/component-down.ts';
import { tracedCrashReason } from './rules/crash-cause.ts';
import { withExitCode } from './rules/crash.ts';
import { deletionReason } from './rules/deletion.ts';
import { endlessTaskAdvice } from './rules/endless-task.ts';
import { imageReason } from './rules/image.ts';
import { failureOf, isHistory, jobOf } from './rules/job.ts';
import { sidecarReason } from './rules/job-sidecar.ts';
import { configReason } from './rules/missing-config.ts';
import { lostReason } from './rules/node.ts';
import { otherReason } from './rules/unknown-reason.ts';
import { pendingReason } from './rules/pending.ts';
import { gatedReason } from './rules/pending-placement.ts';
import { rolloutDeadlockReason, waitsForLeavingPod } from './rules/pending-rollout.ts';
import { podVolumeReason, waitsBrieflyForClaims } from './rules/pod-volumes.ts';
import { evictedReason } from './rules/pressure.ts';
import { probeReason } from './rules/probe.ts';
import { slowHookReason } from './rules/slow-hook.ts';
import { trustReason } from './rules/trust.ts';
import { initReason, schedulerReason } from './rules/no-scheduler-and-slow-init.ts';
import { type HealthView, refOf } from './viewed-objects.ts';

/** The first rule that knows the reason decides. A failed check comes before the crash that it causes. */
const rules: readonly ((pod: Pod, view: HealthView) => Reason | undefined)[] = [
  lostReason,
  evictedReason,
  trustReason,
  imageReason,
  podVolumeReason,
  configReason,
  probeReason,
  (pod, view) => withExitCode(tracedCrashReason(pod, view), pod),
  sidecarReason,
  gatedReason,
  schedulerDownReason,
  rolloutDeadlockReason,
  pendingReason,
  schedulerReason,
  initReason,
  otherReason,
  slowHookReason,
  (pod, view) => endlessTaskAdvice(pod, 'initContainers', view),
];

/** Why a pod is not as it should be. */
export function podReason(pod: Pod, view: HealthView): Reason | undefined {
  if (pod.metadata.deletionTimestamp !== undefined) return deletionReason(pod, 'Pod', view);
  const job = jobOf(pod, view);
  if (job !== undefined && isHistory(job, view)) return undefined;
  // Once a Job has given up, that is the problem, and its pods only show why.
  const cause = job !== undefined && failureOf(job) !== undefined ? { cause: refOf(job, 'Job') } : {};
  if (waitsBrieflyForClaims(pod, view) || waitsForLeavingPod(pod, view)) return undefined;
  for (const rule of rules) {
    const found = rule(pod, view);
    if (found === undefined) continue;
    const reason = maskSecrets(found, pod, view);
    const source = sourceOf(pod, view);
    return source === undefined || source.object === pod ? reason : { ...reason, ...cause, writtenAs: source.ref };
  }
  return undefined;
}

/** The reason of the first of some pods that has one. Looks only at a few, because pods of one kind fail alike. */
export function firstReason(pods: Iterable<Pod>, view: HealthView): Reason | undefined {
  let count = 0;
  for (const pod of pods) {
    const reason = podReason(pod, view);
    if (reason !== undefined) return reason;
    if (++count === podsMax) return undefined;
  }
  return undefined;
}

const podsMax = 5;
