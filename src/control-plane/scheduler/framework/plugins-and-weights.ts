import {
  binPackingScheduler,
  defaultScheduler,
  type Labels,
  type Pod,
  type ScoringStrategy,
  type Selector,
} from '../../../kubernetes/api/index.ts';
import { imageLocality } from '../plugins/image-locality/image-locality.ts';
import { createInterPodAffinity } from '../plugins/inter-pod-affinity/inter-pod-affinity.ts';
import { nodeAffinity } from '../plugins/node-affinity/node-affinity.ts';
import { nodeName } from '../plugins/node-name/node-name.ts';
import { nodePorts } from '../plugins/node-ports/node-ports.ts';
import { nodeResourcesBalancedAllocation } from '../plugins/node-resources-balanced-allocation/node-resources-balanced-allocation.ts';
import { createNodeResourcesFit } from '../plugins/node-resources-fit/node-resources-fit.ts';
import { nodeUnschedulable } from '../plugins/node-unschedulable/node-unschedulable.ts';
import { createPodTopologySpread } from '../plugins/pod-topology-spread/pod-topology-spread.ts';
import { schedulingGates } from '../plugins/scheduling-gates/scheduling-gates.ts';
import { taintToleration } from '../plugins/taint-toleration/taint-toleration.ts';
import { createNodeVolumeLimits } from '../plugins/node-volume-limits/node-volume-limits.ts';
import { createVolumeBinding } from '../plugins/volume-binding/volume-binding.ts';
import { createVolumeLocality } from '../plugins/volume-locality/volume-locality.ts';
import { createVolumeRestrictions } from '../plugins/volume-restrictions/volume-restrictions.ts';
import { createVolumeZone } from '../plugins/volume-zone/volume-zone.ts';
import type { VolumeCache } from '../cache/volume-cache.ts';
import type { Profile } from './interface.ts';

/** Other data that plugins read, besides nodes and pods. */
export interface ProfileSources {
  /** Selects the pods of the same Services and workload. Returns undefined if the pod belongs to none. */
  readonly defaultSelector: (pod: Pod) => Selector | undefined;
  readonly namespaceLabels: (namespace: string) => Labels;
  /** Without it, the profile has no plugins for volumes. */
  readonly volumes?: VolumeCache;
}

/** The profiles by scheduler name. `strategy` is that of the default scheduler. */
export function createProfiles(sources: ProfileSources, strategy: ScoringStrategy): ReadonlyMap<string, Profile> {
  const profile = defaultProfile(sources);
  return new Map([
    [defaultScheduler, strategy === 'MostAllocated' ? packing(profile) : profile],
    [binPackingScheduler, packing(profile)],
  ]);
}

/**
 * Bin packing: the fullest node wins. The default spreading and the balance of CPU and memory are off, because their
 * points would outweigh it. Kubernetes: scoringStrategy MostAllocated, and defaultingType List without constraints.
 */
function packing(profile: Profile): Profile {
  const changed = [createNodeResourcesFit('MostAllocated'), createPodTopologySpread(() => undefined)];
  return profile
    .filter(({ plugin }) => plugin !== nodeResourcesBalancedAllocation)
    .map((each) => ({ ...each, plugin: changed.find(({ name }) => name === each.plugin.name) ?? each.plugin }));
}

/** The default scheduler's plugins with weights, in filter order. Kubernetes: apis/config/v1, getDefaultPlugins. */
export function defaultProfile(sources: ProfileSources): Profile {
  return [
    { plugin: schedulingGates, weight: 0 },
    { plugin: nodeUnschedulable, weight: 0 },
    { plugin: nodeName, weight: 0 },
    { plugin: taintToleration, weight: 3 },
    { plugin: nodeAffinity, weight: 2 },
    { plugin: nodePorts, weight: 0 },
    { plugin: createNodeResourcesFit('LeastAllocated'), weight: 1 },
    ...volumePlugins(sources.volumes),
    { plugin: createPodTopologySpread(sources.defaultSelector), weight: 2 },
    { plugin: createInterPodAffinity(sources.namespaceLabels), weight: 2 },
    { plugin: nodeResourcesBalancedAllocation, weight: 1 },
    { plugin: imageLocality, weight: 1 },
  ];
}

function volumePlugins(volumes: VolumeCache | undefined): Profile {
  if (volumes === undefined) return [];
  const makers = [createVolumeRestrictions, createNodeVolumeLimits, createVolumeBinding, createVolumeZone];
  return [
    ...makers.map((create) => ({ plugin: create(volumes), weight: 0, isForStorage: true })),
    { plugin: createVolumeLocality(volumes), weight: 13, isForStorage: true }, // more than all other weights together
  ];
}
