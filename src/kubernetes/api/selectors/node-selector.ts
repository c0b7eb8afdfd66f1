import type { Node, NodeSelector, NodeSelectorTerm, Pod } from '../types.ts';
import { compileSelector, type Selector } from './label-selector.ts';
import { type LabelOperator, newRequirement } from './requirement.ts';

type NodeMatcher = (node: Node) => boolean;

const operators: Readonly<Record<string, LabelOperator>> = {
  In: 'in',
  NotIn: 'notin',
  Exists: 'exists',
  DoesNotExist: '!',
  Gt: 'gt',
  Lt: 'lt',
};

/**
 * Tests nodes against spec.nodeSelector and required node affinity. Returns undefined if the pod has neither.
 * Kubernetes: component-helpers/scheduling/corev1/nodeaffinity, GetRequiredNodeAffinity.
 */
export function requiredNodeAffinity(pod: Pick<Pod, 'spec'>): NodeMatcher | undefined {
  const { nodeSelector, affinity } = pod.spec;
  const labels = nodeSelector === undefined ? [] : Object.entries(nodeSelector);
  const required = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution;
  if (labels.length === 0 && required === undefined) return undefined;
  const matchesSelector = required === undefined ? undefined : nodeSelectorMatcher(required);
  return (node) => {
    for (const [key, value] of labels) if (node.metadata.labels?.[key] !== value) return false;
    return matchesSelector === undefined || matchesSelector(node);
  };
}

/** True if a node matches at least one term. A term without requirements matches no node. */
function nodeSelectorMatcher(selector: NodeSelector): NodeMatcher {
  const terms = selector.nodeSelectorTerms.map(nodeSelectorTermMatcher);
  return (node) => terms.some((matches) => matches(node));
}

/** True if a node meets all requirements of one term. */
export function nodeSelectorTermMatcher(term: NodeSelectorTerm): NodeMatcher {
  const labels = compile(term.matchExpressions);
  const fields = compile(term.matchFields);
  if (labels.empty && fields.empty) return () => false;
  return (node) =>
    labels.matches(node.metadata.labels) && (fields.empty || fields.matches({ 'metadata.name': node.metadata.name }));
}

function compile(expressions: NodeSelectorTerm['matchExpressions']): Selector {
  return compileSelector(
    (expressions ?? []).map(({ key, operator, values }) =>
      newRequirement(key, operators[operator] ?? 'exists', values ?? []),
    ),
  );
}
