import { newStatusError, type LabelSelector, type Pod, resourceRefs } from '../../../src/kubernetes/api/index.ts';
import { createClient, type Transport } from '../../../src/kubernetes/client/index.ts';

/** The oracle's questions that a watch does not answer. */
export interface PodQueries {
  select(namespace: string, selector: LabelSelector): Promise<readonly Pod[]>;
  /** Where `kubectl describe node` reads the pods of this node. */
  transportFor(node: string): Pick<Transport, 'request'>;
}

/** Lets the server answer. Each answer is a request, which a lesson would notice. */
export function queryServer(transport: Transport): PodQueries {
  const pods = createClient(transport).resource(resourceRefs.Pod);
  return {
    select: async (namespace, selector) =>
      (await pods.list({ namespace, labelSelector: selectorText(selector) })).items,
    transportFor: () => transport,
  };
}

/** Answers from a list of all pods. */
export function queryList(pods: readonly Pod[]): PodQueries {
  return {
    select: async (namespace, selector) =>
      pods.filter(({ metadata }) => metadata.namespace === namespace && hasLabels(metadata.labels ?? {}, selector)),
    transportFor: (node) => ({
      async request({ resource }) {
        if (resource !== 'pods') throw newStatusError(404, 'NotFound', `the oracle has no ${resource}`);
        const hasEnded = ({ status }: Pod): boolean => status?.phase === 'Succeeded' || status?.phase === 'Failed';
        return { metadata: {}, items: pods.filter((pod) => pod.spec.nodeName === node && !hasEnded(pod)) };
      },
    }),
  };
}

function selectorText({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  const expressions = matchExpressions.map(({ key, operator, values = [] }) => {
    if (operator === 'Exists') return key;
    return operator === 'DoesNotExist' ? `!${key}` : `${key} ${operator.toLowerCase()} (${values.join()})`;
  });
  return [...Object.entries(matchLabels).map((pair) => pair.join('=')), ...expressions].join();
}

function hasLabels(
  labels: Readonly<Record<string, string>>,
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => {
      const value = labels[key];
      const isFound = value !== undefined && (values?.length ? values.includes(value) : true);
      return isFound === (operator === 'In' || operator === 'Exists');
    })
  );
}
