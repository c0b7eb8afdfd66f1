import {
  type ControllerRevision,
  labelControllerRevisionHash,
  type NewObject,
  type PersistentVolumeClaim,
  type Pod,
  splitOrdinal,
  type StatefulSet,
  statefulSets,
} from '../../../kubernetes/api/index.ts';
import { templateOf } from '../shared/controller-revisions.ts';
import { podFromTemplate } from '../shared/pod-control.ts';

/** The number in the name of a StatefulSet's pod. */
export const ordinalOf = (pod: Pod): number => splitOrdinal(pod.metadata.name)?.ordinal ?? -1;

/** The name of the ControllerRevision that the pod was made from. */
export const revisionOf = (pod: Pod): string | undefined => pod.metadata.labels?.[labelControllerRevisionHash];

/** The labels with which a Service can select this one pod. */
export function identityLabels(set: StatefulSet, ordinal: number): Readonly<Record<string, string>> {
  return {
    'apps.kubernetes.io/pod-index': String(ordinal),
    'statefulset.kubernetes.io/pod-name': `${set.metadata.name}-${ordinal}`,
  };
}

/** The name of the claim that a pod gets from a template, e.g. data-web-0. */
export function claimName(template: PersistentVolumeClaim, podName: string): string {
  return `${template.metadata?.name ?? ''}-${podName}`;
}

/** The pod with this ordinal: with its name, its DNS name and its claims. Kubernetes: newStatefulSetPod. */
export function newStatefulPod(set: StatefulSet, revision: ControllerRevision, ordinal: number): NewObject<Pod> {
  const { metadata, spec, ...type } = podFromTemplate(statefulSets, set, templateOf(revision));
  const { serviceName, volumeClaimTemplates = [] } = set.spec;
  const name = `${set.metadata.name}-${ordinal}`;
  const claims = volumeClaimTemplates.map((template) => ({
    name: template.metadata?.name ?? '',
    persistentVolumeClaim: { claimName: claimName(template, name) },
  }));
  const volumes = [
    ...claims,
    ...(spec.volumes ?? []).filter((own) => !claims.some((claim) => claim.name === own.name)),
  ];
  const { subdomain: _replaced, ...rest } = spec;
  return {
    ...type,
    metadata: {
      ...metadata,
      name,
      labels: {
        ...metadata.labels,
        ...identityLabels(set, ordinal),
        [labelControllerRevisionHash]: revision.metadata.name,
      },
    },
    spec: {
      ...rest,
      hostname: name,
      ...(serviceName ? { subdomain: serviceName } : {}),
      ...(volumes.length === 0 ? {} : { volumes }),
    },
  };
}

/** The claim of one pod. Kubernetes: getPersistentVolumeClaims. */
export function newClaim(
  set: StatefulSet,
  template: PersistentVolumeClaim,
  podName: string,
): NewObject<PersistentVolumeClaim> {
  return {
    ...template,
    metadata: {
      ...template.metadata,
      name: claimName(template, podName),
      namespace: set.metadata.namespace ?? '',
      labels: { ...template.metadata?.labels, ...set.spec.selector.matchLabels },
    },
  };
}
