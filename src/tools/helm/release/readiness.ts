/** When an object counts as ready. Pure. Kubernetes: cli-utils, kstatus; Helm: internal/statusreaders. */
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { ownValue } from '../../../base/index.ts';

export interface Verdict {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}

interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
}

/** The fields that the rules read, of all kinds. */
interface Fields {
  readonly kind: string;
  readonly metadata: KubernetesObject['metadata'];
  readonly spec: {
    readonly replicas?: number;
    readonly paused?: boolean;
    readonly completions?: number;
    readonly parallelism?: number;
    readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
  };
  readonly status: Readonly<Record<string, unknown>> & {
    readonly conditions?: readonly Condition[];
    readonly containerStatuses?: readonly { name: string; state?: { waiting?: { reason?: string } } }[];
  };
}

type Rule = (object: Fields) => Verdict | undefined;

const current: Verdict = { status: 'Current', message: 'Resource is current' };
const inProgress = (message: string): Verdict => ({ status: 'InProgress', message });
const failed = (message: string): Verdict => ({ status: 'Failed', message });
const count = ({ status }: Fields, field: string) => Number(status[field] ?? 0);
const conditionOf = ({ status }: Fields, type: string) => status.conditions?.find((one) => one.type === type);
const isTrue = (object: Fields, type: string) => conditionOf(object, type)?.status === 'True';

/** The verdict for --wait. Without waitsForJobs, a Job only has to start. */
export function readiness(live: KubernetesObject | undefined, waitsForJobs = false): Verdict {
  if (live === undefined) return { status: 'NotFound', message: 'Resource not found' };
  const object = { spec: {}, status: {}, ...live } as Fields;
  if (object.kind === 'Job' && waitsForJobs) return jobEnd(object);
  const rule = ownValue(rules, object.kind) ?? byReadyCondition;
  return ofAnyKind(object) ?? rule(object) ?? current;
}

/** The verdict for a hook: Jobs and pods have to end, other objects only have to exist. */
export function hookEnd(live: KubernetesObject | undefined): Verdict {
  if (live === undefined || live.kind === 'Job') return readiness(live, true);
  const phase = (live as Partial<Fields>).status?.['phase'];
  if (live.kind !== 'Pod' || phase === 'Succeeded') return current;
  return phase === 'Failed' ? failed(`pod ${live.metadata.name} failed`) : inProgress('Pod in progress');
}

const ofAnyKind: Rule = (object) => {
  const { kind, metadata, status } = object;
  if (metadata.deletionTimestamp) return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  const observed = status['observedGeneration'];
  if (observed !== undefined && observed !== metadata.generation)
    return inProgress(`${kind} generation is ${metadata.generation}, but latest observed generation is ${observed}`);
  if (isTrue(object, 'Reconciling')) return inProgress(conditionOf(object, 'Reconciling')?.message ?? '');
  return isTrue(object, 'Stalled') ? failed(conditionOf(object, 'Stalled')?.message ?? '') : undefined;
};

const byReadyCondition: Rule = (object) => {
  const ready = conditionOf(object, 'Ready');
  return ready === undefined || ready.status === 'True' ? undefined : inProgress(ready.message ?? '');
};

/** The first of the status' counts that is below the wanted number. `fields` has them by their words. */
function firstLow(object: Fields, fields: Record<string, string>, wanted = object.spec.replicas ?? 1) {
  const low = Object.entries(fields).find(([, field]) => count(object, field) < wanted);
  return low && inProgress(`${low[0]}: ${count(object, low[1])}/${wanted}`);
}

const surplus: Rule = (object) => {
  const more = count(object, 'replicas') - (object.spec.replicas ?? 1);
  return more > 0 ? inProgress(`Pending termination: ${more}`) : undefined;
};

function jobEnd(object: Fields): Verdict {
  const { completions, parallelism } = object.spec;
  const [succeeded, active, failures] = ['succeeded', 'active', 'failed'].map((field) => count(object, field));
  if (isTrue(object, 'Complete')) return current;
  if (isTrue(object, 'Failed')) return failed(`Job Failed. failed: ${failures}/${completions ?? parallelism ?? 1}`);
  return inProgress(`Job in progress. success:${succeeded}, active: ${active}, failed: ${failures}`);
}

const rules: Readonly<Record<string, Rule>> = {
  Deployment(object) {
    if (object.spec.paused) return undefined;
    const progress = conditionOf(object, 'Progressing');
    if (progress?.reason === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded');
    const isRolledOut = progress === undefined || progress.reason === 'NewReplicaSetAvailable';
    return (
      firstLow(object, { Replicas: 'replicas', Updated: 'updatedReplicas' }) ??
      surplus(object) ??
      firstLow(object, { Available: 'availableReplicas', Ready: 'readyReplicas' }) ??
      (isRolledOut ? undefined : inProgress('ReplicaSet not Available')) ??
      (isTrue(object, 'Available') ? undefined : inProgress('Deployment not Available'))
    );
  },
  StatefulSet(object) {
    const { updateStrategy, replicas = 1 } = object.spec;
    if (updateStrategy?.type === 'OnDelete') return undefined;
    return (
      firstLow(object, { Replicas: 'replicas', Ready: 'readyReplicas' }) ??
      surplus(object) ??
      firstLow(object, { updated: 'updatedReplicas' }, replicas - (updateStrategy?.rollingUpdate?.partition ?? 0))
    );
  },
  DaemonSet(object) {
    if (object.status['observedGeneration'] === undefined)
      return inProgress('DaemonSet status.observedGeneration not found');
    const fields = {
      Current: 'currentNumberScheduled',
      Updated: 'updatedNumberScheduled',
      Available: 'numberAvailable',
      Ready: 'numberReady',
    };
    return firstLow(object, fields, count(object, 'desiredNumberScheduled'));
  },
  ReplicaSet: (object) =>
    firstLow(object, { Labelled: 'fullyLabeledReplicas', Available: 'availableReplicas', Ready: 'readyReplicas' }) ??
    surplus(object),
  Pod(object) {
    const { phase, containerStatuses = [] } = object.status;
    if (phase === 'Succeeded' || phase === 'Failed' || isTrue(object, 'Ready')) return undefined;
    if (phase !== 'Running') return inProgress('Pod is in the Pending phase');
    const crashing = containerStatuses.filter(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff');
    return crashing.length === 0
      ? inProgress('Pod is running but is not Ready')
      : failed(`Containers in CrashLoop state: ${crashing.map(({ name }) => name).join(',')}`);
  },
  Job(object) {
    const end = jobEnd(object);
    if (end.status !== 'InProgress') return end;
    return object.status['startTime'] === undefined ? inProgress('Job not started') : undefined;
  },
  PersistentVolumeClaim: ({ status: { phase = 'unknown' } }) =>
    phase === 'Bound' ? undefined : inProgress(`PVC is not Bound. phase: ${phase}`),
  CustomResourceDefinition(object) {
    const names = conditionOf(object, 'NamesAccepted');
    if (names?.status === 'False') return failed(names.message ?? '');
    return isTrue(object, 'Established') ? undefined : inProgress('Install in progress');
  },
};
