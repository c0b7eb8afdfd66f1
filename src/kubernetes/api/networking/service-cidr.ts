import { defineResource, statusSubresource } from '../define-resource.ts';
import { immutableFieldText } from '../field-checks.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { isMappedIpv4, parseCidr, validateCanonicalCidr } from '../ip.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withSpec, withSpecAndMetadataOf, withStatusOf } from '../strategy-parts.ts';
import type { ServiceCIDR, ServiceCIDRSpec } from '../types.ts';

const path = 'spec.cidrs';

/** Kubernetes: pkg/registry/networking/servicecidr. */
export const serviceCidrs = defineResource<ServiceCIDR>({
  group: 'networking.k8s.io',
  resource: 'servicecidrs',
  kind: 'ServiceCIDR',
  namespaced: false,
  subresources: [statusSubresource('ServiceCIDR')],
  columns: [
    nameColumn,
    column('CIDRs', 'string', 'Address ranges for the cluster IPs of Services.', ({ spec }) =>
      (spec.cidrs ?? []).join(','),
    ),
    ageColumn,
  ],
  strategy: {
    defaults: withSpec,
    prepareForCreate: (serviceCidr) => ({ ...serviceCidr, status: {} }),
    prepareForUpdate: withStatusOf,
    validateCreate(serviceCidr) {
      const errors = validateObjectMeta(serviceCidr.metadata, false, nameIsDnsSubdomain);
      validateSpec(serviceCidr.spec, errors);
      return errors;
    },
    validateUpdate,
    prepareForStatusUpdate: withSpecAndMetadataOf,
    validateStatusUpdate: (next, old) => validateObjectMetaUpdate(next.metadata, old.metadata),
  },
});

/** Kubernetes: networking validation, validateServiceCIDRSpec. */
function validateSpec(spec: ServiceCIDRSpec, errors: FieldError[]): void {
  const cidrs = spec.cidrs ?? [];
  if (cidrs.length === 0) {
    errors.push(required(path, 'at least one CIDR required'));
    return;
  }
  if (cidrs.length > 2) {
    errors.push(invalid(path, { CIDRs: cidrs }, 'may only hold up to 2 values'));
    return;
  }
  cidrs.forEach((cidr, index) => validateCanonicalCidr(cidr, `${path}[${index}]`, errors));
  const [first, second] = cidrs.map(familyOf);
  if (cidrs.length === 2 && first !== undefined && first === second) {
    errors.push(
      invalid(path, cidrs, 'may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64'),
    );
  }
}

function familyOf(text: string): 4 | 6 | undefined {
  const ip = parseCidr(text)?.ip;
  return ip !== undefined && isMappedIpv4(ip) ? 4 : ip?.family;
}

/** The only allowed change is to add a second CIDR of the other IP family. Kubernetes: ValidateServiceCIDRUpdate. */
function validateUpdate(next: ServiceCIDR, old: ServiceCIDR): FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  const cidrs = next.spec.cidrs ?? [];
  const before = old.spec.cidrs ?? [];
  const unchanged = (index: number) => {
    if (cidrs[index] !== before[index]) errors.push(invalid(`${path}[${index}]`, cidrs[index], immutableFieldText));
  };
  if (cidrs.length === before.length) {
    before.forEach((_cidr, index) => unchanged(index));
  } else if (before.length === 1 && cidrs.length === 2) {
    unchanged(0);
    validateSpec(next.spec, errors);
  } else {
    errors.push(invalid(path, next.spec.cidrs ?? null, immutableFieldText));
  }
  return errors;
}
