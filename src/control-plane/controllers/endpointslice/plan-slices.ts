import type { DiscoveryV1EndpointPort, Endpoint, EndpointSlice } from '../../../kubernetes/api/index.ts';
import { sameValue } from '../../../kubernetes/api/index.ts';
import { endpointKey, type PortGroup, portsKey } from './desired.ts';

/** Kubernetes: --max-endpoints-per-slice. */
const endpointsPerSliceMax = 100;

/** The writes after which the slices contain what they should. */
export interface SlicePlan {
  readonly create: readonly SliceContent[];
  readonly update: readonly (Pick<EndpointSlice, 'ports' | 'endpoints'> & { readonly slice: EndpointSlice })[];
  readonly remove: readonly EndpointSlice[];
}

export interface SliceContent {
  readonly ports: readonly DiscoveryV1EndpointPort[];
  readonly endpoints: readonly Endpoint[];
}

/**
 * Plans as few writes as possible, even if slices are not full. Endpoints stay in their slice. New ones go to slices
 * that are written anyway, then to the fullest slice that has room for all of them, and only then to new slices.
 * labelsWrong says that a slice must be written because of its labels.
 * Kubernetes: endpointslice/reconciler.go, reconcileByPortMapping.
 */
export function planSlices(
  groups: ReadonlyMap<string, PortGroup>,
  slices: readonly EndpointSlice[],
  labelsWrong: (slice: EndpointSlice) => boolean,
): SlicePlan {
  const create: SliceContent[] = [];
  const update = new Map<EndpointSlice, Endpoint[]>();
  const remove: EndpointSlice[] = [];
  const byPorts = new Map<string, EndpointSlice[]>();
  for (const slice of slices) {
    const key = portsKey(slice.ports);
    const list = byPorts.get(key);
    if (list === undefined) byPorts.set(key, [slice]);
    else list.push(slice);
  }
  for (const [key, list] of byPorts) if (!groups.has(key)) remove.push(...list);
  for (const [key, group] of groups) planGroup(group, byPorts.get(key) ?? [], labelsWrong, create, update, remove);

  if (groups.size === 0 && slices.length > 0 && remove.length === slices.length) {
    // A Service always has at least one slice. An existing slice is emptied and kept, instead of a new empty one.
    const kept = remove.shift() as EndpointSlice;
    const isRight = kept.endpoints.length === 0 && (kept.ports ?? []).length === 0 && !labelsWrong(kept);
    return { create, update: isRight ? [] : [{ slice: kept, ports: [], endpoints: [] }], remove };
  }
  if (groups.size === 0 && slices.length === 0) create.push({ ports: [], endpoints: [] });
  // A slice that would be deleted takes the content of one that would be created. Kubernetes: reconciler.go, finalize.
  const reused = remove.splice(0, create.length).map((slice) => ({ slice, ...(create.shift() as SliceContent) }));
  return { create, update: [...[...update].map(([slice, endpoints]) => ({ slice, endpoints })), ...reused], remove };
}

const podNames = new WeakMap<EndpointSlice, ReadonlySet<string>>();

/**
 * The slices that a change of some pods can concern: those that list one of them, and those with room. One more slice
 * is always among them, so that the plan knows that the Service still has endpoints. `kept` is their content without
 * these pods.
 */
export function slicesConcerned(slices: readonly EndpointSlice[], names: ReadonlySet<string>) {
  let hasUntouched = false;
  const concerned = slices.filter((slice) => {
    const listed = podNames.get(slice) ?? new Set(slice.endpoints.map(nameOf));
    podNames.set(slice, listed);
    const [few, many] = listed.size < names.size ? [listed, names] : [names, listed];
    for (const name of few) if (many.has(name)) return true;
    const isWanted = !hasUntouched || slice.endpoints.length < endpointsPerSliceMax;
    hasUntouched ||= listed.size > 0;
    return isWanted;
  });
  const kept = concerned.map((slice) => ({
    ...slice,
    endpoints: slice.endpoints.filter((one) => !names.has(nameOf(one))),
  }));
  return { concerned, kept };
}

const nameOf = (endpoint: Endpoint) => endpoint.targetRef?.name ?? '';

function planGroup(
  group: PortGroup,
  slices: readonly EndpointSlice[],
  labelsWrong: (slice: EndpointSlice) => boolean,
  create: SliceContent[],
  update: Map<EndpointSlice, Endpoint[]>,
  remove: EndpointSlice[],
): void {
  const missing = new Map(group.endpoints);
  const changed = new Map<EndpointSlice, Endpoint[]>();
  const unchanged = new Set<EndpointSlice>();
  const emptied: EndpointSlice[] = [];
  for (const slice of slices) {
    const kept: Endpoint[] = [];
    let differs = labelsWrong(slice);
    for (const old of slice.endpoints) {
      const key = endpointKey(old);
      const wanted = missing.get(key);
      if (wanted === undefined) continue;
      missing.delete(key);
      const same = sameValue(wanted, old);
      kept.push(same ? old : wanted);
      if (!same) differs = true;
    }
    if (kept.length === 0) emptied.push(slice);
    else if (differs || kept.length < slice.endpoints.length) changed.set(slice, kept);
    else unchanged.add(slice);
  }
  const unplaced = [...missing.values()].reverse();
  const fill = (endpoints: Endpoint[]) => {
    while (unplaced.length > 0 && endpoints.length < endpointsPerSliceMax) endpoints.push(unplaced.pop() as Endpoint);
  };
  for (const [, endpoints] of [...changed].sort(([, a], [, b]) => b.length - a.length)) fill(endpoints);
  while (unplaced.length > 0) {
    const target = unplaced.length < endpointsPerSliceMax ? fullestThatTakes(unchanged, unplaced.length) : undefined;
    const endpoints = target === undefined ? [] : [...target.endpoints];
    fill(endpoints);
    const reused = target ?? emptied.shift(); // a slice that would be deleted is reused before a new one is created
    if (reused === undefined) create.push({ ports: group.ports, endpoints });
    else {
      unchanged.delete(reused);
      changed.set(reused, endpoints);
    }
  }
  remove.push(...emptied);
  for (const [slice, endpoints] of changed) update.set(slice, endpoints);
}

function fullestThatTakes(slices: ReadonlySet<EndpointSlice>, count: number): EndpointSlice | undefined {
  let best: EndpointSlice | undefined;
  for (const slice of slices) {
    if (slice.endpoints.length + count > endpointsPerSliceMax) continue;
    if (best === undefined || slice.endpoints.length > best.endpoints.length) best = slice;
  }
  return best;
}
