import {
  isPodTerminal,
  type Pod,
  type PodDisruptionBudget,
  resourceRefs,
  selectorOf,
  StatusError,
} from '../../../kubernetes/api/index.ts';
import { type Client, unlessGone } from '../../../kubernetes/client/index.ts';
import { isServing } from './rollout-state.ts';

/** What a drain asks its caller. */
export interface Drain {
  /** Chooses the pods that have to leave. */
  isChosen(pod: Pod): boolean;
  /** False keeps a pod for a later round. `pods` has those of all nodes, without the ones that this round has evicted. */
  mayEvict?(pod: Pod, pods: readonly Pod[]): boolean;
  /** True if no pod will become ready without help. Asked only after a refusal. */
  isAtRest(): boolean | Promise<boolean>;
  /** Calls `holds` until it is true. The pauses, the deadline and the cancellation are the caller's. */
  waitUntil(holds: () => Promise<boolean>): Promise<void>;
}

/** How a drain has ended. */
interface DrainResult {
  readonly evicted: readonly Pod[];
  /** The pods that a budget will never let go. Empty if the drain has ended. */
  readonly blocked: readonly Pod[];
}

/**
 * Evicts pods from a cordoned node, and repeats that while a budget refuses. Unlike `kubectl drain`, it does not wait for
 * them to end.
 */
export async function drainNode(client: Client, node: string, drain: Drain): Promise<DrainResult> {
  const evicted: Pod[] = [];
  let blocked: readonly Pod[] = [];
  await drain.waitUntil(async () => {
    const pods = await listActivePods(client);
    const left = pods.filter((pod) => pod.spec.nodeName === node && drain.isChosen(pod));
    const refused: Pod[] = [];
    for (const pod of left) {
      const staying = pods.filter((other) => !evicted.includes(other));
      if (drain.mayEvict?.(pod, staying) === false) continue;
      ((await evict(client, pod)) ? evicted : refused).push(pod);
    }

    if (left.length === 0) return true;
    if (refused.length < left.length || !(await drain.isAtRest())) return false;
    if (await areRefusalsFinal(client, refused)) blocked = refused;
    return blocked.length > 0;
  });
  return { evicted, blocked };
}

async function listActivePods(client: Client): Promise<readonly Pod[]> {
  const { items } = await client.resource(resourceRefs.Pod).list();
  return items.filter((pod) => pod.metadata.deletionTimestamp === undefined && !isPodTerminal(pod));
}

/** Resolves with false if the server refuses: with 429 for a budget, and with 500 for a pod that has several. */
async function evict(client: Client, { metadata: { name, namespace = '' } }: Pod): Promise<boolean> {
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } };
  try {
    await unlessGone(client.resource(resourceRefs.Pod).createSubresource({ namespace, name }, 'eviction', eviction));
    return true;
  } catch (error) {
    if (error instanceof StatusError && [429, 500].includes(error.code)) return false;
    throw error;
  }
}

/** A budget's status is always a little late. Once it has counted all ready pods, it will allow no more than now. */
async function areRefusalsFinal(client: Client, refused: readonly Pod[]): Promise<boolean> {
  const pods = await listActivePods(client);
  const { items } = await client.resource(resourceRefs.PodDisruptionBudget).list();
  return refused.every((pod) => {
    const [budget, second] = items.filter((each) => selects(each, pod));
    if (budget === undefined || second !== undefined) return budget !== undefined;
    const {
      observedGeneration,
      currentHealthy,
      disruptionsAllowed,
      disruptedPods = {},
      conditions,
    } = budget.status ?? {};
    if (conditions?.some(({ reason }) => reason === 'SyncFailed')) return true;
    const ready = pods.filter((each) => selects(budget, each) && isServing(each));
    const isCurrent = observedGeneration === budget.metadata.generation && Object.keys(disruptedPods).length === 0;
    return isCurrent && currentHealthy === ready.length && disruptionsAllowed === 0;
  });
}

const selects = ({ metadata, spec }: PodDisruptionBudget, pod: Pod): boolean =>
  metadata.namespace === pod.metadata.namespace && selectorOf(spec.selector).matches(pod.metadata.labels ?? {});
