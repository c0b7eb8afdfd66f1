import { addTo } from '../../../base/index.ts';
import type { PodState } from '../graph-item.ts';
import { type Box, boxOfItem, type DiagramOptions, stackOf } from './diagram.ts';
import type { ObjectItem } from './object-item.ts';
import type { Entry, ObjectSet, PodFamily } from './object-set.ts';

/** A workload that wants more pods than this gets stacks. So its pods look the same all through a rollout. */
export const singlesMax = 5;
/** A family with more pods gets stacks whatever its workload wants. */
const familySizeMax = 8;

/** Controllers give each pod its own value of these labels. */
export const ownLabels: ReadonlySet<string> = new Set([
  'statefulset.kubernetes.io/pod-name',
  'apps.kubernetes.io/pod-index',
  'batch.kubernetes.io/job-completion-index',
]);

const folded = new WeakMap<PodFamily, { readonly stamp: readonly unknown[]; readonly boxes: readonly Box[] }>();
const signatures = new WeakMap<ObjectItem, string>();

/** The boxes of a family's pods. They are made again only if a pod or an option has changed. */
export function foldPods(family: PodFamily, set: ObjectSet, { pinned, unfolded }: DiagramOptions): readonly Box[] {
  const owner = set.ofUid(family.pods.values().next().value?.item.owner?.uid ?? '')?.item;
  const wanted = set.ofUid(owner?.owner?.uid ?? '')?.item.wanted ?? owner?.wanted ?? 0;
  const stamp = [family.version, wanted, pinned, unfolded];
  const before = folded.get(family);
  if (before?.stamp.every((part, index) => part === stamp[index])) return before.boxes;
  const entries = [...family.pods.values()];
  const alive = entries.filter(({ goneAtMs }) => goneAtMs === undefined);
  const isMany = wanted > singlesMax || alive.length > familySizeMax || entries.length > 2 * familySizeMax;
  const single = ({ item, order, goneAtMs }: Entry): Box => boxOfItem(item, order, goneAtMs !== undefined);
  const isPinned = ({ item }: Entry): boolean => pinned.has(item.key);
  const boxes = !isMany
    ? entries.map(single)
    : unfolded.has(family.key)
      ? entries.map((entry) => ({ ...single(entry), stackKey: family.key }))
      : [
          ...entries.filter(isPinned).map(single),
          ...stacksOf(
            family,
            alive.filter((entry) => !isPinned(entry)),
          ),
        ];
  folded.set(family, { stamp, boxes });
  return boxes;
}

/** Pods with the same labels share a stack in all their states, so that no box comes or goes when one starts. */
function stacksOf(family: PodFamily, entries: readonly Entry[]): readonly Box[] {
  const groups = new Map<string, Entry[]>();
  for (const entry of entries) addTo(groups, signatureOf(entry.item), entry);
  // Pods that all differ would get a stack each, which is no help.
  if (groups.size > familySizeMax) return entries.map(({ item, order }) => boxOfItem(item, order));
  return [...groups].map(([signature, group]) => {
    const items = group.map(({ item }) => item) as [ObjectItem, ...ObjectItem[]];
    const counts = new Map<PodState, number>();
    for (const { run } of items) if (run) counts.set(run.state, (counts.get(run.state) ?? 0) + 1);
    return { ...stackOf(`${family.key}/${signature}`, items, group[0]?.order ?? 0), counts, stackKey: family.key };
  });
}

function signatureOf(item: ObjectItem): string {
  const signature =
    signatures.get(item) ??
    Object.entries(item.pod?.labels ?? {})
      .filter(([key]) => !ownLabels.has(key))
      .sort()
      .join(';');
  signatures.set(item, signature);
  return signature;
}
