import { atLeast, validateDnsSubdomain, validateImmutable, validateQualifiedName } from '../field-checks.ts';
import { duplicate, type FieldError, forbidden } from '../field-error.ts';
import { validateIp } from '../ip.ts';
import { validateObjectMetaUpdate } from '../object-meta-validation.ts';
import type { Container, Pod, PodCondition, PodSpec, PodStatus } from '../types.ts';
import { validatePodAnnotations } from './pod-spec/template-validation.ts';
import { validateMirrorAnnotation } from './pod-validation.ts';

/** Kubernetes: core validation, ValidatePodStatusUpdate. */
export function validatePodStatusUpdate(next: Pod, old: Pod): readonly FieldError[] {
  const errors: FieldError[] = validateObjectMetaUpdate(next.metadata, old.metadata);
  const { annotations } = next.metadata;
  if (annotations && annotations !== old.metadata.annotations) {
    validateMirrorAnnotation(next, old, errors);
    validatePodAnnotations(annotations, next.spec, 'metadata.annotations', errors);
  }
  const status = next.status ?? {};
  if (status.conditions && status.conditions !== old.status?.conditions) validateConditions(status.conditions, errors);
  if (status.nominatedNodeName && status.nominatedNodeName !== old.status?.nominatedNodeName) {
    validateDnsSubdomain(status.nominatedNodeName, 'status.nominatedNodeName', errors);
    if (old.spec.nodeName)
      errors.push(forbidden('status.nominatedNodeName', 'may not be set on pods that are already bound to a node'));
  }
  validateGeneration(status.observedGeneration, 'status.observedGeneration', errors);
  validateImmutable(status.qosClass, old.status?.qosClass, 'status.qosClass', errors);
  // If one container can restart all others, every container may start again.
  if (!restartsAll(old.spec)) {
    validateTransitions(status, old, 'containerStatuses', old.spec.containers, errors);
    validateTransitions(status, old, 'initContainerStatuses', old.spec.initContainers, errors);
  }
  validateTransitions(status, old, 'ephemeralContainerStatuses', undefined, errors);
  if (status.podIPs !== old.status?.podIPs) validateIps(status.podIPs, 'status.podIPs', errors);
  if (status.hostIPs !== old.status?.hostIPs) validateIps(status.hostIPs, 'status.hostIPs', errors);
  return errors;
}

/** A container that has ended and may not restart can't run again. Kubernetes: ValidateContainerStateTransition. */
function validateTransitions(
  next: PodStatus,
  old: Pod,
  list: 'containerStatuses' | 'initContainerStatuses' | 'ephemeralContainerStatuses',
  containers: readonly Container[] | undefined,
  errors: FieldError[],
): void {
  const statuses = old.status?.[list];
  if (statuses === undefined || next[list] === statuses) return;
  statuses.forEach((status, index) => {
    const terminated = status.state?.terminated;
    if (!terminated) return;
    const after = next[list]?.find((other) => other.name === status.name);
    if (after === undefined || after.state?.terminated) return;
    const container = containers?.find((each) => each.name === status.name);
    if (container !== undefined && mayRestart(container, old.spec, terminated.exitCode)) return;
    errors.push(forbidden(`status.${list}[${index}].state`, 'may not be transitioned to non-terminated state'));
  });
}

function restartsAll({ containers, initContainers }: PodSpec): boolean {
  const hasRule = (container: Container) =>
    container.restartPolicyRules?.some((rule) => rule.action === 'RestartAllContainers') === true;
  return containers?.some(hasRule) === true || initContainers?.some(hasRule) === true;
}

/**
 * The container's restart rules count first, then its own policy, then the pod's policy.
 * Kubernetes: ContainerShouldRestart.
 */
function mayRestart(container: Container, spec: PodSpec, exitCode: number): boolean {
  const matches = container.restartPolicyRules?.some(
    ({ action, exitCodes }) =>
      action === 'Restart' &&
      exitCodes !== undefined &&
      (exitCodes.values ?? []).includes(exitCode) === (exitCodes.operator === 'In'),
  );
  if (matches === true) return true;
  const policy = container.restartPolicy ?? spec.restartPolicy;
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

const systemConditions = new Set(['PodScheduled', 'Ready', 'Initialized']);

const validateGeneration = atLeast(0, 'must be a non-negative integer');

/** Kubernetes: core validation, validatePodConditions. */
function validateConditions(conditions: readonly PodCondition[], errors: FieldError[]): void {
  conditions.forEach(({ type = '', observedGeneration = 0 }, index) => {
    const path = `status.conditions[${index}]`;
    if (observedGeneration < 0) validateGeneration(observedGeneration, `${path}.observedGeneration`, errors);
    if (systemConditions.has(type)) return;
    validateQualifiedName(type, `${path}.Type`, errors);
  });
}

function validateIps(ips: readonly { readonly ip?: string }[] | undefined, path: string, errors: FieldError[]): void {
  const seen = new Set<string>();
  ips?.forEach(({ ip = '' }, index) => {
    validateIp(ip, `${path}[${index}]`, errors);
    if (seen.has(ip)) errors.push(duplicate(`${path}[${index}]`, ip));
    seen.add(ip);
  });
}
