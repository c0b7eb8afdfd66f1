import { portProtocols } from '../core/pod-spec/ports.ts';
import { defineResource } from '../define-resource.ts';
import {
  allOf,
  atMostItems,
  distinct,
  fields,
  needed,
  oneOf,
  present,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validateImmutable,
  validateLabelValue,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, invalid, required, tooMany } from '../field-error.ts';
import { validateEndpointIp, validateIp } from '../ip.ts';
import { dns1123SubdomainErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateLabels, validateObjectMeta } from '../object-meta-validation.ts';
import { listText } from '../printers/cell-text.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { bumpGeneration, withGeneration } from '../strategy-parts.ts';
import type { DiscoveryV1EndpointPort, Endpoint, EndpointSlice, ForZone } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';

const endpointsMax = 1000;
const addressesMax = 100;
const portsMax = 20_000;
const zoneHintsMax = 8;
const topologyLabelsMax = 16;

/** Kubernetes: pkg/registry/discovery/endpointslice. */
export const endpointSlices = defineResource<EndpointSlice>({
  group: 'discovery.k8s.io',
  resource: 'endpointslices',
  kind: 'EndpointSlice',
  namespaced: true,
  columns: [
    nameColumn,
    column('AddressType', 'string', 'IPv4, IPv6 or FQDN.', (slice) => slice.addressType),
    column('Ports', 'string', 'Ports of every endpoint.', (slice) =>
      listText((slice.ports ?? []).map(portText), '<unset>'),
    ),
    column('Endpoints', 'string', 'Addresses of the endpoints.', (slice) =>
      listText(
        (slice.endpoints ?? []).flatMap((endpoint) => endpoint.addresses),
        '<unset>',
      ),
    ),
    ageColumn,
  ],
  strategy: {
    defaults: defaultSlice,
    prepareForCreate: (slice) => withGeneration(slice, 1),
    prepareForUpdate(next, old) {
      const changed =
        !sameValue(next.endpoints, old.endpoints) ||
        !sameValue(next.ports, old.ports) ||
        next.addressType !== old.addressType ||
        !sameValue(next.metadata.labels, old.metadata.labels);
      return bumpGeneration(next, old, changed);
    },
    validateCreate: (slice) => validateSlice(slice),
    validateUpdate(next, old) {
      const errors = validateSlice(next, old);
      validateImmutable(next.addressType, old.addressType, 'addressType', errors, '');
      return errors;
    },
    warnings: (slice) => (slice.addressType === 'FQDN' ? ['spec.addressType: FQDN endpoints are deprecated'] : []),
  },
});

function portText(port: DiscoveryV1EndpointPort): string {
  if (port.port !== undefined && port.port !== null) return `${port.port}`;
  return port.name ?? '*';
}

/** Kubernetes: pkg/apis/discovery/v1, SetDefaults_EndpointPort. */
function defaultSlice(slice: EndpointSlice): EndpointSlice {
  return withFields(slice, {
    endpoints: mapShared(slice.endpoints ?? [], withConditions),
    ports: slice.ports && mapShared(slice.ports, defaultPort),
  });
}

function defaultPort(port: DiscoveryV1EndpointPort): DiscoveryV1EndpointPort {
  return withFields(port, { name: port.name ?? '', protocol: port.protocol ?? 'TCP' });
}

function withConditions(endpoint: Endpoint): Endpoint {
  return endpoint.conditions ? endpoint : { ...endpoint, conditions: {} };
}

const addressTypes = ['FQDN', 'IPv4', 'IPv6'];

/** Ignores errors in endpoints if an update does not change them. Kubernetes: ValidateEndpointSlice. */
function validateSlice(slice: EndpointSlice, old?: EndpointSlice): FieldError[] {
  const errors = validateObjectMeta(slice.metadata, true, nameIsDnsSubdomain);
  const validatePort = fields<DiscoveryV1EndpointPort>({
    name: allOf(unlessEmpty(validateDnsLabel), distinct()),
    protocol: present(oneOf(portProtocols)),
    appProtocol: unlessEmpty(validateQualifiedName),
  });
  validateFields(slice, '', errors, {
    addressType: needed(oneOf(addressTypes)),
    ports: atMostItems(portsMax, validatePort),
  });
  if (old !== undefined && sameValue(slice.endpoints, old.endpoints)) return errors;
  validateFields(slice, '', errors, {
    endpoints: atMostItems(endpointsMax, (endpoint, path) =>
      validateEndpoint(endpoint, slice.addressType, path, errors),
    ),
  });
  return errors;
}

function validateEndpoint(endpoint: Endpoint, addressType: string, path: string, errors: FieldError[]): void {
  const addresses = endpoint.addresses ?? [];
  if (addresses.length === 0) errors.push(required(`${path}.addresses`, 'must contain at least 1 address'));
  else if (addresses.length > addressesMax) errors.push(tooMany(`${path}.addresses`, addresses.length, addressesMax));
  addresses.forEach((address, index) => validateAddress(address, addressType, `${path}.addresses`, index, errors));
  if (endpoint.nodeName !== undefined) validateDnsSubdomain(endpoint.nodeName, `${path}.nodeName`, errors);
  if (endpoint.deprecatedTopology !== undefined) {
    const count = Object.keys(endpoint.deprecatedTopology).length;
    if (count > topologyLabelsMax) errors.push(tooMany(`${path}.deprecatedTopology`, count, topologyLabelsMax));
    validateLabels(endpoint.deprecatedTopology, `${path}.deprecatedTopology`, errors);
  }
  if (endpoint.hostname !== undefined) validateDnsLabel(endpoint.hostname, `${path}.hostname`, errors);
  if (endpoint.hints === undefined) return;
  const validateZone = fields<ForZone>({ name: allOf(distinct(), validateLabelValue) });
  validateFields(endpoint.hints, `${path}.hints`, errors, { forZones: atMostItems(zoneHintsMax, validateZone) });
}

function validateAddress(
  address: string,
  addressType: string,
  path: string,
  index: number,
  errors: FieldError[],
): void {
  const at = `${path}[${index}]`;
  if (addressType === 'FQDN') {
    const texts = dns1123SubdomainErrors(address);
    for (const text of texts) errors.push(invalid(at, address, text));
    if (texts.length === 0 && !address.includes('.'))
      errors.push(invalid(at, address, 'should be a domain with at least two segments separated by dots'));
    return;
  }
  if (addressType !== 'IPv4' && addressType !== 'IPv6') return;
  const ip = validateIp(address, at, errors);
  if (ip === undefined) return;
  if (ip.family !== (addressType === 'IPv4' ? 4 : 6))
    errors.push(invalid(path, address, `must be an ${addressType} address`));
  validateEndpointIp(address, at, errors);
}
