// Argo CD: gitops-engine, pkg/health.
import type {
  DaemonSet,
  Deployment,
  Ingress,
  Job,
  KubernetesObject,
  PersistentVolumeClaim,
  Pod,
  ReplicaSet,
  HealthStatus,
  ResourceKey,
  Service,
  StatefulSet,
} from '../../../kubernetes/api/index.ts';

const healthy: HealthStatus = { status: 'Healthy' };
const health = (status: HealthStatus['status'], message?: string) => (message ? { status, message } : { status });
const waiting = (what: string) => health('Progressing', `Waiting for rollout to finish: ${what}`);
const worstLast = ['Healthy', 'Suspended', 'Progressing', 'Missing', 'Degraded', 'Unknown'] as const;

/** How an object is. Undefined for kinds of which nothing more can be said than that they exist. */
export function healthOf({ group = '', kind }: ResourceKey, live: KubernetesObject): HealthStatus | undefined {
  if (live.metadata.deletionTimestamp !== undefined) return health('Progressing', 'Pending deletion');
  const observed = (live as Deployment).status?.observedGeneration ?? 0;
  if (group === 'apps' && kind !== 'ControllerRevision' && observed < (live.metadata.generation ?? 0))
    return waiting(`observed ${kind.toLowerCase()} generation less than desired generation`);
  return rules.get(`${group}/${kind}`)?.(live as never);
}

/** An Application is as its worst object is. */
export function worstOf(all: readonly (HealthStatus | undefined)[]): HealthStatus {
  return { status: worstLast.findLast((status) => all.some((each) => each?.status === status)) ?? 'Healthy' };
}

const rules = new Map<string, (live: never) => HealthStatus>([
  ['apps/Deployment', ofDeployment],
  ['apps/StatefulSet', ofStatefulSet],
  ['apps/DaemonSet', ofDaemonSet],
  [
    'apps/ReplicaSet',
    ({ spec, status }: ReplicaSet) =>
      counted(status?.availableReplicas, spec?.replicas, 'new replicas are available') ?? healthy,
  ],
  ['batch/Job', ofJob],
  ['/Pod', ofPod],
  ['/PersistentVolumeClaim', ofClaim],
  ['/Service', (service: Service) => (service.spec?.type === 'LoadBalancer' ? ofAddress(service) : healthy)],
  ['networking.k8s.io/Ingress', ofAddress],
]);

function counted(have = 0, wanted = 0, what = ''): HealthStatus | undefined {
  return have < wanted ? waiting(`${have} out of ${wanted} ${what}...`) : undefined;
}

function ofDeployment({ metadata, spec, status }: Deployment): HealthStatus {
  const { replicas = 0, updatedReplicas: updated = 0, availableReplicas: available = 0, conditions } = status ?? {};
  if (spec?.paused) return health('Suspended', 'Deployment is paused');
  if (conditions?.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    return health('Degraded', `Deployment "${metadata.name}" exceeded its progress deadline`);
  const updating = counted(updated, spec?.replicas, 'new replicas have been updated');
  if (updating !== undefined) return updating;
  if (replicas > updated) return waiting(`${replicas - updated} old replicas are pending termination...`);
  return available < updated ? waiting(`${available} of ${updated} updated replicas are available...`) : healthy;
}

function ofStatefulSet({ spec, status }: StatefulSet): HealthStatus {
  const { replicas = 1, updateStrategy } = spec ?? {};
  const missing = replicas - (status?.readyReplicas ?? 0);
  if (missing > 0) return health('Progressing', `Waiting for ${missing} pods to be ready...`);
  const wanted = updateStrategy?.type === 'OnDelete' ? 0 : replicas - (updateStrategy?.rollingUpdate?.partition ?? 0);
  return counted(status?.updatedReplicas, wanted, 'new pods have been updated') ?? healthy;
}

function ofDaemonSet({ spec, status }: DaemonSet): HealthStatus {
  const wanted = spec?.updateStrategy?.type === 'OnDelete' ? 0 : status?.desiredNumberScheduled;
  const updating = counted(status?.updatedNumberScheduled, wanted, 'new pods have been updated');
  return updating ?? counted(status?.numberAvailable, wanted, 'updated pods are available') ?? healthy;
}

function ofJob({ status }: Job): HealthStatus {
  const ends = { Failed: 'Degraded', Complete: 'Healthy', Suspended: 'Suspended' } as const;
  for (const [type, verdict] of Object.entries(ends)) {
    const condition = status?.conditions?.find((each) => each.type === type && each.status === 'True');
    if (condition !== undefined) return health(verdict, condition.message);
  }
  return health('Progressing');
}

function ofPod({ spec, status }: Pod): HealthStatus {
  const { phase, message, conditions, containerStatuses = [] } = status ?? {};
  if (phase === 'Succeeded' || phase === 'Failed') return health(phase === 'Failed' ? 'Degraded' : 'Healthy', message);
  if (spec?.restartPolicy !== 'Always') return health('Progressing', message);
  const stuck = containerStatuses.find(({ state }) => /^Err|Error$|BackOff$/.test(state?.waiting?.reason ?? ''));
  if (stuck !== undefined) return health('Degraded', stuck.state?.waiting?.message);
  if (conditions?.some((each) => each.type === 'Ready' && each.status === 'True')) return healthy;
  return health(containerStatuses.some(({ lastState }) => lastState?.terminated) ? 'Degraded' : 'Progressing', message);
}

function ofClaim({ status }: PersistentVolumeClaim): HealthStatus {
  return status?.phase === 'Bound' ? healthy : health(status?.phase === 'Lost' ? 'Degraded' : 'Progressing');
}

function ofAddress({ status }: Service | Ingress): HealthStatus {
  return status?.loadBalancer?.ingress?.length ? healthy : health('Progressing');
}
