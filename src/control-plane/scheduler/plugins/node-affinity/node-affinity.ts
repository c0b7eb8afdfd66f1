import { serverText } from '../../../../base/index.ts';
import {
  type NodeSelectorTerm,
  nodeSelectorTermMatcher,
  requiredNodeAffinity,
} from '../../../../kubernetes/api/index.ts';
import type { PodInfo } from '../../cache/pod-info.ts';
import {
  eachRow,
  normalizeScores,
  passesChangedNode,
  rejection,
  type SchedulerPlugin,
} from '../../framework/interface.ts';

const pluginName = 'NodeAffinity';
const noMatch = rejection(pluginName, "node(s) didn't match Pod's node affinity/selector", false);
const conflict = rejection(pluginName, 'pod affinity terms conflict', false);

/** Applies spec.nodeSelector and node affinity. Kubernetes: plugins/nodeaffinity. */
export const nodeAffinity: SchedulerPlugin = {
  name: pluginName,
  retryOn: ['NodeAdd', 'NodeLabel'],
  mayHelp: passesChangedNode,
  onlyNodes: namedNodes,
  remedy(info) {
    const labels = Object.entries(info.pod.spec.nodeSelector ?? {}).map(([key, value]) => `${key}=${value}`);
    const terms = termsOf(info)?.map(termText).join(', or ');
    const wanted = [...labels, ...(terms === undefined ? [] : [terms])].join(' and ');
    return serverText(
      "The pod needs a node with {0}. Label a node so, or change the pod's nodeSelector or node affinity.",
      wanted,
    );
  },
  prepareFilter(info, table) {
    if (namedNodes(info)?.size === 0) return conflict;
    const matches = requiredNodeAffinity(info.pod);
    if (matches === undefined) return undefined;
    return eachRow((row) => (matches(table.node(row)) ? undefined : noMatch));
  },
  score(info, table, rows) {
    const preferred = info.pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution;
    if (preferred === undefined || preferred.length === 0) return undefined;
    const terms = preferred
      .filter((term) => term.weight !== 0)
      .map((term) => ({ weight: term.weight, matches: nodeSelectorTermMatcher(term.preference) }));
    const score = (row: number) => {
      let sum = 0;
      for (const term of terms) if (term.matches(table.node(row))) sum += term.weight;
      return sum;
    };
    return normalizeScores(rows.map(score), false);
  },
};

const termsOf = ({ pod }: PodInfo) =>
  pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms;

/** The nodes that the terms name, if each of them names some, as the term of a DaemonSet's pod does. */
function namedNodes(info: PodInfo): ReadonlySet<string> | undefined {
  const terms = termsOf(info);
  if (terms === undefined || terms.length === 0) return undefined;
  const names = new Set<string>();
  for (const { matchFields = [] } of terms) {
    const [first, ...others] = matchFields.filter(({ key, operator }) => key === 'metadata.name' && operator === 'In');
    if (first === undefined) return undefined;
    for (const name of first.values ?? []) if (others.every(({ values }) => values?.includes(name))) names.add(name);
  }
  return names;
}

function termText({ matchExpressions = [], matchFields = [] }: NodeSelectorTerm): string {
  return [...matchExpressions, ...matchFields]
    .map(({ key, operator, values = [] }) => `${key} ${operator}${values.length === 0 ? '' : ` (${values.join(',')})`}`)
    .join(' and ');
}
