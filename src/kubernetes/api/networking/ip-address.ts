import { defineResource } from '../define-resource.ts';
import {
  fields,
  needed,
  unlessEmpty,
  validateDnsSubdomain,
  validateFields,
  validateImmutable,
  validatePathSegment,
} from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { validateCanonicalIp } from '../ip.ts';
import { type NameRule, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { withSpec } from '../strategy-parts.ts';
import type { IPAddress, ParentReference } from '../types.ts';

const nameIsAddress: NameRule = (name) => {
  const errors: FieldError[] = [];
  validateCanonicalIp(name, '', errors);
  return errors.map(({ detail }) => detail);
};

/** Kubernetes: pkg/registry/networking/ipaddress. */
export const ipAddresses = defineResource<IPAddress>({
  group: 'networking.k8s.io',
  resource: 'ipaddresses',
  kind: 'IPAddress',
  namespaced: false,
  shortNames: ['ip'],
  columns: [
    nameColumn,
    column('ParentRef', 'string', 'Object that uses the address.', ({ spec }) => parentText(spec.parentRef)),
  ],
  strategy: {
    defaults: withSpec,
    validateCreate: validateAddress,
    validateUpdate(next, old) {
      const errors = validateAddress(next);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateImmutable(next.spec.parentRef, old.spec.parentRef, 'spec.parentRef', errors);
      return errors;
    },
  },
});

function parentText(parent: ParentReference | undefined): string {
  if (!parent) return '<none>';
  const { group, resource = '', namespace, name = '' } = parent;
  return `${`${resource}${group ? `.${group}` : ''}`.toLowerCase()}${namespace ? `/${namespace}` : ''}/${name}`;
}

/** Kubernetes: networking validation, ValidateIPAddress. */
function validateAddress({ metadata, spec }: IPAddress): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsAddress);
  validateFields(spec, 'spec', errors, {
    parentRef: needed(
      fields<ParentReference>({
        group: unlessEmpty(validateDnsSubdomain),
        resource: needed(validatePathSegment),
        name: needed(validatePathSegment),
        namespace: unlessEmpty(validatePathSegment),
      }),
    ),
  });
  return errors;
}
