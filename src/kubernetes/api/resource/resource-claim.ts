import { defineResource, statusSubresource } from '../define-resource.ts';
import { validateImmutable } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withSpecAndMetadataOf, withStatusOf } from '../strategy-parts.ts';
import type { AllocationResult, ResourceV1ResourceClaim } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';
import { defaultClaimSpec, defaultTolerations, requestNamesOf, validateClaimSpec } from './resource-claim-spec.ts';
import { validateClaimStatus, withoutDeallocatedDevices } from './resource-claim-status.ts';

/** Kubernetes: pkg/registry/resource/resourceclaim. */
export const resourceClaims = defineResource<ResourceV1ResourceClaim>({
  group: 'resource.k8s.io',
  resource: 'resourceclaims',
  kind: 'ResourceClaim',
  namespaced: true,
  subresources: [statusSubresource('ResourceClaim')],
  columns: [nameColumn, column('State', 'string', 'Whether devices are allocated and reserved.', stateText), ageColumn],
  strategy: {
    defaults: defaultClaim,
    prepareForCreate: (claim) => ({ ...claim, status: {} }),
    prepareForUpdate: withStatusOf,
    validateCreate: validateClaim,
    validateUpdate(next, old) {
      const errors = validateObjectMeta(next.metadata, true, nameIsDnsSubdomain);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateImmutable(next.spec, old.spec, 'spec', errors);
      return errors;
    },
    prepareForStatusUpdate: (next, old) => withoutDeallocatedDevices(withSpecAndMetadataOf(next, old), old),
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      const isDeleted = next.metadata.deletionTimestamp !== undefined;
      validateClaimStatus(next.status ?? {}, old.status ?? {}, isDeleted, requestNamesOf(next.spec), errors);
      return errors;
    },
  },
});

/** Kubernetes: pkg/apis/resource/v1, SetObjectDefaults_ResourceClaim. */
function defaultClaim(claim: ResourceV1ResourceClaim): ResourceV1ResourceClaim {
  const { spec = {}, status } = claim;
  return withFields(claim, {
    spec: defaultClaimSpec(spec),
    status: status?.allocation && withFields(status, { allocation: defaultAllocation(status.allocation) }),
  });
}

function defaultAllocation(allocation: AllocationResult): AllocationResult {
  const { devices } = allocation;
  if (!devices?.results) return allocation;
  const results = mapShared(devices.results, (result) =>
    withFields(result, { tolerations: result.tolerations && defaultTolerations(result.tolerations) }),
  );
  return withFields(allocation, { devices: withFields(devices, { results }) });
}

/** Kubernetes: resource validation, ValidateResourceClaim. */
function validateClaim({ metadata, spec }: ResourceV1ResourceClaim): FieldError[] {
  const errors = validateObjectMeta(metadata, true, nameIsDnsSubdomain);
  validateClaimSpec(spec, 'spec', errors);
  return errors;
}

/** Kubernetes: printers, resourceClaimState. */
function stateText({ metadata, status }: ResourceV1ResourceClaim): string {
  const states: string[] = metadata.deletionTimestamp === undefined ? [] : ['deleted'];
  if (status?.allocation) states.push('allocated', ...((status.reservedFor ?? []).length > 0 ? ['reserved'] : []));
  else if (metadata.deletionTimestamp === undefined) states.push('pending');
  return states.join(',');
}
