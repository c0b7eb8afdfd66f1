import {
  formatLabelSelector,
  type Taint,
  type Toleration,
  type TopologySpreadConstraint,
} from '../../../kubernetes/api/index.ts';

/** Tolerations by key, e.g. dedicated=gpu:NoSchedule, or node.kubernetes.io/not-ready:NoExecute op=Exists for 300s. */
export function tolerationLines(tolerations: readonly Toleration[] | undefined): readonly string[] {
  return (tolerations ?? []).toSorted(byText(({ key = '' }) => key)).map((toleration) => {
    const { key = '', value, effect, operator, tolerationSeconds } = toleration;
    const what = `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`;
    const any = operator === 'Exists' && !value ? `${key || effect ? ' ' : ''}op=Exists` : '';
    return `${what}${any}${tolerationSeconds === undefined ? '' : ` for ${tolerationSeconds}s`}`;
  });
}

/** Taints by effect and key, e.g. dedicated=gpu:NoSchedule. Kubernetes: Taint.ToString. */
export function taintLines(taints: readonly Taint[] | undefined): readonly string[] {
  return (taints ?? [])
    .toSorted(byText(({ effect, key }) => `${effect},${key}`))
    .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}${effect ? `:${effect}` : ''}`);
}

/** Topology spread constraints by key. */
export function spreadLines(constraints: readonly TopologySpreadConstraint[] | undefined): readonly string[] {
  return (constraints ?? [])
    .toSorted(byText(({ topologyKey }) => topologyKey))
    .map(({ topologyKey, whenUnsatisfiable, maxSkew, labelSelector }) => {
      const selector = labelSelector ? ` for selector ${formatLabelSelector(labelSelector)}` : '';
      return `${topologyKey}:${whenUnsatisfiable} when max skew ${maxSkew} is exceeded${selector}`;
    });
}

function byText<T>(textOf: (item: T) => string): (a: T, b: T) => number {
  return (a, b) => (textOf(a) < textOf(b) ? -1 : textOf(a) > textOf(b) ? 1 : 0);
}
