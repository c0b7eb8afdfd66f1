import type { DaemonSet, Deployment, KubernetesObject, StatefulSet } from '../../../../kubernetes/api/index.ts';
import { command } from '../../command-line/command.ts';
import { boolean, duration, integer } from '../../../shared/index.ts';
import { fail } from '../../errors.ts';
import { followObject, longestWaitMs, withoutPlace } from '../../server/follow.ts';
import { groupKind } from '../../server/mapping.ts';
import { revisionOf } from '../../resources/rollouts.ts';
import { rolloutFlags, rollouts, tellOfNone } from './select-rollouts.ts';

/** A message about a rollout, and true if the rollout is complete. */
type Progress = readonly [text: string, isDone?: true];

export const status = command({
  name: 'status',
  summary: 'Watch a rollout until it is complete',
  usage: '(TYPE NAME | TYPE/NAME) [flags]',
  completes: rollouts,
  examples: [['Wait until the new version runs', 'kubectl rollout status deployment/web']],
  flags: {
    ...rolloutFlags,
    revision: integer('Fail if another revision is being rolled out'),
    timeout: duration('How long to wait; 0 has no limit'),
    watch: boolean('Wait until the rollout is complete', { short: 'w', default: true }),
  },
  async run(call, { revision, timeout, watch, selectRollouts }) {
    const { kubectl } = call;
    const targets = await selectRollouts(call);
    if (revision < 0) fail(`revision must be a positive integer: ${revision}`);
    const count = await targets.visit(async (target) => {
      const progressOf = viewers[groupKind(target.mapping)];
      if (progressOf === undefined) fail(`no status viewer has been implemented for ${groupKind(target.mapping)}`);
      const endMs = kubectl.machine.clock.nowMs() + (timeout || longestWaitMs);
      await followObject(kubectl, target, endMs, (object) => {
        if (object === undefined) fail('object has been deleted');
        const [text, isDone = false] = progressOf(object as never, revision);
        void kubectl.print(text);
        return isDone || !watch;
      }).catch(withoutPlace);
    });
    if (count === 0) await tellOfNone(kubectl);
  },
});

const viewers: Readonly<Record<string, (object: never, revision: number) => Progress>> = {
  'Deployment.apps': ofDeployment,
  'DaemonSet.apps': ofDaemonSet,
  'StatefulSet.apps': ofStatefulSet,
};

const isSeen = ({ metadata }: KubernetesObject, observed = 0): boolean => (metadata.generation ?? 0) <= observed;

/** Kubernetes: DeploymentStatusViewer. */
function ofDeployment(deployment: Deployment, revision: number): Progress {
  const { metadata, spec, status: now = {} } = deployment;
  const name = JSON.stringify(metadata.name);
  const running = revisionOf(deployment);
  if (revision > 0 && revision !== running)
    fail(`desired revision (${revision}) is different from the running revision (${running})`);
  if (!isSeen(deployment, now.observedGeneration)) return ['Waiting for deployment spec update to be observed...'];
  if (now.conditions?.some(({ type, reason }) => type === 'Progressing' && reason === 'ProgressDeadlineExceeded'))
    fail(`deployment ${name} exceeded its progress deadline`);
  const { replicas = 0, updatedReplicas = 0, availableReplicas = 0 } = now;
  const wait = (text: string): Progress => [`Waiting for deployment ${name} rollout to finish: ${text}...`];
  if (updatedReplicas < (spec?.replicas ?? 0))
    return wait(`${updatedReplicas} out of ${spec?.replicas} new replicas have been updated`);
  if (replicas > updatedReplicas) return wait(`${replicas - updatedReplicas} old replicas are pending termination`);
  if (availableReplicas < updatedReplicas)
    return wait(`${availableReplicas} of ${updatedReplicas} updated replicas are available`);
  return [`deployment ${name} successfully rolled out`, true];
}

const onlyRolling = 'rollout status is only available for RollingUpdate strategy type';

/** Kubernetes: DaemonSetStatusViewer. */
function ofDaemonSet(daemonSet: DaemonSet): Progress {
  const { metadata, spec, status: now } = daemonSet;
  if (spec?.updateStrategy?.type !== 'RollingUpdate') throw new Error(onlyRolling);
  if (!isSeen(daemonSet, now?.observedGeneration)) return ['Waiting for daemon set spec update to be observed...'];
  const name = JSON.stringify(metadata.name);
  const wanted = now?.desiredNumberScheduled ?? 0;
  const { updatedNumberScheduled: updated = 0, numberAvailable: available = 0 } = now ?? {};
  const wait = (text: string): Progress => [`Waiting for daemon set ${name} rollout to finish: ${text}...`];
  if (updated < wanted) return wait(`${updated} out of ${wanted} new pods have been updated`);
  if (available < wanted) return wait(`${available} of ${wanted} updated pods are available`);
  return [`daemon set ${name} successfully rolled out`, true];
}

/** Kubernetes: StatefulSetStatusViewer. */
function ofStatefulSet(statefulSet: StatefulSet): Progress {
  const { spec, status: now } = statefulSet;
  if (spec?.updateStrategy?.type !== 'RollingUpdate') throw new Error(onlyRolling);
  if (!now?.observedGeneration || !isSeen(statefulSet, now.observedGeneration))
    return ['Waiting for statefulset spec update to be observed...'];
  const { readyReplicas = 0, updatedReplicas = 0, currentReplicas = 0, updateRevision, currentRevision } = now;
  const wanted = spec.replicas ?? 0;
  if (readyReplicas < wanted) return [`Waiting for ${wanted - readyReplicas} pods to be ready...`];
  const { rollingUpdate } = spec.updateStrategy;
  if (rollingUpdate) {
    const updating = wanted - (rollingUpdate.partition ?? 0);
    return rollingUpdate.partition !== undefined && updatedReplicas < updating
      ? [
          `Waiting for partitioned roll out to finish: ${updatedReplicas} out of ${updating} new pods have been updated...`,
        ]
      : [`partitioned roll out complete: ${updatedReplicas} new pods have been updated...`, true];
  }
  return updateRevision === currentRevision
    ? [`statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}...`, true]
    : [`waiting for statefulset rolling update to complete ${updatedReplicas} pods at revision ${updateRevision}...`];
}
