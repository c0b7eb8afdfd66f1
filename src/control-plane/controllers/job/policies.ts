import { type Job, type Pod, podCondition, type PodFailurePolicyRule } from '../../../kubernetes/api/index.ts';
import { type Indexes, parseIndexes, sizeOf, union } from './indexes.ts';

/** The rule of a pod failure policy that applies to a pod. */
export interface FailureMatch {
  /** FailJob, FailIndex, Ignore or Count. */
  readonly action: string;
  readonly message: string;
}

/** Finds the first rule that matches a failed pod. Kubernetes: job controller, matchPodFailurePolicy. */
export function matchFailurePolicy(job: Job, pod: Pod): FailureMatch | undefined {
  for (const [index, rule] of (job.spec.podFailurePolicy?.rules ?? []).entries()) {
    const cause = matchingExit(rule, pod) ?? matchingCondition(rule, pod);
    if (cause !== undefined)
      return { action: rule.action, message: `${cause} matching ${rule.action} rule at index ${index}` };
  }
  return undefined;
}

/** True if the policy says that the failure of this pod does not count. */
export function isIgnored(job: Job, pod: Pod): boolean {
  return matchFailurePolicy(job, pod)?.action === 'Ignore';
}

function matchingExit({ onExitCodes }: PodFailurePolicyRule, { metadata, status }: Pod): string | undefined {
  if (onExitCodes === undefined) return undefined;
  const { containerName, operator, values } = onExitCodes;
  for (const { name, state } of [...(status?.containerStatuses ?? []), ...(status?.initContainerStatuses ?? [])]) {
    const code = state?.terminated?.exitCode ?? 0;
    if (code !== 0 && (containerName ?? name) === name && values.includes(code) === (operator === 'In'))
      return `Container ${name} for pod ${metadata.namespace}/${metadata.name} failed with exit code ${code}`;
  }
  return undefined;
}

function matchingCondition({ onPodConditions }: PodFailurePolicyRule, pod: Pod): string | undefined {
  const match = onPodConditions?.find(({ type, status = 'True' }) => podCondition(pod, type)?.status === status);
  return match && `Pod ${pod.metadata.namespace}/${pod.metadata.name} has condition ${match.type}`;
}

/** The message for the first rule of the success policy that is met. Kubernetes: matchSuccessPolicy. */
export function matchSuccessPolicy(job: Job, succeeded: Indexes): string | undefined {
  if (succeeded.length === 0) return undefined;
  const index = (job.spec.successPolicy?.rules ?? []).findIndex(({ succeededIndexes, succeededCount }) => {
    if (succeededIndexes === undefined) return sizeOf(succeeded) >= (succeededCount ?? 0);
    const required = parseIndexes(succeededIndexes, job.spec.completions ?? 0);
    const inBoth = sizeOf(required) + sizeOf(succeeded) - sizeOf(union(required, succeeded));
    return required.length > 0 && inBoth >= Math.min(sizeOf(required), succeededCount ?? Number.POSITIVE_INFINITY);
  });
  return index < 0 ? undefined : `Matched rules at index ${index}`;
}
