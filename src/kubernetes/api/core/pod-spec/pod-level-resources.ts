import { type FieldError, forbidden, invalid, notSupported } from '../../field-error.ts';
import { compareQuantities, formatQuantity, isQuantity, parseQuantity } from '../../quantity.ts';
import { addAmounts, type Amounts, amountsOf, maxAmounts } from '../../quota/resource-list.ts';
import type { PodSpec, ResourceRequirements } from '../../types.ts';
import { withFields } from '../../with-fields.ts';
import { isHugePages, mayOvercommit, validateResourceName } from '../resource-names.ts';
import { validateRequirements } from './resource-validation.ts';
import { ifGrown } from './resource-defaults.ts';

type Part = 'requests' | 'limits';
const supported = ['cpu', 'hugepages-', 'memory'];

function isPodLevel(name: string): boolean {
  return name === 'cpu' || name === 'memory' || isHugePages(name);
}

/**
 * Adds up what the containers need at the same time. For init containers, the largest need at any time counts.
 * Kubernetes: resource helper, AggregateContainerRequests.
 */
function aggregate(spec: PodSpec, part: Part): Amounts {
  let sum: Amounts = new Map();
  for (const { resources } of spec.containers ?? []) sum = addAmounts(sum, quantitiesOf(resources, part));
  let sidecars: Amounts = new Map();
  let peak = sidecars;
  for (const { resources, restartPolicy } of spec.initContainers ?? []) {
    const own = quantitiesOf(resources, part);
    const withSidecars = addAmounts(sidecars, own);
    peak = maxAmounts(peak, withSidecars);
    if (restartPolicy !== 'Always') continue;
    sum = addAmounts(sum, own);
    sidecars = withSidecars;
  }
  return maxAmounts(sum, peak);
}

/** Leaves out invalid amounts, because this runs before the validation. */
function quantitiesOf(resources: ResourceRequirements | undefined, part: Part): Amounts {
  const valid = Object.entries(resources?.[part] ?? {}).filter(([, text]) => isQuantity(text));
  return amountsOf(Object.fromEntries(valid));
}

/**
 * Fills in the pod's own requests and limits, from its containers and its limits.
 * Kubernetes: defaultHugePagePodLimits, defaultPodRequests.
 */
export function defaultPodResources(spec: PodSpec): ResourceRequirements | undefined {
  const { resources } = spec;
  if (!resources) return resources;
  const limits: Record<string, string> = { ...resources.limits };
  const requests: Record<string, string> = { ...resources.requests };
  if (Object.keys(limits).length + Object.keys(requests).length > 0) {
    for (const [name, quantity] of aggregate(spec, 'limits')) {
      if (isHugePages(name) && requests[name] === undefined) limits[name] ??= formatQuantity(quantity);
    }
  }
  if (Object.keys(limits).length > 0) {
    for (const [name, quantity] of aggregate(spec, 'requests'))
      if (isPodLevel(name) && mayOvercommit(name)) requests[name] ??= formatQuantity(quantity);
    for (const name in limits) if (isPodLevel(name)) requests[name] ??= limits[name] ?? '0';
  }
  return withFields(resources, {
    limits: ifGrown(limits, resources.limits),
    requests: ifGrown(requests, resources.requests),
  });
}

/** Kubernetes: core validation, validatePodResources. */
export function validatePodResources(spec: PodSpec, path: string, errors: FieldError[]): void {
  const { resources } = spec;
  if (!resources) return;
  if (spec.os?.name === 'windows') {
    errors.push(forbidden(path, 'may not be set for a windows pod'));
    return;
  }
  if (resources.claims) errors.push(forbidden(`${path}.claims`, 'claims may not be set for Resources at pod-level'));
  validateRequirements(resources, validatePodResourceName, path, errors);
  validateConsistency(spec, resources, path, errors);
}

function validatePodResourceName(name: string, path: string, errors: FieldError[]): void {
  const countBefore = errors.length;
  validateResourceName(name, path, errors);
  if (errors.length === countBefore && !isPodLevel(name)) errors.push(notSupported(path, name, supported));
}

/** The pod's own resources must cover those of its containers. Kubernetes: validatePodResourceConsistency. */
function validateConsistency(spec: PodSpec, resources: ResourceRequirements, path: string, errors: FieldError[]): void {
  for (const part of ['requests', 'limits'] as const) {
    for (const [name, sum] of aggregate(spec, part)) {
      const text = resources[part]?.[name];
      if (text === undefined || !isQuantity(text) || (part === 'limits' && !isHugePages(name))) continue;
      const detail = `must be greater than or equal to aggregate container ${part} of ${formatQuantity(sum)}`;
      if (compareQuantities(sum, parseQuantity(text)) > 0)
        errors.push(invalid(`${path}.${part}[${name}]`, text, detail));
    }
  }
  spec.containers?.forEach((container, index) => {
    for (const [name, limit] of quantitiesOf(container.resources, 'limits')) {
      const text = resources.limits?.[name];
      if (text === undefined || !isQuantity(text) || compareQuantities(limit, parseQuantity(text)) <= 0) continue;
      const at = `${path}.containers[${index}][${name}].limits`;
      errors.push(invalid(at, formatQuantity(limit), `must be less than or equal to pod limits of ${text}`));
    }
  });
}
