import {
  type AccessReport,
  type Application,
  controllerOf,
  type CronJob,
  type DaemonSet,
  type Deployment,
  type FailedCall,
  type Gateway,
  type HorizontalPodAutoscaler,
  type HttpRoute,
  type Ingress,
  type Job,
  type KubernetesObject,
  type NetworkPolicy,
  type Node,
  type NodeConfig,
  type ObjectRef,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type Service,
  type StaleInput,
  type StatefulSet,
} from '../api/index.ts';
import { accessAdvice, withHiddenFile } from './access/access-advice.ts';
import { withStaticPodFile } from './mirror-advice.ts';
import { inheritedCall } from './paths/inherited-call.ts';
import { podReason } from './pod-reason.ts';
import type { Reason } from './reason.ts';
import { applicationReason } from './rules/application.ts';
import { autoscalerReason } from './rules/autoscaler.ts';
import { claimReason, idleClaimReason, unusedClaimReason } from './rules/claim.ts';
import { cronJobReason } from './rules/cron-job.ts';
import { daemonSetReason } from './rules/daemon-set.ts';
import { deletionReason } from './rules/deletion.ts';
import { budgetAdvice } from './rules/disruption-budget.ts';
import { dataAdvice, mayLoseData } from './rules/ephemeral-data.ts';
import { failedCallAdvice } from './rules/failed-call.ts';
import { gatewayReason, routeReason } from './rules/gateway.ts';
import { heldJobAdvice, pausedAdvice } from './rules/held-workload.ts';
import { idleReason } from './rules/no-controller.ts';
import { ingressReason } from './rules/ingress.ts';
import { endlessJobAdvice, failedJobReason } from './rules/job.ts';
import { policyReason } from './rules/network-policy.ts';
import { nodeConfigReason } from './rules/node-config.ts';
import { nodeReason } from './rules/node.ts';
import { mayHaveSilentMistake, silentMistakeAdvice } from './rules/pod-mistake.ts';
import { pressureReason } from './rules/pressure.ts';
import { refusedReason } from './rules/pods-refused.ts';
import { rolloutReason } from './rules/rollout.ts';
import { mayBeKilledAgain } from './rules/probe.ts';
import { hasSecretVariables, secretNewlineAdvice } from './rules/secret-newline.ts';
import { staleInputAdvice } from './rules/stale-input.ts';
import { serviceReason } from './rules/service.ts';
import { sharedServiceAdvice } from './rules/shared-service.ts';
import { blockedSetReason, missingServiceReason } from './rules/stateful-set.ts';
import { volumeReason } from './rules/released-volume.ts';
import { hasWrittenValues, writtenValueAdvice } from './rules/written-values.ts';
import { hasUnmountedVolume, unmountedVolumeAdvice } from './rules/unmounted-volume.ts';
import { stateOf } from './state.ts';
import type { HealthView, ViewedKinds } from './viewed-objects.ts';
import { hasVariableReferences, unsetVariableAdvice } from './rules/unset-variable.ts';

/** The built-in kinds whose objects can have a reason. */
export const explainedKinds = [
  'ConfigMap',
  'CronJob',
  'DaemonSet',
  'Deployment',
  'FailedCall',
  'HorizontalPodAutoscaler',
  'Ingress',
  'Job',
  'Namespace',
  'NetworkPolicy',
  'Node',
  'NodeConfig',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Pod',
  'PodDisruptionBudget',
  'ReplicaSet',
  'ReplicationController',
  'Service',
  'StaleInput',
  'StatefulSet',
  'AccessReport', // last, because only so many logs are read
] as const satisfies readonly (keyof ViewedKinds)[];
/** Those that not every cluster has. */
export const explainedCustomKinds = ['Application', 'Gateway', 'HTTPRoute'] as const;
export type ExplainedKind = (typeof explainedKinds | typeof explainedCustomKinds)[number];

/** The lab's records. Their reasons are about other objects. */
export const recordKinds: readonly ExplainedKind[] = ['AccessReport', 'FailedCall', 'NodeConfig', 'StaleInput'];

