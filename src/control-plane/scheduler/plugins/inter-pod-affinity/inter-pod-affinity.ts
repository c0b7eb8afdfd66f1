import { serverText } from '../../../../base/index.ts';
import type { Labels, Pod } from '../../../../kubernetes/api/index.ts';
import { type AffinityTerm, affinityTermsOf, selectorKey } from '../../cache/affinity-terms.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import type { Numbers } from '../../cache/number-pool.ts';
import type { PodInfo } from '../../cache/pod-info.ts';
import type { Tally } from '../../cache/domain-counts.ts';
import { maxNodeScore, rejection, type Rejection, type SchedulerPlugin } from '../../framework/interface.ts';

const pluginName = 'InterPodAffinity';
const existingAntiAffinity = rejection(pluginName, "node(s) didn't satisfy existing pods anti-affinity rules", true);
const antiAffinity = rejection(pluginName, "node(s) didn't match pod anti-affinity rules", true);
const affinity = rejection(pluginName, "node(s) didn't match pod affinity rules", false);
/** More than a domain can have. */
const manyPods = 2 ** 30 - 1;

/** The pods that a term is about, by the domains of its topology key. */
interface Presence {
  readonly term: AffinityTerm;
  readonly domainOfRow: Readonly<Int32Array>;
  readonly counts: Readonly<Int32Array>;
}

/** A required term that concerns a pod: its own, or one of placed pods that keeps it away. */
interface Rule extends Presence {
  /** The answer for a node on which the term is broken. */
  readonly rejection: Rejection;
  /** How many such pods a node's domain may have. A node without a domain counts as -1. */
  readonly countMin: number;
  readonly countMax: number;
}

/**
 * Places pods near other pods or away from them. It looks at each different term of the placed pods, not at each pod.
 * Kubernetes: plugins/interpodaffinity.
 */
export function createInterPodAffinity(namespaceLabels: (namespace: string) => Labels): SchedulerPlugin {
  const matches = (term: AffinityTerm, pod: Pod) => term.matches(pod, namespaceLabels);
  /** The placed pods that match all terms. */
  const matching = (table: NodeTable, terms: readonly AffinityTerm[]) =>
    table.counters.get(terms.map(({ key }) => key).join('&'), (terms[0] as AffinityTerm).selector, ({ pod }) =>
      terms.every((term) => matches(term, pod)),
    );
  /** Where the pods are whose terms are about this pod. */
  const aimedAt = (pod: Pod, table: NodeTable, isFar: boolean) => {
    const found: Presence[] = [];
    for (const { term, owners } of table.terms.values())
      if ((term.kind === 'far') === isFar && matches(term, pod)) found.push(presenceOf(table, term, owners));
    return found;
  };
  const rulesOf = ({ pod, affinityTerms }: PodInfo, table: NodeTable): readonly Rule[] => {
    const own = (kind: AffinityTerm['kind']) => affinityTerms.filter((term) => term.kind === kind);
    const near = own('near').map((term, _index, all) => presenceOf(table, term, matching(table, all)));
    // The first pod of a group may go anywhere, because no other pod of the group runs yet.
    const isFirst = near.every(({ term, counts }) => matches(term, pod) && counts.every((count) => count === 0));
    const rules = near.map((presence) => ruleOf(presence, affinity, isFirst ? 0 : 1, manyPods));
    for (const term of own('far'))
      rules.push(ruleOf(presenceOf(table, term, matching(table, [term])), antiAffinity, -1, 0));
    for (const presence of aimedAt(pod, table, true)) rules.push(ruleOf(presence, existingAntiAffinity, -1, 0));
    return rules;
  };

  return {
    name: pluginName,
    retryOn: ['NodeAdd', 'NodeLabel', 'AssignedPodAdd', 'AssignedPodUpdate', 'AssignedPodDelete'],
    mayHelp({ pod, affinityTerms }, _table, { event, pod: other }) {
      if (other === undefined) return true;
      if (event === 'AssignedPodAdd') return affinityTerms.some((term) => term.kind === 'near' && matches(term, other));
      return (
        affinityTerms.some((term) => term.kind !== 'preferred' && matches(term, other)) ||
        affinityTermsOf(other).some((term) => term.kind === 'far' && matches(term, pod))
      );
    },
    prepareFilter(info, table) {
      if (info.affinityTerms.length === 0 && table.terms.size === 0) return undefined;
      const rules = rulesOf(info, table);
      if (rules.length === 0) return undefined;
      return (rows, rejections) => {
        let hasRefused = false;
        for (let at = 0, end = rows.length; at < end; at++) {
          const broken = brokenRule(rules, rows[at] as number);
          if (broken === undefined) continue;
          rejections[at] ??= broken.rejection;
          hasRefused = true;
        }
        return hasRefused;
      };
    },
    score({ pod, affinityTerms }, table, rows) {
      if (affinityTerms.length === 0 && table.terms.size === 0) return undefined;
      const own = affinityTerms.filter(({ kind }) => kind === 'preferred');
      const all = [
        ...own.map((term) => presenceOf(table, term, matching(table, [term]))),
        ...aimedAt(pod, table, false),
      ];
      return all.length === 0 ? undefined : scoreRows(all, rows);
    },
    remedy: (info, table, [row = 0]) => remedyFor(brokenRule(rulesOf(info, table), row)),
  };
}

