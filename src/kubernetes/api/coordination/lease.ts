import { defineResource } from '../define-resource.ts';
import { validateAboveZero, validateNonNegative } from '../field-checks.ts';
import { type FieldError, forbidden } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withSpec } from '../strategy-parts.ts';
import type { Lease, LeaseSpec } from '../types.ts';
import { withoutFields } from '../with-fields.ts';

/** Kubernetes: pkg/registry/coordination/lease. */
export const leases = defineResource<Lease>({
  group: 'coordination.k8s.io',
  resource: 'leases',
  kind: 'Lease',
  namespaced: true,
  columns: [
    nameColumn,
    column('Holder', 'string', 'Who holds the lease.', (lease) => lease.spec?.holderIdentity ?? ''),
    ageColumn,
  ],
  strategy: {
    defaults: withSpec,
    prepareForCreate: (lease) => withoutCoordination(lease, {}),
    prepareForUpdate: (next, old) => withoutCoordination(next, old.spec ?? {}),
    validateCreate(lease) {
      const errors = validateObjectMeta(lease.metadata, true, nameIsDnsSubdomain);
      validateSpec(lease.spec, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateSpec(next.spec, errors);
      return errors;
    },
    allowUnconditionalUpdate: false,
    allowCreateOnUpdate: true,
  },
});

/**
 * Removes fields of coordinated leader election (it is off) unless the old object has them.
 * Kubernetes: leaseStrategy.
 */
function withoutCoordination(lease: Lease, old: LeaseSpec): Lease {
  let { spec } = lease;
  if (spec.strategy !== undefined && old.strategy === undefined) spec = withoutFields(spec, 'strategy');
  if (spec.preferredHolder !== undefined && old.preferredHolder === undefined)
    spec = withoutFields(spec, 'preferredHolder');
  return spec === lease.spec ? lease : { ...lease, spec };
}

/** Kubernetes: coordination validation, ValidateLeaseSpec. */
function validateSpec(spec: LeaseSpec, errors: FieldError[]): void {
  const { leaseDurationSeconds, leaseTransitions, preferredHolder, strategy } = spec;
  if (leaseDurationSeconds !== undefined) validateAboveZero(leaseDurationSeconds, 'spec.leaseDurationSeconds', errors);
  validateNonNegative(leaseTransitions, 'spec.leaseTransitions', errors);
  if (preferredHolder && !strategy)
    errors.push(forbidden('spec.preferredHolder', 'may only be specified if `strategy` is defined'));
}