/** False if the object alone shows that nothing is wrong. This is so for nearly all objects. */
export function needsLook(object: KubernetesObject, kind: ExplainedKind): boolean {
  if (kind === 'CronJob' && (object as CronJob).spec.suspend !== true) return true;
  if (kind === 'Service' || kind === 'Ingress' || kind === 'StatefulSet' || kind === 'HorizontalPodAutoscaler')
    return true;
  if (kind === 'NetworkPolicy' || kind === 'PersistentVolumeClaim' || kind === 'FailedCall') return true;
  if (kind === 'Gateway' || kind === 'HTTPRoute' || kind === 'NodeConfig') return true;
  if (kind === 'AccessReport' || hasUnmountedVolume(object, kind)) return true;
  if (kind === 'StaleInput' || hasSecretVariables(object, kind) || hasVariableReferences(object, kind)) return true;
  if (kind === 'Pod' && mayBeKilledAgain(object as Pod)) return true;
  if (kind === 'PodDisruptionBudget') return (object as PodDisruptionBudget).status?.disruptionsAllowed === 0;
  if (kind === 'Job' && (object as Job).spec.suspend === true) return true;
  if ((kind === 'Pod' || kind === 'Deployment') && mayLoseData(object, kind)) return true;
  if ((kind === 'Pod' || kind === 'Deployment' || kind === 'DaemonSet') && mayHaveSilentMistake(object, kind))
    return true;
  if (kind === 'DaemonSet' && !(object as DaemonSet).status?.desiredNumberScheduled) return true;
  if (hasWrittenValues(object, kind)) return true;
  const { health } = stateOf(object, kind);
  return health !== 'ok' && health !== 'none';
}

/** Why an object is not as it should be. Undefined: nothing is wrong, or it is still on its way. */
export function reasonOf(object: KubernetesObject, kind: ExplainedKind, view: HealthView): Reason | undefined {
  const reason = reasonOrAdvice(object, kind, view);
  return reason && withStaticPodFile(reason, view);
}

function reasonOrAdvice(object: KubernetesObject, kind: ExplainedKind, view: HealthView): Reason | undefined {
  const reason = reasonByKind(object, kind, view);
  if (reason === undefined || reason.advice === 'forecast')
    return (
      secretNewlineAdvice(object, kind, view) ??
      unsetVariableAdvice(object, kind, view) ??
      writtenValueAdvice(object, kind, view) ??
      unmountedVolumeAdvice(object, kind) ??
      reason
    );
  // An object has one reason, and these two name no cause.
  if (reason.id !== 'crash' && reason.id !== 'job-failed') return reason;
  const [failed] = reason.fixes.flatMap((fix) => (fix.kind === 'open' && fix.container) || []);
  const hint = secretNewlineAdvice(object, kind, view, failed);
  return hint === undefined ? reason : { ...reason, more: hint.sentence };
}

