import { defineResource } from '../define-resource.ts';
import {
  each,
  fields,
  needed,
  optional,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validatePortNumber,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, required } from '../field-error.ts';
import { validateEndpointIp, validateIp } from '../ip.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { listText } from '../printers/cell-text.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import type { EndpointAddress, Endpoints, EndpointSubset } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';
import { validateProtocol, withProtocol } from './pod-spec/ports.ts';

/** Kubernetes: pkg/registry/core/endpoint. */
export const endpoints = defineResource<Endpoints>({
  group: '',
  resource: 'endpoints',
  storagePrefix: '/registry/services/endpoints',
  kind: 'Endpoints',
  namespaced: true,
  shortNames: ['ep'],
  deprecation: 'v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice',
  columns: [
    nameColumn,
    column('Endpoints', 'string', 'Addresses and ports behind the service.', endpointsText),
    ageColumn,
  ],
  strategy: {
    defaults: (object) => withFields(object, { subsets: object.subsets && mapShared(object.subsets, defaultSubset) }),
    validateCreate: (object) => validateEndpoints(object),
    validateUpdate: (next, old) => [
      ...validateObjectMetaUpdate(next.metadata, old.metadata),
      ...validateEndpoints(next, old),
    ],
    allowCreateOnUpdate: true,
  },
});

function defaultSubset(subset: EndpointSubset): EndpointSubset {
  return withFields(subset, { ports: subset.ports && mapShared(subset.ports, withProtocol) });
}

/** Kubernetes: printers, formatEndpoints. */
function endpointsText(object: Endpoints): string {
  const subsets = object.subsets ?? [];
  if (subsets.length === 0) return '<none>';
  const list: string[] = [];
  for (const subset of subsets) {
    const addresses = subset.addresses ?? [];
    const ports = subset.ports ?? [];
    if (ports.length === 0) for (const address of addresses) list.push(address.ip);
    for (const port of ports) for (const address of addresses) list.push(joinHostPort(address.ip, port.port));
  }
  return listText(list, '');
}

/** Kubernetes: net.JoinHostPort. */
function joinHostPort(host: string, port: number): string {
  return host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Ignores errors in `subsets` if an update does not change them. Kubernetes: core validation, ValidateEndpoints. */
function validateEndpoints(object: Endpoints, old?: Endpoints): FieldError[] {
  const errors = validateObjectMeta(object.metadata, true, nameIsDnsSubdomain);
  if (old === undefined || !sameValue(old.subsets, object.subsets))
    each(validateSubset)(object.subsets, 'subsets', errors);
  return errors;
}

function validateSubset(subset: EndpointSubset, path: string, errors: FieldError[]): void {
  const { addresses = [], notReadyAddresses = [], ports = [] } = subset;
  if (addresses.length === 0 && notReadyAddresses.length === 0)
    errors.push(required(path, 'must specify `addresses` or `notReadyAddresses`'));
  validateFields(subset, path, errors, {
    addresses: each(validateAddress),
    notReadyAddresses: each(validateAddress),
    ports: each(
      fields({
        name: ports.length > 1 ? needed(validateDnsLabel) : unlessEmpty(validateDnsLabel),
        port: validatePortNumber,
        protocol: validateProtocol,
        appProtocol: optional(validateQualifiedName),
      }),
    ),
  });
}

function validateAddress(address: EndpointAddress, path: string, errors: FieldError[]): void {
  validateIp(address.ip ?? '', `${path}.ip`, errors);
  validateFields(address, path, errors, {
    hostname: unlessEmpty(validateDnsLabel),
    nodeName: optional(validateDnsSubdomain),
  });
  validateEndpointIp(address.ip ?? '', `${path}.ip`, errors);
}
