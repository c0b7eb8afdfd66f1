import { type ClusterRole, clusterRoles, type PolicyRule, selectorOf } from '../../../kubernetes/api/index.ts';
import { jsonEqual } from '../../../base/index.ts';
import { reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';

/** Copies rules into ClusterRoles that aggregate others. Kubernetes: pkg/controller/clusterroleaggregation. */
export const startClusterRoleAggregationController: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  const informer = informers.informer(clusterRoles);
  /** Names of the roles that aggregate others. Each change of any role may concern them. */
  const aggregating = new Set<string>();

  const note = ({ metadata }: ClusterRole, isAggregating: boolean): void => {
    if (isAggregating) aggregating.add(metadata.name);
    else aggregating.delete(metadata.name);
    for (const name of aggregating) loop.queue.add(name);
  };
  loop.onWrite(informer, (role) => note(role, role.aggregationRule !== undefined));
  loop.on(informer, { onDelete: (role) => note(role, false) });
  return loop.run(reconcile, { concurrency: 1 });

  async function reconcile(name: string): Promise<ReconcileResult> {
    await informer.waitForSync(); // with only some of the roles, rules would be missing
    const role = informer.lister.getByKey(name);
    if (role?.aggregationRule === undefined || role.metadata.deletionTimestamp !== undefined) return reconciled;
    const rules = aggregatedRules(role, informer.lister.list());
    // The order does not count. Roles that select each other would change it for ever.
    const [wanted, present] = [rules, role.rules ?? []].map((each) => each.map(keyOf).sort());
    if (!jsonEqual(wanted, present)) await client.resource(clusterRoles).update({ ...role, rules });
    return reconciled;
  }
};

/** The rules of all selected roles, without duplicates. The order is: selectors as written, then roles by name. */
function aggregatedRules(role: ClusterRole, all: Iterable<ClusterRole>): readonly PolicyRule[] {
  const byName = [...all].sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1));
  const rules = new Map<string, PolicyRule>();
  for (const labelSelector of role.aggregationRule?.clusterRoleSelectors ?? []) {
    const selector = selectorOf(labelSelector);
    for (const other of byName) {
      if (other.metadata.name === role.metadata.name || !selector.matches(other.metadata.labels)) continue;
      for (const rule of other.rules ?? []) rules.set(keyOf(rule), rules.get(keyOf(rule)) ?? rule);
    }
  }
  return [...rules.values()];
}

/** Equal rules have equal keys, even if their fields were written in another order. */
function keyOf({
  verbs,
  apiGroups = [],
  resources = [],
  resourceNames = [],
  nonResourceURLs = [],
}: PolicyRule): string {
  return JSON.stringify([verbs, apiGroups, resources, resourceNames, nonResourceURLs]);
}
