import { serverText } from '../../../../base/index.ts';
import type { Pod, Selector } from '../../../../kubernetes/api/index.ts';
import { selectorKey } from '../../cache/affinity-terms.ts';
import type { NodeTable } from '../../cache/node-table.ts';
import { eachRow, rejection, type SchedulerPlugin } from '../../framework/interface.ts';
import {
  constraintsOf,
  countedDomains,
  countMatching,
  type SpreadConstraint,
  systemDefaultConstraints,
} from './constraints.ts';
import { spreadScores } from './score.ts';

const pluginName = 'PodTopologySpread';
const tooSkewed = rejection(pluginName, "node(s) didn't match pod topology spread constraints", true);
const labelMissing = rejection(
  pluginName,
  "node(s) didn't match pod topology spread constraints (missing required label)",
  false,
);

/**
 * Spreads pods over hosts, zones and other domains. A pod without constraints of its own is spread together with the
 * pods that defaultSelector selects. Kubernetes: plugins/podtopologyspread.
 */
export function createPodTopologySpread(defaultSelector: (pod: Pod) => Selector | undefined): SchedulerPlugin {
  return {
    name: pluginName,
    retryOn: [
      'NodeAdd',
      'NodeDelete',
      'NodeLabel',
      'NodeTaint',
      'AssignedPodAdd',
      'AssignedPodUpdate',
      'AssignedPodDelete',
    ],
    mayHelp: ({ pod }, _table, { pod: other }) =>
      other === undefined ||
      (other.metadata.namespace === pod.metadata.namespace &&
        constraintsOf(pod, 'DoNotSchedule').some(({ selector }) => selector.matches(other.metadata.labels))),
    prepareFilter({ pod }, table) {
      const limits = limitsOf(pod, table);
      if (limits.length === 0) return undefined;
      return eachRow((row) => {
        const broken = brokenLimit(limits, table, row);
        if (broken === undefined) return undefined;
        const isCounted = (broken.domainOfRow[row] as number) >= 0;
        return isCounted || table.label(row, broken.constraint.topologyKey) !== undefined ? tooSkewed : labelMissing;
      });
    },
    score({ pod }, table, rows) {
      if ((pod.spec.topologySpreadConstraints?.length ?? 0) > 0) {
        const soft = constraintsOf(pod, 'ScheduleAnyway');
        return soft.length === 0 ? undefined : spreadScores(pod, table, rows, soft, soft);
      }
      const selector = defaultSelector(pod);
      return selector && spreadScores(pod, table, rows, systemDefaultConstraints(selector), []);
    },
    remedy({ pod }, table, [row = 0]) {
      const broken = brokenLimit(limitsOf(pod, table), table, row);
      if (broken === undefined) return serverText('A nominated pod is in the way. Wait until it has its node.');
      const { topologyKey, maxSkew, selector } = broken.constraint;
      const value = table.label(row, topologyKey);
      if (value === undefined)
        return serverText(
          '{0} has no label {1}. Label the nodes, or change the topologyKey.',
          table.names[row],
          topologyKey,
        );
      return serverText(
        '{0}={1} would have too many pods with {2}: more than {3} above the emptiest. Make room in another one, raise maxSkew, or use ScheduleAnyway.',
        topologyKey,
        value,
        selectorKey(selector),
        maxSkew,
      );
    },
  };
}

/** A hard constraint as a number of pods that a domain may have before the new pod comes. */
interface Limit {
  readonly constraint: SpreadConstraint;
  readonly domainOfRow: Readonly<Int32Array>;
  readonly values: readonly string[];
  readonly counts: Readonly<Int32Array>;
  readonly countMax: number;
}

function limitsOf(pod: Pod, table: NodeTable): readonly Limit[] {
  return constraintsOf(pod, 'DoNotSchedule').map((constraint, _index, all) => {
    const domains = countedDomains(table, pod, constraint, all);
    const counts = countMatching(table, pod, constraint.selector).in(domains);
    let least = counts.length < constraint.minDomains ? 0 : (counts[0] as number);
    for (let domain = 1; domain < counts.length && least > 0; domain++)
      if ((counts[domain] as number) < least) least = counts[domain] as number;
    const self = constraint.selector.matches(pod.metadata.labels) ? 1 : 0;
    const countMax = least + constraint.maxSkew - self;
    return { constraint, domainOfRow: domains.ofRow, values: domains.values, counts, countMax };
  });
}

function brokenLimit(limits: readonly Limit[], table: NodeTable, row: number): Limit | undefined {
  for (const limit of limits) {
    let domain = limit.domainOfRow[row] as number;
    if (domain < 0) {
      // The node does not count, but others in its domain may.
      const value = table.label(row, limit.constraint.topologyKey);
      if (value === undefined) return limit;
      domain = limit.values.indexOf(value);
    }
    if (domain >= 0 && (limit.counts[domain] as number) > limit.countMax) return limit;
  }
  return undefined;
}
