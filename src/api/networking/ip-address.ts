import { defineResource } from '../core/define.ts';
import { validateCanonicalIp } from '../core/ip.ts';
import { type NameRule, validateImmutable, validateObjectMeta, validateObjectMetaUpdate } from '../core/object-meta.ts';
import {
  fields,
  needed,
  unlessEmpty,
  validateDnsSubdomain,
  validateFields,
  validatePathSegment,
} from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { column, nameColumn } from '../printers/columns.ts';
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
  schema: 'io.k8s.api.networking.v1.IPAddress',
  columns: [
    nameColumn,
    column('ParentRef', 'string', 'Object that uses the address.', ({ spec }) => parentText(spec.parentRef)),
  ],
  strategy: {
    defaults: (address) => (address.spec ? address : { ...address, spec: {} }),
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
