import {
  deprecatedNodeLabels,
  type Node,
  type Pod,
  podCondition,
  requiredNodeAffinity,
  tolerates,
} from '../../kubernetes/api/index.ts';
import { closestName, message } from '../../base/index.ts';
import { changeField, changeInSpec, openSource } from '../fixes.ts';
import { type PodSource, sourceOf } from '../pod-source.ts';
import { markWrong, quote } from '../proofs.ts';
import type { Explanation, Fix } from '../reason.ts';
import { type Rule, stateRule } from '../rule.ts';
import { explainUnknownNode, selectedNodeNames } from '../unknown-node.ts';
import { refOf } from '../viewed-objects.ts';
import { nodeAwaitingPlugin } from './network-plugin.ts';
import { resourceReason } from './pending-resources.ts';
import { roomForRollout } from './pending-rollout.ts';
import { portHolder, placementReason } from './pending-placement.ts';

/** A pod that the scheduler can't place. Its message counts the nodes that failed for each cause. */
export const pendingRule: Rule<'Pod'> = stateRule('Pod', (pod, view) => {
  const { status, reason, message: said = '' } = podCondition(pod, 'PodScheduled') ?? {};
  if (status !== 'False' || reason !== 'Unschedulable') return undefined;
  const nodes = [...(view.list('Node') ?? [])];
  const about = { health: 'warning' as const, proof: quote(message('The scheduler says'), said) };
  const source = sourceOf(pod, view);
  const open = openSource(source);
  // These filters run late: the nodes that they refused have passed the checks of taints and labels.
  const placement = placementReason(pod, said, nodes, source);
  if (placement !== undefined) {
    const room = placement.id === 'pending-anti-affinity' ? roomForRollout(pod, view) : [];
    const fixes = placement.fixes.map((fix) =>
      fix.kind === 'change' ? { ...fix, changes: [...fix.changes, ...room] } : fix,
    );
    const holder = placement.id === 'pending-port' ? portHolder(pod, nodes, view) : undefined;
    return { ...about, ...placement, ...(holder && { next: holder }), fixes: [...fixes, ...open] };
  }
  // It does not help to tolerate or to open a node that has no room either, or that the pod does not select.
  const matches = requiredNodeAffinity(pod);
  const selected = nodes.filter((node) => matches?.(node) !== false);
  const tooMuch = said.includes('Insufficient ') ? resourceReason(pod, selected, view) : undefined;
  const taint =
    tooMuch === undefined && said.includes('untolerated taint') ? taintToTolerate(pod, selected) : undefined;
  if (taint !== undefined) {
    const own = (pod.spec.tolerations ?? []).filter(({ key = '' }) => !key.startsWith('node.kubernetes.io/'));
    const tolerations = [...own, { key: taint.key, operator: 'Exists', effect: taint.effect }];
    return {
      ...about,
      id: 'pending-taint',
      sentence: message('A taint keeps this pod from being scheduled.'),
      more: message('The taint {0} keeps away all pods that do not tolerate it.', taint.key),
      short: message('untolerated taint'),
      fixes: [...changeInSpec(message('Add a toleration'), source, ['tolerations'], tolerations), ...open],
    };
  }
  const closed = selected.filter(({ spec }) => spec?.unschedulable === true);
  const [firstClosed] = closed;
  if (tooMuch === undefined && said.includes('were unschedulable') && firstClosed !== undefined) {
    const ref = refOf(firstClosed, 'Node');
    return {
      ...about,
      id: 'pending-cordon',
      sentence: message('No schedulable node fits this pod.'),
      more:
        closed.length === 1
          ? message('{0} is cordoned, so it takes no new pods.', ref.name)
          : message('{0} nodes are cordoned, so they take no new pods.', closed.length),
      short: message('node cordoned'),
      fixes: changeField(message('Uncordon {0}', ref.name), ref, ['spec', 'unschedulable'], undefined),
    };
  }
  if (
    (tooMuch === undefined && said.includes('node affinity/selector')) ||
    (selected.length === 0 && nodes.length > 0)
  ) {
    const unmatched = selectorReason(pod, nodes, source);
    const more = explainUnknownNode(selectedNodeNames(pod.spec), view);
    return { ...about, ...(more && { more }), ...unmatched, fixes: [...unmatched.fixes, ...open] };
  }
  if (tooMuch !== undefined) return { ...about, ...tooMuch, fixes: [...tooMuch.fixes, ...open].slice(0, 2) };
  const awaited = nodeAwaitingPlugin(pod, selected, view);
  return {
    ...about,
    id: 'pending',
    sentence: message('No node can take this pod.'),
    short: message('no node'),
    ...(awaited && { dependsOn: [awaited] }),
  };
});

/** A taint that keeps the pod away, if it is one that a person has set. The scheduler's message does not name it. */
function taintToTolerate(pod: Pod, nodes: readonly Node[]) {
  return nodes
    .flatMap(({ spec }) => spec?.taints ?? [])
    .find(
      (taint) =>
        taint.effect !== 'PreferNoSchedule' &&
        !taint.key.startsWith('node.kubernetes.io/') &&
        !tolerates(pod.spec.tolerations, taint),
    );
}

function selectorReason(pod: Pod, nodes: readonly Node[], source: PodSource | undefined): Explanation {
  const base = {
    id: 'pending-selector' as const,
    sentence: message('No node matches this pod’s node selector or affinity.'),
    short: message('no node matches'),
    fixes: [],
  };
  const label = message('The pod selects');
  for (const [key, value] of Object.entries(pod.spec.nodeSelector ?? {})) {
    const values = new Set(nodes.map(({ metadata }) => metadata.labels?.[key]).filter((has) => has !== undefined));
    if (values.has(value)) continue;
    // Kubernetes has replaced some labels, such as node-role.kubernetes.io/master.
    const newKey = /use "([^"]+)" instead/.exec(deprecatedNodeLabels.get(key) ?? '')?.[1];
    if (values.size === 0 && newKey !== undefined)
      return {
        ...base,
        more: message('Kubernetes has replaced the label {0} with {1}.', key, newKey),
        proof: { label, parts: [{ text: key, isWrong: true }, { text: `=${value}` }] },
        fixes: source === undefined ? [] : [renameLabel(source, key, newKey, value)],
      };
    const near = closestName(value, values);
    if (near === undefined) return { ...base, proof: { label, parts: [{ text: `${key}=` }, { text: value }] } };
    const but = { label: message('but nodes have'), parts: [{ text: `${key}=` }, ...markWrong(near, value)] };
    return {
      ...base,
      proof: { label, parts: [{ text: `${key}=` }, ...markWrong(value, near)], but },
      fixes: changeInSpec(message('Change to {0}', `${key}=${near}`), source, ['nodeSelector', key], near),
    };
  }
  return base;
}

function renameLabel({ ref, path }: PodSource, key: string, newKey: string, value: string): Fix {
  const changes = [
    { path: [...path, 'nodeSelector', key], value: undefined },
    { path: [...path, 'nodeSelector', newKey], value },
  ];
  return { kind: 'change', title: message('Change to {0}', newKey), object: ref, changes };
}
