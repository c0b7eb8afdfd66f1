import { type FieldError, invalid, required } from '../field-error.ts';
import type { CustomResourceDefinition, CustomResourceDefinitionCondition } from './types.ts';

/** This annotation contains the approval for an API in one of Kubernetes' own groups. */
const annotationApiApproved = 'api-approved.kubernetes.io';
const see = 'see https://github.com/kubernetes/enhancements/pull/1111';

const conditionReasons = {
  approved: 'ApprovedAnnotation',
  bypassed: 'UnapprovedAnnotation',
  missing: 'MissingAnnotation',
  invalid: 'InvalidAnnotation',
};

type Approval = { readonly state: keyof typeof conditionReasons; readonly reason: string };

/** True for Kubernetes' own groups. Kubernetes: apihelpers.IsProtectedCommunityGroup. */
function isProtectedGroup(group: string): boolean {
  return (
    group === 'k8s.io' || group.endsWith('.k8s.io') || group === 'kubernetes.io' || group.endsWith('.kubernetes.io')
  );
}

/** Kubernetes: apihelpers.GetAPIApprovalState. */
function approvalOf(definition: CustomResourceDefinition): Approval {
  const text = definition.metadata.annotations?.[annotationApiApproved] ?? '';
  if (text === '')
    return {
      state: 'missing',
      reason: `protected groups must have approval annotation "${annotationApiApproved}", ${see}`,
    };
  if (text.startsWith('unapproved')) return { state: 'bypassed', reason: `not approved: ${JSON.stringify(text)}` };
  if (/^[A-Za-z][A-Za-z0-9+.-]*:\/\/[^/?#\s]+/.test(text)) return { state: 'approved', reason: `approved in ${text}` };
  return {
    state: 'invalid',
    reason: `protected groups must have approval annotation "${annotationApiApproved}" with either a URL or a reason starting with "unapproved", ${see}`,
  };
}

/** Kubernetes: apiextensions validation, validateAPIApproval. */
export function validateApproval(
  definition: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
  errors: FieldError[],
): void {
  if (!isProtectedGroup(definition.spec.group)) return;
  const { state, reason } = approvalOf(definition);
  if (old !== undefined && approvalOf(old).state === state) return;
  const path = `metadata.annotations[${annotationApiApproved}]`;
  if (state === 'invalid') errors.push(invalid(path, definition.metadata.annotations?.[annotationApiApproved], reason));
  else if (state === 'missing') errors.push(required(path, reason));
}

/**
 * The condition KubernetesAPIApprovalPolicyConformant. Returns undefined for groups that need no approval.
 * Kubernetes: controller/apiapproval, calculateCondition.
 */
export function approvalCondition(
  definition: CustomResourceDefinition,
): Omit<CustomResourceDefinitionCondition, 'lastTransitionTime'> | undefined {
  if (!isProtectedGroup(definition.spec.group)) return undefined;
  const { state, reason } = approvalOf(definition);
  const status = state === 'approved' ? 'True' : 'False';
  return { type: 'KubernetesAPIApprovalPolicyConformant', status, reason: conditionReasons[state], message: reason };
}
