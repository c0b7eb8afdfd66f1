import { canonicalQuantity, formatQuantity, isQuantity, parseQuantity } from '../../quantity.ts';
import type { ResourceRequirements } from '../../types.ts';

/** Quantities by the name of the resource. */
export type ResourceList = Readonly<Record<string, string>>;

const nanosPerMilli = 1_000_000n;

/**
 * Makes the quantities of a resource list canonical and rounds them up to thousandths. Returns the same object if
 * nothing changes. Keeps invalid quantities, so that validation can report them. Kubernetes: SetDefaults_ResourceList.
 */
export function defaultResourceList(list: ResourceList): ResourceList {
  let result: Record<string, string> | undefined;
  for (const name in list) {
    const text = list[name] as unknown;
    const canonical = typeof text === 'number' || typeof text === 'string' ? roundedQuantity(String(text)) : undefined;
    if (canonical === undefined || canonical === text) continue;
    result ??= { ...list };
    result[name] = canonical;
  }
  return result ?? list;
}

function roundedQuantity(text: string): string | undefined {
  if (!isQuantity(text)) return undefined;
  const quantity = parseQuantity(text);
  const rest = quantity.nanos % nanosPerMilli;
  if (rest === 0n) return canonicalQuantity(text);
  const down = quantity.nanos - rest;
  return formatQuantity({ ...quantity, nanos: rest > 0n ? down + nanosPerMilli : down });
}

/** Returns a list of resources if it has more names than the one that it was made from, otherwise undefined. */
export function ifGrown(list: ResourceList, before: ResourceList | undefined): ResourceList | undefined {
  return Object.keys(list).length > Object.keys(before ?? {}).length ? list : undefined;
}

const noRequirements: ResourceRequirements = Object.freeze({});

/** Makes requests and limits canonical. Returns {} if the field is missing. */
export function defaultResources(resources: ResourceRequirements | undefined): ResourceRequirements {
  if (resources === undefined || resources === null) return noRequirements;
  const { limits, requests } = resources;
  const newLimits = limits === undefined ? undefined : defaultResourceList(limits);
  const newRequests = requests === undefined ? undefined : defaultResourceList(requests);
  if (newLimits === limits && newRequests === requests) return resources;
  return {
    ...resources,
    ...(newLimits === undefined ? {} : { limits: newLimits }),
    ...(newRequests === undefined ? {} : { requests: newRequests }),
  };
}

/** Uses limits as defaults for missing requests. Only for pods, not for templates. Kubernetes: SetDefaults_Pod. */
export function requestsFromLimits(resources: ResourceRequirements | undefined): ResourceRequirements | undefined {
  const limits = resources?.limits;
  if (limits === undefined || limits === null) return resources;
  let requests: Record<string, string> | undefined;
  for (const name in limits) {
    if (resources?.requests?.[name] !== undefined) continue;
    requests ??= { ...resources?.requests };
    requests[name] = limits[name] ?? '0';
  }
  return requests === undefined ? resources : { ...resources, requests };
}
