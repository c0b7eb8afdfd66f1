import type { Pod } from '../../../kubernetes/api/index.ts';
import { type ContainerFacts, containerSpec } from './pod-facts.ts';

/**
 * True if a main or init container starts again after this exit code. Its own rules and policy come before the pod's.
 * Kubernetes: api/v1/pod, ContainerShouldRestart.
 */
export function restartsAfter(pod: Pod, { name, kind }: ContainerFacts, exitCode: number): boolean {
  if (kind === 'init' && exitCode === 0) return false;
  const { restartPolicy = pod.spec.restartPolicy ?? 'Always', restartPolicyRules = [] } =
    containerSpec(pod, name) ?? {};
  const hasRule = restartPolicyRules.some(
    ({ exitCodes }) => exitCodes && (exitCodes.values ?? []).includes(exitCode) === (exitCodes.operator === 'In'),
  );
  return hasRule || restartPolicy === 'Always' || (restartPolicy === 'OnFailure' && exitCode !== 0);
}
