import { notNegativeText } from '../../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../../field-error.ts';
import { compareQuantities, isQuantity, parseQuantity, quantityFormatText } from '../../quantity.ts';
import type { ResourceRequirements } from '../../types.ts';
import { isHugePages, isIntegerResource, mayOvercommit, validateContainerResourceName } from '../resource-names.ts';

const nanosPerUnit = 1_000_000_000n;

/** Checks the requests and limits of a container. Kubernetes: ValidateContainerResourceRequirements. */
export function validateResources(resources: ResourceRequirements, path: string, errors: FieldError[]): void {
  validateRequirements(resources, validateContainerResourceName, path, errors);
}

/** Checks requests and limits. validateName checks the resource names. Kubernetes: validateResourceRequirements. */
export function validateRequirements(
  resources: ResourceRequirements,
  validateName: (name: string, path: string, errors: FieldError[]) => void,
  path: string,
  errors: FieldError[],
): void {
  const { limits, requests } = resources;
  let hasComputeResource = false;
  let hasHugePages = false;
  for (const name in limits) {
    validateName(name, `${path}.limits[${name}]`, errors);
    validateResource(name, limits[name] ?? '', `${path}.limits[${name}]`, errors);
    if (name === 'cpu' || name === 'memory') hasComputeResource = true;
    if (isHugePages(name)) hasHugePages = true;
  }
  for (const name in requests) {
    const request = requests[name] ?? '';
    validateName(name, `${path}.requests[${name}]`, errors);
    validateResourceQuantity(name, request, `${path}.requests[${name}]`, errors);
    validateRequestWithinLimit(name, request, limits?.[name], path, errors);
    if (isHugePages(name)) validateHugePages(name, request, `${path}.requests[${name}]`, errors);
    if (name === 'cpu' || name === 'memory') hasComputeResource = true;
    if (isHugePages(name)) hasHugePages = true;
  }
  if (hasHugePages && !hasComputeResource) errors.push(forbidden(path, 'HugePages require cpu or memory'));
}

function validateRequestWithinLimit(
  name: string,
  request: string,
  limit: string | undefined,
  path: string,
  errors: FieldError[],
): void {
  const overcommits = mayOvercommit(name);
  if (limit === undefined) {
    if (!overcommits) errors.push(required(`${path}.limits`, 'Limit must be set for non overcommitable resources'));
    return;
  }
  if (!isQuantity(request) || !isQuantity(limit)) return;
  const order = compareQuantities(parseQuantity(request), parseQuantity(limit));
  if (order !== 0 && !overcommits)
    errors.push(invalid(`${path}.requests`, request, `must be equal to ${name} limit of ${limit}`));
  else if (order > 0)
    errors.push(invalid(`${path}.requests`, request, `must be less than or equal to ${name} limit of ${limit}`));
}

function validateResource(name: string, text: string, path: string, errors: FieldError[]): void {
  validateResourceQuantity(name, text, path, errors);
  if (isHugePages(name)) validateHugePages(name, text, path, errors);
}

/** An amount of huge pages must be a multiple of the page size. Kubernetes: validateResourceQuantityHugePageValue. */
function validateHugePages(name: string, text: string, path: string, errors: FieldError[]): void {
  const size = name.slice('hugepages-'.length);
  if (!isQuantity(text)) return;
  const page = isQuantity(size) ? parseQuantity(size).nanos : 0n;
  const isWhole = page > 0n && page % nanosPerUnit === 0n && parseQuantity(text).nanos % page === 0n;
  if (!isWhole) errors.push(invalid(path, text, `${text} is not positive integer multiple of ${name}`));
}

/**
 * An amount must not be negative, and must be whole for resources such as pods.
 * Kubernetes: ValidateResourceQuantityValue.
 */
export function validateResourceQuantity(name: string, text: string, path: string, errors: FieldError[]): void {
  if (!isQuantity(text)) {
    errors.push(invalid(path, text, quantityFormatText));
    return;
  }
  const { nanos } = parseQuantity(text);
  if (nanos < 0n) errors.push(invalid(path, text, notNegativeText));
  const isCounted = name !== 'cpu' && name !== 'memory' && isIntegerResource(name);
  if (isCounted && nanos % nanosPerUnit !== 0n) errors.push(invalid(path, text, 'must be an integer'));
}
