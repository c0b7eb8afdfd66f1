import {
  certificateSigningRequests,
  type CertificateSigningRequest,
  formatTime,
  type KubernetesObject,
  prepareEphemeralContainers,
  prepareForApproval,
  prepareNamespaceFinalize,
  preparePodResize,
  validateApproval,
  validateNamespaceFinalize,
  validatePodEphemeralContainersUpdate,
  validatePodResize,
  withConditionTimes,
  type FieldError,
} from '../../../../kubernetes/api/index.ts';
import { checkName, objectFromBody } from '../body.ts';
import type { SubresourceHandler } from '../handlers.ts';
import { patchObject } from '../patch.ts';
import { getExisting, getObject } from '../get-and-watch.ts';
import { guaranteedUpdate, updateObject, type UpdateRules } from '../update.ts';

// These subresources take the whole object, and write a part of it by rules of their own.

/** pods/…/resize: changes the CPU and memory of a running pod. Kubernetes: registry/core/pod/storage, ResizeREST. */
export const podResize = handlerOf(rulesOf(preparePodResize, validatePodResize));

/** pods/…/ephemeralcontainers: adds containers for debugging. Kubernetes: EphemeralContainersREST. */
export const podEphemeralContainers = handlerOf(
  rulesOf(prepareEphemeralContainers, validatePodEphemeralContainersUpdate),
);

/** …/approval: approves or denies a request. Kubernetes: pkg/registry/certificates, ApprovalREST. */
export const certificateApproval = handlerOf(
  rulesOf(
    (next, old, nowMs) => prepareForApproval(withConditionTimes(next, old, formatTime(nowMs)), old),
    validateApproval,
  ),
);

const { strategy } = certificateSigningRequests;

/** …/status: sets the certificate, or the failure. Kubernetes: pkg/registry/certificates, StatusREST. */
export const certificateStatus = handlerOf(
  rulesOf<CertificateSigningRequest>(
    (next, old, nowMs) =>
      withConditionTimes(strategy.prepareForStatusUpdate?.(next, old) ?? next, old, formatTime(nowMs)),
    (next, old) => strategy.validateStatusUpdate?.(next, old) ?? [],
  ),
);

const finalizeRules = rulesOf(prepareNamespaceFinalize, validateNamespaceFinalize);

/** PUT namespaces/…/finalize. A deleted namespace goes when it loses its last finalizer. */
export const namespaceFinalize: SubresourceHandler = {
  update(deps, call, name) {
    const body = objectFromBody(call, call.body);
    checkName(name, body);
    return guaranteedUpdate(deps, call, name, getExisting(call, name), () => body, finalizeRules);
  },
};

function rulesOf<T extends KubernetesObject>(
  prepare: (next: T, old: T, nowMs: number) => T,
  validate: (next: T, old: T) => readonly FieldError[],
): UpdateRules {
  return { prepare, validate };
}

function handlerOf(rules: UpdateRules): SubresourceHandler {
  return {
    get: getObject,
    update: (deps, call, name) => updateObject(deps, call, name, rules),
    patch: (deps, call, name) => patchObject(deps, call, name, rules),
  };
}
