import { message } from '../../../../base/index.ts';
import { type Pod, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { drainNode, isServing, setCordon } from '../../../../project/trial/disruptions/index.ts';
import { TrialFailure, type TrialRun } from './trial-run.ts';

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
  const pods = (await Promise.all(apps.map((app) => run.listPods(app)))).flat();
  const used = new Set(pods.filter(isActive).map(({ spec }) => spec.nodeName));
  const unprotected = new Set<string>();
  for (const node of [...used].flatMap((name) => name ?? []).sort()) {
    run.report(message('Draining {0} …', node));
    const isOpen = items.some(({ metadata, spec }) => metadata.name === node && !spec.unschedulable);
    if (isOpen) await setCordon(run.client, node, true);
    const stuck = message('The drain of {0} is blocked. “kubectl get pdb” shows why, under ALLOWED DISRUPTIONS.', node);
    const drain = await drainNode(run.client, node, {
      isChosen: ({ metadata }) => metadata.namespace === run.namespace && apps.includes(metadata.labels?.['app'] ?? ''),
      isAtRest: async () => (await Promise.all(apps.map((app) => isComplete(run, app)))).every(Boolean),
      waitUntil: (holds) =>
        run.waitOut(async () => {
          const isOver = await holds();
          for (const app of apps) if (!(await run.listPods(app)).some(isServing)) unprotected.add(app);
          return isOver ? undefined : stuck;
        }),
    });
    if (drain.blocked.length > 0) throw new TrialFailure(stuck, { suspects: ['PodDisruptionBudget'] });
    evicted += drain.evicted.length;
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

/** True if a part has all its pods, and they are ready. The replacement of an evicted pod may not exist yet. */
async function isComplete(run: TrialRun, app: string): Promise<boolean> {
  const pods = (await run.listPods(app)).filter(isActive);
  return pods.every(isServing) && pods.length >= (await run.countWantedPods(app));
}

const isActive = ({ metadata }: Pod): boolean => metadata.deletionTimestamp === undefined;
