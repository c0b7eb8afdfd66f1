import {
  isClaimBound,
  matchingVolumes,
  type Node,
  nodeSelectorTermMatcher,
  noProvisioner,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  requestedBytes,
  type StorageClass,
  volumeAnnotations,
} from '../../../../kubernetes/api/index.ts';
import type { VolumeCache } from '../../cache/volume-cache.ts';

/** The pod has a volume that is somewhere else. */
export const nodeConflict = "node(s) didn't match PersistentVolume's node affinity";
const bindConflict = "node(s) didn't find available persistent volumes to bind";
const volumeMissing = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';

/** What a pod's claims need on one node. */
export interface VolumePlan {
  /** Why the node does not fit. Empty if it does. */
  readonly reasons: readonly string[];
  /** The claims that wait for this pod, each with its volume. Without one, a provisioner has to make it. */
  readonly bindings: readonly { readonly claim: PersistentVolumeClaim; readonly volume?: PersistentVolume }[];
}

/** Looks at a pod's claims once, and returns the plan for any node. Kubernetes: FindPodVolumes. */
export function planVolumes(pod: Pod, cache: VolumeCache): (node: Node) => VolumePlan {
  const claims = cache.claimsOf(pod);
  const bound = claims.filter(isClaimBound).map((claim) => cache.volumeOf(claim));
  const waiting = claims
    .filter((claim) => !isClaimBound(claim))
    .sort((a, b) => requestedBytes(a) - requestedBytes(b))
    .map((claim) => ({ claim, offers: matchingVolumes(claim, cache.offersFor(claim)), kind: cache.classOf(claim) }));
  return (node) => {
    const reasons = new Set<string>();
    const bindings: VolumePlan['bindings'][number][] = [];
    for (const volume of bound) {
      if (volume === undefined) reasons.add(volumeMissing);
      else if (!reaches(node, volume)) reasons.add(nodeConflict);
    }
    for (const { claim, offers, kind } of waiting) {
      const selected = claim.metadata.annotations?.[volumeAnnotations.selectedNode];
      const isOpen = (offer: PersistentVolume) => reaches(node, offer) && !bindings.some((b) => b.volume === offer);
      const volume = selected === undefined ? offers.find(isOpen) : undefined;
      if (volume !== undefined) bindings.push({ claim, volume });
      else if ((selected ?? node.metadata.name) === node.metadata.name && canProvision(kind, node))
        bindings.push({ claim });
      else reasons.add(bindConflict);
    }
    return { reasons: [...reasons], bindings };
  };
}

/** True if a node meets the volume's node affinity. */
export function reaches(node: Node, volume: PersistentVolume): boolean {
  const terms = volume.spec.nodeAffinity?.required?.nodeSelectorTerms;
  return terms === undefined || terms.some((term) => nodeSelectorTermMatcher(term)(node));
}

function canProvision(kind: StorageClass | undefined, { metadata: { labels } }: Node): boolean {
  if (kind === undefined || kind.provisioner === noProvisioner) return false;
  const { allowedTopologies = [] } = kind;
  return (
    allowedTopologies.length === 0 ||
    allowedTopologies.some(({ matchLabelExpressions = [] }) =>
      matchLabelExpressions.every(({ key, values }) => values.includes(labels?.[key] ?? '')),
    )
  );
}
