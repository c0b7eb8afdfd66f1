import type { Disposable } from '../../../base/index.ts';
import {
  controllerOf,
  type Deployment,
  deployments,
  pods,
  type ReplicaSet,
  replicaSets,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import { objectReference, reconciled, type ReconcileResult } from '../../../kubernetes/client/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { claimObjects, controllerIn, ownedOrOrphaned } from '../shared/owners.ts';
import { cacheWaitMsMax, OwnWrites } from './own-writes.ts';
import { DeploymentPass } from './write-replica-sets.ts';
import { isRollingUpdate } from './rollout-limits.ts';
import { syncDeployment } from './sync.ts';

const concurrency = 5;

/** Rolls out Deployments by changing the sizes of ReplicaSets. Kubernetes: pkg/controller/deployment. */
export function startDeploymentController(context: ControllerContext): Disposable {
  const { client, clock, informers, recorder } = context;
  const loop = new ControlLoop(context);
  const deploymentInformer = informers.informer(deployments);
  const replicaSetInformer = informers.informer(replicaSets);
  const podInformer = informers.informer(pods);
  replicaSetInformer.addControllerIndex();
  podInformer.addControllerIndex();
  const ownWrites = new OwnWrites(clock);

  loop.onChange(deploymentInformer, loop.enqueue);
  loop.on(replicaSetInformer, {
    onAdd(replicaSet) {
      ownWrites.saw(replicaSet);
      if (controllerOf(replicaSet) === undefined) enqueueMatching(replicaSet);
      else enqueueOwner(replicaSet);
    },
    onUpdate(old, replicaSet) {
      ownWrites.saw(replicaSet);
      if (controllerOf(old)?.uid !== controllerOf(replicaSet)?.uid) enqueueOwner(old);
      if (controllerOf(replicaSet) !== undefined) enqueueOwner(replicaSet);
      else if (controllerOf(old) !== undefined || old.metadata.labels !== replicaSet.metadata.labels)
        enqueueMatching(replicaSet);
    },
    onDelete: enqueueOwner,
  });
  loop.on(podInformer, {
    // A Deployment with strategy Recreate waits until its old pods are gone.
    onDelete(pod) {
      const replicaSet = controllerIn(replicaSetInformer, pod);
      const deployment = replicaSet && controllerIn(deploymentInformer, replicaSet);
      if (deployment !== undefined && !isRollingUpdate(deployment)) loop.enqueue(deployment);
    },
  });
  return loop.run(reconcile, { concurrency });

  function enqueueOwner(replicaSet: ReplicaSet): void {
    const deployment = controllerIn(deploymentInformer, replicaSet);
    if (deployment !== undefined) loop.enqueue(deployment);
  }

  function enqueueMatching(orphan: ReplicaSet): void {
    for (const deployment of deploymentInformer.lister.listNamespace(orphan.metadata.namespace ?? '')) {
      const selector = selectorOf(deployment.spec.selector);
      if (!selector.empty && selector.matches(orphan.metadata.labels)) loop.enqueue(deployment);
    }
  }

  async function reconcile(key: string): Promise<ReconcileResult> {
    if (ownWrites.isCacheBehind(key)) return { requeueAfterMs: cacheWaitMsMax };
    const deployment = deploymentInformer.lister.getByKey(key);
    if (deployment === undefined) return reconciled;
    if (selectorOf(deployment.spec.selector).empty) return refuseEverything(deployment);
    const pass = new DeploymentPass(context, deployment, await claimReplicaSets(deployment), ownWrites);
    return syncDeployment(pass, podInformer.lister);
  }

  function claimReplicaSets(deployment: Deployment): Promise<readonly ReplicaSet[]> {
    const selector = selectorOf(deployment.spec.selector);
    return claimObjects({
      owner: deployment,
      owners: client.resource(deployments),
      objects: client.resource(replicaSets),
      candidates: ownedOrOrphaned(replicaSetInformer.lister, deployment),
      matches: (replicaSet) => selector.matches(replicaSet.metadata.labels),
    });
  }

  async function refuseEverything(deployment: Deployment): Promise<ReconcileResult> {
    const message = 'This deployment is selecting all pods. A non-empty selector is required.';
    recorder.event(objectReference(deployments, deployment), 'Warning', 'SelectingAll', message);
    const generation = deployment.metadata.generation ?? 0;
    if ((deployment.status?.observedGeneration ?? 0) < generation) {
      await client
        .resource(deployments)
        .updateStatus({ ...deployment, status: { ...deployment.status, observedGeneration: generation } });
    }
    return reconciled;
  }
}