/** For a term of placed pods, `pods` are those that have it. */
function presenceOf(table: NodeTable, term: AffinityTerm, pods: Tally): Presence {
  const domains = table.domains(term.topologyKey);
  return { term, domainOfRow: domains.ofRow, counts: pods.in(domains) };
}

function ruleOf({ term, domainOfRow, counts }: Presence, rejection: Rejection, countMin: number, countMax: number) {
  return { term, domainOfRow, counts, rejection, countMin, countMax };
}

/** The number of pods in a row's domain, or -1 if the row is in none. */
function countAt({ domainOfRow, counts }: Presence, row: number): number {
  const domain = domainOfRow[row] as number;
  return domain < 0 ? -1 : (counts[domain] as number);
}

/** Runs for thousands of nodes for each pod, so its loop uses no iterator. */
function brokenRule(rules: readonly Rule[], row: number): Rule | undefined {
  for (let at = 0; at < rules.length; at++) {
    const rule = rules[at] as Rule;
    const count = countAt(rule, row);
    if (count < rule.countMin || count > rule.countMax) return rule;
  }
  return undefined;
}

function remedyFor(broken: Rule | undefined): string {
  if (broken === undefined) return serverText('A nominated pod is in the way. Wait until it has its node.');
  const { selector, topologyKey } = broken.term;
  const labels = selectorKey(selector);
  if (broken.rejection === affinity)
    return serverText(
      'The pod must share its {0} with a pod with {1}. Start such a pod, or make the affinity preferred.',
      topologyKey,
      labels,
    );
  if (broken.rejection === antiAffinity)
    return serverText(
      'The pod must not share its {0} with a pod with {1}. Add a node with another {0}, run fewer pods, or make the anti-affinity preferred.',
      topologyKey,
      labels,
    );
  return serverText(
    "Running pods refuse to share their {0} with a pod with {1}. Change this pod's labels, or their anti-affinity.",
    topologyKey,
    labels,
  );
}

/** Adds up the weights of the pods in each row's domains. The lowest sum scores 0, the highest 100. */
function scoreRows(all: readonly Presence[], rows: Numbers): Numbers {
  let min = Number.POSITIVE_INFINITY;
  let max = Number.NEGATIVE_INFINITY;
  const sums = rows.map((row) => {
    let sum = 0;
    for (const one of all) sum += one.term.weight * Math.max(0, countAt(one, row));
    min = Math.min(min, sum);
    max = Math.max(max, sum);
    return sum;
  });
  return sums.map((sum) => (max === min ? 0 : Math.floor(maxNodeScore * ((sum - min) / (max - min)))));
}
