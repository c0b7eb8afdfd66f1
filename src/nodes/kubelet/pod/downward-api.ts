// What a pod can read about itself, in variables and in files.
import {
  type Container,
  type Pod,
  quantityMilliValue,
  quantityValue,
  type ResourceFieldSelector,
} from '../../../kubernetes/api/index.ts';
import { ownValue } from '../../../base/index.ts';
import { ContainerConfigError } from './config-error.ts';

/**
 * Reads a field of the pod for the downward API. Throws if the API server should have refused the path.
 * Kubernetes: fieldpath.ExtractFieldPathAsString.
 */
export function podField(pod: Pod, fieldPath: string): string {
  const { metadata, spec } = pod;
  const subscript = /^metadata\.(labels|annotations)\['(.*)'\]$/.exec(fieldPath);
  if (subscript !== null)
    return ownValue(metadata[subscript[1] as 'labels' | 'annotations'] ?? {}, subscript[2] ?? '') ?? '';
  switch (fieldPath) {
    case 'metadata.name':
      return metadata.name;
    case 'metadata.namespace':
      return metadata.namespace ?? '';
    case 'metadata.uid':
      return metadata.uid;
    case 'metadata.labels':
      return formatMap(metadata.labels);
    case 'metadata.annotations':
      return formatMap(metadata.annotations);
    case 'spec.nodeName':
      return spec.nodeName ?? '';
    case 'spec.serviceAccountName':
      return spec.serviceAccountName ?? '';
    default:
      throw new ContainerConfigError(`unsupported fieldPath: ${fieldPath}`);
  }
}

function formatMap(values: Readonly<Record<string, string>> | undefined): string {
  return Object.entries(values ?? {})
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .join('\n');
}

/**
 * A container's resource limit or request, in units of the divisor, rounded up. Kubernetes: api/v1/resource,
 * ExtractContainerResourceValue.
 */
export function resourceField(
  selector: ResourceFieldSelector,
  pod: Pod,
  own: Container,
  allocatable: Readonly<Record<string, string>>,
): string {
  const all = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  const container = all.find(({ name }) => name === selector.containerName) ?? own;
  const [kind = '', resource = ''] = selector.resource.split('.');
  const limits = container.resources?.limits?.[resource];
  const amount =
    kind === 'limits' ? (limits ?? allocatable[resource]) : (container.resources?.requests?.[resource] ?? limits);
  const divisor = !selector.divisor || selector.divisor === '0' ? '1' : selector.divisor;
  if (amount === undefined) return '0';
  if (resource === 'cpu') return String(Math.ceil(quantityMilliValue(amount) / quantityMilliValue(divisor)));
  return String(Math.ceil(quantityValue(amount) / quantityValue(divisor)));
}
