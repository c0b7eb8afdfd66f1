import { isPodTerminal, type Pod, type ReplicaSet, replicaSets } from '../../../kubernetes/api/index.ts';
import {
  byControllerUid,
  type Lister,
  reconciled,
  type ReconcileResult,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import { revisionOf } from './annotations.ts';
import { conditionOf, reasons } from './conditions.ts';
import type { DeploymentPass } from './write-replica-sets.ts';
import { desiredReplicas, isRollingUpdate, progressDeadlineMs, revisionHistoryLimit } from './rollout-limits.ts';
import { isActive, replicasOf, sumStatus } from './replica-sets.ts';
import { planRollingUpdate } from './rolling.ts';
import { isScalingEvent, planScaling } from './scaling.ts';
import { calculateRolloutStatus, calculateStatus, isComplete, stuckCheckMs } from './status.ts';

/** Decides which steps a pass takes: scale, roll out or recreate. Kubernetes: syncDeployment. */
export async function syncDeployment(pass: DeploymentPass, pods: Lister<Pod>): Promise<ReconcileResult> {
  const { deployment } = pass;
  if (deployment.metadata.deletionTimestamp !== undefined) return syncStatus(pass);
  await checkPaused(pass);
  await pass.syncCurrent();
  const isPaused = deployment.spec.paused === true;
  if (isPaused || isScalingEvent(pass.deployment, pass.family)) {
    await pass.scaleAll(planScaling(pass.deployment, pass.family));
    if (isPaused) await cleanUpHistory(pass);
    return syncStatus(pass);
  }
  return isRollingUpdate(deployment) ? rollOut(pass) : recreate(pass, pods);
}

/** Kubernetes: rolloutRolling. Each pass does one step. The new status of the ReplicaSets starts the next pass. */
async function rollOut(pass: DeploymentPass): Promise<ReconcileResult> {
  const current = await pass.ensureCurrent();
  const plan = planRollingUpdate(pass.deployment, current, pass.family.old);
  await pass.scaleAll(plan);
  if (plan.length === 0 && isComplete(pass.deployment, pass.deployment.status ?? {})) await cleanUpHistory(pass);
  return syncRolloutStatus(pass);
}

/** Kubernetes: rolloutRecreate. */
async function recreate(pass: DeploymentPass, pods: Lister<Pod>): Promise<ReconcileResult> {
  const active = pass.family.old.filter(isActive);
  if (active.length > 0) {
    await pass.scaleAll(active.map((replicaSet) => ({ replicaSet, replicas: 0 })));
    return syncRolloutStatus(pass);
  }
  if (oldPodsRun(pass.family.old, pods)) return syncRolloutStatus(pass);
  const current = await pass.ensureCurrent();
  const replicas = desiredReplicas(pass.deployment);
  if (replicasOf(current) !== replicas) await pass.scaleAll([{ replicaSet: current, replicas }]);
  if (isComplete(pass.deployment, pass.deployment.status ?? {})) await cleanUpHistory(pass);
  return syncRolloutStatus(pass);
}

function oldPodsRun(old: readonly ReplicaSet[], pods: Lister<Pod>): boolean {
  if (sumStatus(old, 'replicas') > 0) return true;
  for (const replicaSet of old) {
    for (const pod of pods.byIndex(byControllerUid, replicaSet.metadata.uid)) if (!isPodTerminal(pod)) return true;
  }
  return false;
}

async function syncStatus(pass: DeploymentPass): Promise<ReconcileResult> {
  await pass.writeStatus(calculateStatus(pass.deployment, pass.family, pass.context.clock.nowMs()));
  return reconciled;
}

async function syncRolloutStatus(pass: DeploymentPass): Promise<ReconcileResult> {
  const status = calculateRolloutStatus(pass.deployment, pass.family, pass.context.clock.nowMs());
  if (await pass.writeStatus(status)) return reconciled;
  const waitMs = stuckCheckMs(pass.deployment, status, pass.context.clock.nowMs());
  return waitMs === undefined ? reconciled : { requeueAfterMs: waitMs };
}

/** The deadline does not count the time of a pause. Kubernetes: checkPausedConditions. */
async function checkPaused(pass: DeploymentPass): Promise<void> {
  const { deployment } = pass;
  const progressing = conditionOf(deployment.status, 'Progressing');
  if (progressDeadlineMs(deployment) === undefined || progressing?.reason === reasons.progressDeadlineExceeded) return;
  const saysPaused = progressing?.reason === reasons.deploymentPaused;
  const isPaused = deployment.spec.paused === true;
  if (saysPaused === isPaused) return;
  const status = isPaused
    ? pass.statusWith('Unknown', reasons.deploymentPaused, 'Deployment is paused')
    : pass.statusWith('Unknown', reasons.deploymentResumed, 'Deployment is resumed');
  await pass.writeStatus(status);
}

/** Deletes the oldest ReplicaSets if there are more than revisionHistoryLimit. Kubernetes: cleanupDeployment. */
async function cleanUpHistory(pass: DeploymentPass): Promise<void> {
  const limit = revisionHistoryLimit(pass.deployment);
  if (limit === undefined) return;
  const alive = pass.family.old.filter((replicaSet) => replicaSet.metadata.deletionTimestamp === undefined);
  const oldest = alive
    .sort((a, b) => Number(revisionOf(a) - revisionOf(b)))
    .slice(0, Math.max(0, alive.length - limit));
  for (const replicaSet of oldest) {
    const { status, metadata } = replicaSet;
    const isEmpty = (status?.replicas ?? 0) === 0 && replicasOf(replicaSet) === 0;
    const isObserved = (metadata.generation ?? 0) <= (status?.observedGeneration ?? 0);
    if (isEmpty && isObserved) await unlessGone(pass.context.client.resource(replicaSets).delete(metadata));
  }
}
