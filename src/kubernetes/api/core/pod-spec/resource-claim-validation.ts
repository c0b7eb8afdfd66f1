import { optional, validateDnsLabel, validateDnsSubdomain, validateFields } from '../../field-checks.ts';
import { duplicate, type FieldError, invalid, notFound, required } from '../../field-error.ts';
import type { PodResourceClaim, ResourceClaim } from '../../types.ts';

/** Checks the resource claims of a pod. Kubernetes: core validation, validatePodResourceClaims. */
export function validatePodClaims(claims: readonly PodResourceClaim[], path: string, errors: FieldError[]): void {
  const names = new Set<string>();
  claims.forEach((claim, index) => {
    const at = `${path}[${index}]`;
    const { name = '', resourceClaimName, resourceClaimTemplateName } = claim;
    if (name === '') errors.push(required(`${at}.name`));
    else if (names.has(name)) errors.push(duplicate(`${at}.name`, name));
    else validateDnsLabel(name, `${at}.name`, errors);
    names.add(name);
    const refuse = (text: string) => errors.push(invalid(at, goClaim(claim), text));
    if (resourceClaimName !== undefined && resourceClaimTemplateName !== undefined)
      refuse('at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified');
    if (resourceClaimName === undefined && resourceClaimTemplateName === undefined)
      refuse('must specify one of: `resourceClaimName`, `resourceClaimTemplateName`');
    validateFields(claim, at, errors, {
      resourceClaimName: optional(validateDnsSubdomain),
      resourceClaimTemplateName: optional(validateDnsSubdomain),
    });
  });
}

/** Formats a claim like Go, whose type has no JSON names. */
function goClaim({
  name = '',
  resourceClaimName = null,
  resourceClaimTemplateName = null,
}: Partial<Record<keyof PodResourceClaim, string | null>>): unknown {
  return { Name: name, ResourceClaimName: resourceClaimName, ResourceClaimTemplateName: resourceClaimTemplateName };
}

/** Each claim of a container must be a claim of the pod. Kubernetes: core validation, validateResourceClaimNames. */
export function validateContainerClaims(
  claims: readonly ResourceClaim[],
  ofPod: readonly PodResourceClaim[] | undefined,
  path: string,
  errors: FieldError[],
): void {
  const known = new Set((ofPod ?? []).map((claim) => claim.name).filter((name) => name !== undefined && name !== ''));
  const keys = new Set<string>();
  claims.forEach(({ name = '', request = '' }, index) => {
    const at = `${path}[${index}]`;
    if (name === '') {
      errors.push(required(at));
      return;
    }
    if (keys.has(name)) {
      errors.push(duplicate(at, name)); // the container already uses the whole claim
    } else {
      const key = request === '' ? name : `${name}/${request}`;
      if (request !== '') validateDnsLabel(request, `${at}.request`, errors);
      if (keys.has(key)) errors.push(duplicate(at, key));
      else if (request === '')
        for (const other of keys) if (other.startsWith(`${name}/`)) errors.push(duplicate(at, name));
      keys.add(key);
    }
    if (known.has(name)) return;
    const names = known.size === 0 ? ' which is empty' : `: ${[...known].sort().join(', ')}`;
    errors.push(notFound(at, name, `must be one of the names in pod.spec.resourceClaims${names}`));
  });
}
