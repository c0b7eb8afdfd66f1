import {
  type DaemonSet,
  daemonTolerations,
  labelControllerRevisionHash,
  type Pod,
  type PodTemplateSpec,
  templateGenerationAnnotation,
} from '../../../kubernetes/api/index.ts';

const labelTemplateGeneration = 'pod-template-generation';

/**
 * The template of the pod for one node. The scheduler binds the pod: its required node affinity allows only this node.
 * Kubernetes: daemon/util, CreatePodTemplate and ReplaceDaemonSetPodNodeNameNodeAffinity.
 */
export function daemonPodTemplate(set: DaemonSet, hash: string, nodeName: string): PodTemplateSpec {
  const { metadata, spec = { containers: [] } } = set.spec.template;
  const generation = set.metadata.annotations?.[templateGenerationAnnotation] ?? '1';
  const onlyThisNode = {
    nodeSelectorTerms: [{ matchFields: [{ key: 'metadata.name', operator: 'In', values: [nodeName] }] }],
  };
  return {
    metadata: {
      ...metadata,
      labels: { ...metadata?.labels, [labelControllerRevisionHash]: hash, [labelTemplateGeneration]: generation },
    },
    spec: {
      ...spec,
      tolerations: daemonTolerations(spec),
      affinity: {
        ...spec.affinity,
        nodeAffinity: { ...spec.affinity?.nodeAffinity, requiredDuringSchedulingIgnoredDuringExecution: onlyThisNode },
      },
    },
  };
}

/** The node that a pod is on, or is meant for. Kubernetes: GetTargetNodeName. */
export function targetNodeOf({ spec }: Pod): string | undefined {
  if (spec.nodeName) return spec.nodeName;
  return spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
    .flatMap((term) => term.matchFields ?? [])
    .find(({ key, operator }) => key === 'metadata.name' && operator === 'In')?.values?.[0];
}

/** True if the pod was made from the revision with this hash. Kubernetes: IsPodUpdated. */
export function hasRevision({ metadata }: Pod, hash: string): boolean {
  return metadata.labels?.[labelControllerRevisionHash] === hash;
}
