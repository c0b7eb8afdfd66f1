import { hasReason, isPodTerminal, parseOptionalTime, type Pod } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { Errors } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { listPages } from '../../server/list-pages.ts';

/** Which pods may be taken off a node. */
export interface PodChoice {
  readonly force: boolean;
  readonly ignoreDaemonSets: boolean;
  readonly deleteEmptyDirData: boolean;
  readonly podSelector: string;
  /** Skips pods whose deletion began more than this many seconds ago. 0: skips none. */
  readonly skipSeconds: number;
  readonly chunkSize: number;
}

/** What happens to a pod: it is removed, it stays, or it stops the drain. The text is a warning or the reason. */
interface Verdict {
  readonly outcome: 'goes' | 'stays' | 'forbids';
  readonly text?: string;
}

const goes: Verdict = { outcome: 'goes' };

/**
 * Finds the pods to remove from a node, and a warning for the user. Throws if some pods must not be removed.
 * Kubernetes: drain.Helper.GetPodsForDeletion.
 */
export async function choosePods(kubectl: Kubectl, nodeName: string, choice: PodChoice) {
  const pods: Pod[] = [];
  const warnings = new Map<string, string[]>();
  const problems = new Map<string, string[]>();
  const mapping = await kubectl.mapper.ofArgument('pods');
  for await (const { items } of listPages(kubectl, mapping, '', {
    fieldSelector: `spec.nodeName=${nodeName}`,
    labelSelector: choice.podSelector,
    chunkSize: choice.chunkSize,
  }))
    for (const pod of items as readonly Pod[]) {
      const { outcome, text } = await judge(kubectl, pod, choice);
      if (outcome === 'goes') pods.push({ apiVersion: 'v1', kind: 'Pod', ...pod });
      if (text === undefined) continue;
      const lists = outcome === 'forbids' ? problems : warnings;
      lists.set(text, [...(lists.get(text) ?? []), `${pod.metadata.namespace}/${pod.metadata.name}`]);
    }
  const lines = (texts: typeof warnings) => [...texts].map(([text, names]) => `${text}: ${names.join(', ')}`);
  if (problems.size > 0) throw new Errors(lines(problems).map((line) => new Error(`cannot delete ${line}`)));
  return { pods, warning: lines(warnings).join('; ') };
}

async function judge({ api }: Kubectl, pod: Pod, choice: PodChoice): Promise<Verdict> {
  const { metadata, spec } = pod;
  if (isEndingLong(pod, choice.skipSeconds, api.nowMs())) return { outcome: 'stays' };
  const isOver = isPodTerminal(pod);
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  if (owner?.kind === 'DaemonSet' && owner.apiVersion === 'apps/v1' && !isOver) {
    const path = `/apis/apps/v1/namespaces/${metadata.namespace}/daemonsets/${owner.name}`;
    const problem = await api.get(path).then(
      () => undefined,
      (error: unknown) => error,
    );
    if (problem !== undefined && !(hasReason(problem, 'NotFound') && choice.force))
      return { outcome: 'forbids', text: messageOf(problem) };
    if (problem === undefined)
      return choice.ignoreDaemonSets
        ? { outcome: 'stays', text: 'ignoring DaemonSet-managed Pods' }
        : { outcome: 'forbids', text: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
  }
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { outcome: 'stays' };
  if (isOver) return goes;
  const hasLocalData = spec.volumes?.some(({ emptyDir }) => emptyDir !== undefined) === true;
  if (hasLocalData && !choice.deleteEmptyDirData)
    return { outcome: 'forbids', text: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner !== undefined) return goes;
  return choice.force
    ? { outcome: 'goes', text: 'deleting Pods that declare no controller' }
    : { outcome: 'forbids', text: 'cannot delete Pods that declare no controller (use --force to override)' };
}

/** True if the pod's deletion began more than this many seconds ago. Always false for 0 seconds. */
export function isEndingLong({ metadata }: Pod, seconds: number, nowMs: number): boolean {
  const since = parseOptionalTime(metadata.deletionTimestamp);
  return seconds > 0 && since !== undefined && Math.floor((nowMs - since) / 1000) > seconds;
}
