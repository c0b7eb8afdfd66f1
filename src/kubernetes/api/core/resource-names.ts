import { validateQualifiedName } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import { qualifiedNameErrors } from '../names.ts';

const hugePagesPrefix = 'hugepages-';

/** What a quota can limit by the number of objects. */
const countedResources = new Set([
  'pods',
  'resourcequotas',
  'services',
  'replicationcontrollers',
  'secrets',
  'configmaps',
  'persistentvolumeclaims',
  'services.nodeports',
  'services.loadbalancers',
]);
const containerResources = new Set(['cpu', 'memory', 'ephemeral-storage']);

/** Kubernetes: standardQuotaResources. */
const quotaResources = new Set([
  ...[...containerResources].flatMap((name) => [name, `requests.${name}`, `limits.${name}`]),
  'requests.storage',
  ...countedResources,
]);

/** True for huge pages, such as hugepages-2Mi. */
export function isHugePages(name: string): boolean {
  return name.startsWith(hugePagesPrefix);
}

/** Kubernetes: core helper, IsStandardQuotaResourceName. */
export function isStandardQuotaResource(name: string): boolean {
  return quotaResources.has(name) || isHugePages(name) || name.startsWith('requests.hugepages-');
}

function isStandardResource(name: string): boolean {
  return name === 'storage' || isStandardQuotaResource(name);
}

/** True for Kubernetes' own resources: without a domain, or with kubernetes.io/. Kubernetes: IsNativeResource. */
export function isNativeResource(name: string): boolean {
  return !name.includes('/') || name.includes('kubernetes.io/');
}

/**
 * True for a resource with another domain, such as example.com/gpu.
 * Kubernetes: core helper, IsExtendedResourceName.
 */
export function isExtendedResource(name: string): boolean {
  if (isNativeResource(name) || name.startsWith('requests.')) return false;
  return qualifiedNameErrors(`requests.${name}`).length === 0;
}

/** True for resources with whole numbers only. Kubernetes: core helper, IsIntegerResourceName. */
export function isIntegerResource(name: string): boolean {
  return countedResources.has(name) || isExtendedResource(name);
}

/** True if a limit may be higher than the request. Kubernetes: core helper, IsOvercommitAllowed. */
export function mayOvercommit(name: string): boolean {
  return isNativeResource(name) && !isHugePages(name);
}

/** Kubernetes: core validation, validateResourceName. */
export function validateResourceName(name: string, path: string, errors: FieldError[]): void {
  validateQualifiedName(name, path, errors);
  if (!name.includes('/') && !isStandardResource(name) && qualifiedNameErrors(name).length === 0) {
    errors.push(invalid(path, name, 'must be a standard resource type or fully qualified'));
  }
}

/** Kubernetes: core validation, validateContainerResourceName. */
export function validateContainerResourceName(name: string, path: string, errors: FieldError[]): void {
  if (containerResources.has(name)) return;
  validateResourceName(name, path, errors);
  if (!name.includes('/')) {
    if (!isHugePages(name)) errors.push(invalid(path, name, 'must be a standard resource for containers'));
  } else if (!isNativeResource(name) && !isExtendedResource(name)) {
    errors.push(invalid(path, name, "doesn't follow extended resource name standard"));
  }
}

/** Kubernetes: core validation, ValidateResourceQuotaResourceName. */
export function validateQuotaResourceName(name: string, path: string, errors: FieldError[]): void {
  validateResourceName(name, path, errors);
  if (!name.includes('/') && !isStandardQuotaResource(name))
    errors.push(invalid(path, name, 'must be a standard resource for quota'));
}
