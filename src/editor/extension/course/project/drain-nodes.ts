import { message } from '../../../../base/index.ts';
import { type Pod, resourceRefs, StatusError } from '../../../../kubernetes/api/index.ts';
import { unlessGone } from '../../../../kubernetes/client/index.ts';
import { setCordon } from '../../../../tools/project/trial/disruptions/index.ts';
import { isServing, TrialFailure, type TrialRun } from './trial-run.ts';

/** A budget that refuses so often in a row, while all pods are ready, will never allow an eviction. */
const refusalsMax = 25;

/**
 * Evicts the pods of some apps from each node in turn, like `kubectl drain --pod-selector`. It does not wait for
 * evicted pods to end, so only a budget slows it down. Resolves with their number. Rejects with TrialFailure.
 */
export async function drainNodes(run: TrialRun, apps: readonly string[]): Promise<number> {
  const { items } = await run.client.resource(resourceRefs.Node).list();
  const nodes = items.filter(({ spec }) => !spec.unschedulable && (spec.taints ?? []).length === 0);
  if (nodes.length < 2)
    throw new TrialFailure(
      message('A drain needs two nodes that accept pods. Uncordon one, or run: minikube node add'),
    );
  await waitForMinReplicas(run, apps);
  let evicted = 0;
  const listPods = async (): Promise<readonly Pod[]> =>
    (await Promise.all(apps.map((app) => run.listPods(app)))).flat().filter((pod) => !pod.metadata.deletionTimestamp);
  const used = new Set((await listPods()).map(({ spec }) => spec.nodeName));
  const unprotected = new Set<string>();
  for (const node of [...used].flatMap((name) => name ?? []).sort()) {
    run.report(message('Draining {0} …', node));
    const isOpen = items.some(({ metadata, spec }) => metadata.name === node && !spec.unschedulable);
    if (isOpen) await setCordon(run.client, node, true);
    let refusals = 0;
    await run.waitOut(async () => {
      const pods = await listPods();
      const left = pods.filter(({ spec }) => spec.nodeName === node);
      if (left.length === 0) return undefined;
      for (const pod of left) if (await evict(run, pod)) evicted++;
      for (const app of apps) if (!(await run.listPods(app)).some(isServing)) unprotected.add(app);
      const stuck = message('The drain of {0} is blocked. Look at ALLOWED DISRUPTIONS in: kubectl get pdb', node);
      refusals = pods.every(isServing) ? refusals + 1 : 0;
      if (refusals > refusalsMax) throw new TrialFailure(stuck, { suspects: ['PodDisruptionBudget'] });
      return stuck;
    });
    if (isOpen) await setCordon(run.client, node, false);
  }
  await run.settle(...apps);
  if (unprotected.size === 0) return evicted;
  throw new TrialFailure(
    message('The drain evicted the last ready pod of {0}. Check its PodDisruptionBudget.', [...unprotected].join(', ')),
  );
}

/** A Deployment without `replicas` has one pod until its autoscaler first runs, and its budget would block the drain. */
async function waitForMinReplicas(run: TrialRun, apps: readonly string[]): Promise<void> {
  const { items } = await run.client.resource(resourceRefs.HorizontalPodAutoscaler).list({ namespace: run.namespace });
  for (const { spec } of items.filter((one) => apps.includes(one.spec.scaleTargetRef.name)))
    await run.waitOut(async () => {
      const ready = (await run.listPods(spec.scaleTargetRef.name)).filter(isServing);
      return ready.length < (spec.minReplicas ?? 1)
        ? message('Fewer pods of {0} are ready than the minimum of its autoscaler.', spec.scaleTargetRef.name)
        : undefined;
    });
}

/** Resolves with false if a budget refuses. */
async function evict({ client, namespace }: TrialRun, { metadata: { name } }: Pod): Promise<boolean> {
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { namespace, name } };
  try {
    await unlessGone(client.resource(resourceRefs.Pod).createSubresource({ namespace, name }, 'eviction', eviction));
    return true;
  } catch (error) {
    if (error instanceof StatusError && error.code === 429) return false;
    throw error;
  }
}
