import {
  compileSelector,
  type Labels,
  newRequirement,
  type Pod,
  type PodAffinityTerm,
  type Selector,
  selectorOf,
} from '../../../kubernetes/api/index.ts';

/** A term of pod affinity or anti-affinity, compiled for the pod that has it. Kubernetes: framework.AffinityTerm. */
export interface AffinityTerm {
  /** near and far are required. */
  readonly kind: 'near' | 'far' | 'preferred';
  /** What a match adds to the score. It is negative for anti-affinity. */
  readonly weight: number;
  readonly topologyKey: string;
  readonly selector: Selector;
  /** Terms with the same key are the same. */
  readonly key: string;
  matches(pod: Pod, namespaceLabels: (namespace: string) => Labels): boolean;
}

/** The weight if a running pod has a required affinity to the new pod. Kubernetes: hardPodAffinityWeight. */
const hardPodAffinityWeight = 1;
const noTerms: readonly AffinityTerm[] = [];

/** All terms of a pod. */
export function affinityTermsOf(pod: Pod): readonly AffinityTerm[] {
  const { podAffinity: near, podAntiAffinity: far } = pod.spec.affinity ?? {};
  if (near === undefined && far === undefined) return noTerms;
  const preferred = (side: typeof near, sign: number) =>
    (side?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ weight, podAffinityTerm }) =>
      compile(pod, podAffinityTerm, 'preferred', sign * weight),
    );
  const required = (side: typeof near, kind: 'near' | 'far', weight: number) =>
    (side?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => compile(pod, term, kind, weight));
  return [
    ...required(near, 'near', hardPodAffinityWeight),
    ...required(far, 'far', 0),
    ...preferred(near, 1),
    ...preferred(far, -1),
  ];
}

function compile(owner: Pod, term: PodAffinityTerm, kind: AffinityTerm['kind'], weight: number): AffinityTerm {
  const { topologyKey, namespaces = [] } = term;
  const selector = selectorWithKeys(owner, term);
  const namespaceSelector = selectorOf(term.namespaceSelector);
  const hasOwnOnly = namespaces.length === 0 && term.namespaceSelector === undefined;
  const names = hasOwnOnly ? [owner.metadata.namespace ?? ''] : namespaces;
  return {
    kind,
    weight,
    topologyKey,
    selector,
    key: `${kind}|${weight}|${topologyKey}|${names.join()}|${selectorKey(namespaceSelector)}|${selectorKey(selector)}`,
    matches: ({ metadata: { labels, namespace = '' } }, namespaceLabels) =>
      selector.matches(labels) && (names.includes(namespace) || namespaceSelector.matches(namespaceLabels(namespace))),
  };
}

/** The selector of a term or a spread constraint, with the owner's values for matchLabelKeys and mismatchLabelKeys. */
export function selectorWithKeys(
  { metadata: { labels = {} } }: Pod,
  { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] }: Omit<PodAffinityTerm, 'topologyKey'>,
): Selector {
  const selector = selectorOf(labelSelector);
  const requirements = (keys: readonly string[], operator: 'in' | 'notin') =>
    keys.flatMap((key) => (labels[key] === undefined ? [] : newRequirement(key, operator, [labels[key]])));
  const more = [...requirements(matchLabelKeys, 'in'), ...requirements(mismatchLabelKeys, 'notin')];
  return more.length === 0 || labelSelector === undefined
    ? selector
    : compileSelector([...selector.requirements, ...more]);
}

/** A text for a selector. Its own text is empty both if it selects everything and if it selects nothing. */
export const selectorKey = (selector: Selector): string => (selector.empty ? '*' : selector.toString());
