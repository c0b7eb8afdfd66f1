import { ownValue } from '../../../base/index.ts';
import type { LabelSelectorRequirement, Pod, PodAffinity, PodAffinityTerm, WeightedPodAffinityTerm } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';

type Labels = Readonly<Record<string, string>>;
const requiredTerms = 'requiredDuringSchedulingIgnoredDuringExecution';
const preferredTerms = 'preferredDuringSchedulingIgnoredDuringExecution';

/**
 * Applies matchLabelKeys of a new pod: adds the pod's own values of these labels to the selectors of its affinity terms
 * and spread constraints. Kubernetes: pkg/registry/core/pod, mutatePodAffinity and mutateTopologySpreadConstraints.
 */
export function withLabelKeys(pod: Pod): Pod {
  const { labels } = pod.metadata;
  const { affinity, topologySpreadConstraints } = pod.spec;
  if (labels === undefined || (!affinity?.podAffinity && !affinity?.podAntiAffinity && !topologySpreadConstraints))
    return pod;
  const spec = withFields(pod.spec, {
    affinity:
      affinity &&
      withFields(affinity, {
        podAffinity: affinity.podAffinity && termsWith(affinity.podAffinity, labels),
        podAntiAffinity: affinity.podAntiAffinity && termsWith(affinity.podAntiAffinity, labels),
      }),
    topologySpreadConstraints:
      topologySpreadConstraints && mapShared(topologySpreadConstraints, (constraint) => termWith(constraint, labels)),
  });
  return withFields(pod, { spec });
}

function termsWith(affinity: PodAffinity, labels: Labels): PodAffinity {
  const { [requiredTerms]: required, [preferredTerms]: preferred } = affinity;
  const weightedWith = (weighted: WeightedPodAffinityTerm) =>
    withFields(weighted, { podAffinityTerm: termWith(weighted.podAffinityTerm, labels) });
  return withFields(affinity, {
    [requiredTerms]: required && mapShared(required, (term) => termWith(term, labels)),
    [preferredTerms]: preferred && mapShared(preferred, weightedWith),
  });
}

/** A spread constraint is like a term without mismatchLabelKeys. */
function termWith<T extends PodAffinityTerm>(term: T, labels: Labels): T {
  if (!term?.labelSelector) return term;
  const added = [
    ...requirements(term.matchLabelKeys, 'In', labels),
    ...requirements(term.mismatchLabelKeys, 'NotIn', labels),
  ];
  if (added.length === 0) return term;
  const matchExpressions = [...(term.labelSelector.matchExpressions ?? []), ...added];
  return { ...term, labelSelector: { ...term.labelSelector, matchExpressions } };
}

function requirements(
  keys: readonly string[] | undefined,
  operator: string,
  labels: Labels,
): readonly LabelSelectorRequirement[] {
  return (keys ?? []).flatMap((key) => {
    const value = ownValue(labels, key);
    return value === undefined ? [] : [{ key, operator, values: [value] }];
  });
}
