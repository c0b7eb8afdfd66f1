import type { AppliedObject } from '../../formats/messages/index.ts';
import {
  type Container,
  type HorizontalPodAutoscaler,
  type IntOrString,
  type KubernetesObject,
  type ObjectRef,
  type PersistentVolumeClaim,
  type Pod,
  type PodDisruptionBudget,
  type PodSpec,
  type PodTemplateSpec,
  selectorOf,
  selectorOfMap,
  type Service,
} from '../../kubernetes/api/index.ts';
import { databaseOf } from '../mistakes/known-images.ts';
import { podSpecKinds, sourceOf, specPath, valueInSpec } from '../pod-source.ts';
import type { FieldPath } from '../reason.ts';
import { refOf } from '../viewed-objects.ts';
import type { TrialEvidence } from './evidence.ts';

/** A live workload, with the objects that select its pods. */
export interface Workload {
  readonly ref: ObjectRef;
  readonly spec: WorkloadSpec;
  readonly pod: PodSpec;
  /** Where it has `pod`. */
  readonly podPath: FieldPath;
  readonly pods: readonly Pod[];
  readonly services: readonly Service[];
  readonly budgets: readonly PodDisruptionBudget[];
  readonly autoscaler: HorizontalPodAutoscaler | undefined;
  /** It is a database, or has a claim that only one node may mount. So a second replica would do harm. */
  readonly ownsData: boolean;
  readonly isDatabase: boolean;
}

/** The fields of Deployments, StatefulSets and DaemonSets that the rules read. */
interface WorkloadSpec {
  readonly replicas?: number;
  readonly selector?: object;
  readonly strategy?: UpdateStrategy;
  readonly updateStrategy?: UpdateStrategy;
  readonly volumeClaimTemplates?: readonly PersistentVolumeClaim[];
}

interface UpdateStrategy {
  readonly type?: string;
  readonly rollingUpdate?: { readonly maxUnavailable?: IntOrString; readonly maxSurge?: IntOrString };
}

/** A container, with its path in its workload. */
export interface WorkloadContainer {
  readonly spec: Container;
  readonly path: FieldPath;
}

/** Undefined if the cluster lacks it. */
export function findWorkload(
  { kind: given, namespace, name }: AppliedObject,
  { view, objects }: TrialEvidence,
): Workload | undefined {
  const kind = podSpecKinds.find((each) => each === given);
  const object = kind && (view.get(kind, namespace, name) as KubernetesObject & { readonly spec: WorkloadSpec });
  if (kind === undefined || object === undefined) return undefined;

  const podPath = specPath(kind);
  const { metadata, spec: pod } = valueInSpec({ object, path: podPath.slice(0, -1) }) as Required<PodTemplateSpec>;
  const pods = [...(view.list('Pod', namespace) ?? [])].filter(
    (each) => sourceOf(each, view)?.ref.uid === object.metadata.uid,
  );
  const labels = metadata?.labels;
  const claims = [
    ...(object.spec.volumeClaimTemplates ?? []),
    ...(pod.volumes ?? []).flatMap(({ persistentVolumeClaim: used }) =>
      used ? [view.get('PersistentVolumeClaim', namespace, used.claimName)] : [],
    ),
  ];
  const isDatabase = pod.containers.some((each) => databaseOf(each) !== undefined);
  return {
    ref: refOf(object, kind),
    spec: object.spec,
    pod,
    podPath,
    pods,
    services: [...(view.list('Service', namespace) ?? [])].filter(
      ({ spec }) => Object.keys(spec?.selector ?? {}).length > 0 && selectorOfMap(spec?.selector).matches(labels),
    ),
    budgets: [...(view.list('PodDisruptionBudget', namespace) ?? [])].filter(({ spec }) =>
      selectorOf(spec?.selector).matches(labels),
    ),
    autoscaler: (objects.filter((each) => each.kind === 'HorizontalPodAutoscaler') as HorizontalPodAutoscaler[]).find(
      ({ metadata: own, spec }) =>
        own.namespace === namespace && spec.scaleTargetRef.kind === kind && spec.scaleTargetRef.name === name,
    ),
    ownsData: isDatabase || !claims.every((claim) => claim?.spec?.accessModes?.some((mode) => mode.endsWith('Many'))),
    isDatabase,
  };
}

/** The container that declares this port, or else has this name. Otherwise the first with any port, or the first. */
export function containerIn({ pod, podPath }: Workload, name: string | undefined, port?: number): WorkloadContainer {
  const all = (['containers', 'initContainers'] as const).flatMap((list) =>
    (pod[list] ?? []).map((spec, index) => ({ spec, path: [...podPath, list, index] })),
  );
  const found =
    all.find(({ spec }) => spec.ports?.some(({ containerPort }) => containerPort === port)) ??
    all.find(({ spec }) => spec.name === name) ??
    all.find(({ spec }) => spec.ports?.length);
  return found ?? (all[0] as WorkloadContainer);
}

/** How a workload replaces its pods, and the path of that field. */
export function strategyOf({ ref, spec }: Workload): UpdateStrategy & { readonly path: FieldPath } {
  const key = ref.kind === 'Deployment' ? 'strategy' : 'updateStrategy';
  return { ...spec[key], path: ['spec', key] };
}