function reasonByKind(object: KubernetesObject, kind: ExplainedKind, view: HealthView): Reason | undefined {
  if (kind === 'Pod')
    return (
      withHiddenFile(podReason(object as Pod, view), object as Pod, view) ??
      silentMistakeAdvice(object, kind, view) ??
      dataAdvice(object, kind, view)
    );
  if (object.metadata.deletionTimestamp !== undefined) return deletionReason(object, kind, view);
  switch (kind) {
    case 'ConfigMap':
    case 'Namespace':
      return undefined;
    case 'Application':
      return applicationReason(object as Application, view);
    case 'CronJob':
      return cronJobReason(object as CronJob, view);
    case 'Job':
      return (
        failedJobReason(object as Job, view) ??
        refusedReason(object, kind, view) ??
        idleReason(object, kind, view) ??
        heldJobAdvice(object as Job) ??
        endlessJobAdvice(object as Job, view)
      );
    case 'Deployment':
      return (
        rolloutReason(object as Deployment, view) ??
        idleReason(object, kind, view) ??
        pausedAdvice(object as Deployment) ??
        silentMistakeAdvice(object, kind, view) ??
        dataAdvice(object, kind, view)
      );
    case 'FailedCall':
      return failedCallAdvice({ spec: inheritedCall(object as FailedCall, view) }, view);
    case 'AccessReport':
      return accessAdvice(object as AccessReport, view);
    case 'StaleInput':
      return staleInputAdvice(object as StaleInput, view);
    case 'PodDisruptionBudget':
      return budgetAdvice(object as PodDisruptionBudget);
    case 'HorizontalPodAutoscaler':
      return autoscalerReason(object as HorizontalPodAutoscaler, view);
    case 'NetworkPolicy':
      return policyReason(object as NetworkPolicy, view);
    case 'Ingress':
      return ingressReason(object as Ingress, view);
    case 'Gateway':
      return gatewayReason(object as Gateway, view);
    case 'HTTPRoute':
      return routeReason(object as HttpRoute, view);
    case 'Node':
      return nodeReason(object as Node, view) ?? pressureReason(object as Node, view);
    case 'NodeConfig':
      return nodeConfigReason(object as NodeConfig, view);
    case 'PersistentVolume':
      return volumeReason(object as PersistentVolume);
    case 'PersistentVolumeClaim':
      return (
        claimReason(object as PersistentVolumeClaim, view) ??
        unusedClaimReason(object as PersistentVolumeClaim, view) ??
        idleClaimReason(object as PersistentVolumeClaim, view)
      );
    case 'Service':
      return serviceReason(object as Service, view) ?? sharedServiceAdvice(object as Service, view);
    case 'DaemonSet':
      return (
        refusedReason(object, kind, view) ??
        daemonSetReason(object as DaemonSet, view) ??
        silentMistakeAdvice(object, kind, view) ??
        idleReason(object, kind, view)
      );
    case 'StatefulSet':
      return (
        refusedReason(object, kind, view) ??
        idleReason(object, kind, view) ??
        blockedSetReason(object as StatefulSet, view) ??
        missingServiceReason(object as StatefulSet, view) ??
        silentMistakeAdvice(object, kind, view) ??
        dataAdvice(object, kind, view)
      );
    default:
      return refusedReason(object, kind, view) ?? idleReason(object, kind, view);
  }
}

/** Collects reasons one by one. Pods of one controller with the same reason become one reason. */
export class ReasonList {
  private readonly groups = new Map<string, { readonly first: Reason; readonly alike: ObjectRef[] }>();

  add(object: KubernetesObject, reason: Reason): void {
    const { kind, uid } = reason.object;
    const owner = kind === 'Pod' ? (controllerOf(object) ?? reason.writtenAs)?.uid : undefined;
    const key = JSON.stringify([owner ?? uid, reason.id, reason.sentence, reason.more, reason.next]);
    const group = this.groups.get(key);
    if (group === undefined) this.groups.set(key, { first: reason, alike: [] });
    else if (uid !== group.first.object.uid) group.alike.push(reason.object);
  }

  /** Errors come first, and advice last. Otherwise the reasons are sorted by name. */
  result(): readonly Reason[] {
    return [...this.groups.values()]
      .map(({ first, alike }) => (alike.length === 0 ? first : { ...first, alike }))
      .toSorted((a, b) => rankOf(a) - rankOf(b) || byName(a, b));
  }

  /** Two lists with the same fingerprint tell the same. */
  fingerprint(): string {
    return [...this.groups.values()]
      .map(({ first, alike }) => `${JSON.stringify(first)}${alike.map(({ uid }) => uid).join()}`)
      .join('\n');
  }
}

const rankOf = ({ health, advice }: Reason) => (health === 'error' ? 0 : advice === undefined ? 1 : 2);

function byName({ object: a }: Reason, { object: b }: Reason): number {
  return compare(a.namespace, b.namespace) || compare(a.name, b.name) || compare(a.kind, b.kind);
}

const compare = (a = '', b = '') => (a < b ? -1 : a > b ? 1 : 0);
