import { addTo } from '../../../../base/index.ts';
import { controllerOf, type Pod } from '../../../../kubernetes/api/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { evaluatePod, violationReasons } from './evaluate.ts';
import { type LevelVersion, quotedLevel } from './namespace-policy.ts';
import { plural } from './pod-check.ts';

/**
 * When a namespace gets a stricter level, at most this many of its pods are checked, for at most this time. Kubernetes:
 * defaultNamespaceMaxPodsToCheck, defaultNamespacePodCheckTimeout.
 */
const podsCheckedMax = 3000;
const checkMsMax = 1000;

/** Says which pods of a namespace violate its new level. Kubernetes: EvaluatePodsInNamespace. */
export function warningsAboutPods(
  namespace: string,
  pods: readonly Pod[],
  enforce: LevelVersion,
  clock: Clock,
): readonly string[] {
  const endMs = clock.nowMs() + checkMsMax;
  const namesByReasons = new Map<string, string[]>();
  let checked = 0;
  for (const { metadata, spec } of prioritized(pods).slice(0, podsCheckedMax)) {
    const reasons = violationReasons(evaluatePod(enforce, spec, metadata.annotations));
    if (reasons !== '') addTo(namesByReasons, reasons, metadata.name);
    checked++;
    if (clock.nowMs() > endMs) break;
  }
  const texts = [...namesByReasons].map(([reasons, names]) => {
    const [first, ...others] = names.sort();
    return `${first}${others.length === 0 ? '' : ` (and ${others.length} other ${plural('pod', others)})`}: ${reasons}`;
  });
  const warnings: string[] = [];
  if (checked < pods.length)
    warnings.push(
      `new PodSecurity enforce level only checked against the first ${checked} of ${pods.length} existing pods`,
    );
  if (texts.length > 0)
    warnings.push(
      `existing pods in namespace ${JSON.stringify(namespace)} violate the new PodSecurity enforce level ${quotedLevel(enforce)}`,
    );
  return [...warnings, ...texts.sort()];
}

/** Pods of one controller are similar, so one of each is checked first. */
function prioritized(pods: readonly Pod[]): readonly Pod[] {
  const seen = new Set<string>();
  const first: Pod[] = [];
  const alike: Pod[] = [];
  for (const pod of pods) {
    const controller = controllerOf(pod)?.uid;
    if (controller !== undefined && seen.has(controller)) alike.push(pod);
    else first.push(pod);
    if (controller !== undefined) seen.add(controller);
  }
  return [...first, ...alike];
}
